package dev.pharos.server.service;

import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line for the outcome of each requested change. The class is thread-safe. */
public final class DecisionLog {
    private final Logger log;

    /**
     * Creates a decision log.
     *
     * @param topic {@code naming} or {@code config}, which selects the log file
     */
    public DecisionLog(String topic) {
        this.log = LoggerFactory.getLogger("dev.pharos.decision." + topic);
    }

    /** Logs a command with its caller, once the outcome is known. */
    public <T> CompletionStage<T> logOutcome(
            Caller caller, Supplier<?> command, CompletionStage<T> outcome) {
        outcome.whenComplete(
                (_, failure) -> {
                    if (failure == null) {
                        log.info("{} by={}", lazily(command), origin(caller));
                    } else {
                        logFailure(caller, command, failure);
                    }
                });
        return outcome;
    }

    /**
     * Logs a command only if it fails. A successful command is logged by the component that applies
     * it.
     */
    public <T> CompletionStage<T> logRefusal(
            Caller caller, Supplier<?> command, CompletionStage<T> outcome) {
        outcome.whenComplete(
                (_, failure) -> {
                    if (failure != null) {
                        logFailure(caller, command, failure);
                    }
                });
        return outcome;
    }

    /** Logs that a request had no effect although it was not refused. */
    public void logIgnored(Caller caller, String command, String reason) {
        log.info("ignored {} by={} reason=\"{}\"", command, origin(caller), reason);
    }

    /** Logs that a request will be carried out later. */
    public void logPostponed(Caller caller, String command, String reason) {
        log.info("postponed {} by={} reason=\"{}\"", command, origin(caller), reason);
    }

    public void logFailure(Caller caller, Supplier<?> command, Throwable failure) {
        String reason =
                StageFailures.fault(failure)
                        .map(fault -> fault.message())
                        .orElse(failure.toString());
        log.info("refused {} by={} reason=\"{}\"", lazily(command), origin(caller), reason);
    }

    private static Object origin(Caller caller) {
        return caller.user().isEmpty() ? caller.ip() : caller.ip() + " user=" + caller.user();
    }

    /** Returns an object that formats the command only if the log line is really written. */
    private static Object lazily(Supplier<?> command) {
        return new Object() {
            @Override
            public String toString() {
                return command.get().toString();
            }
        };
    }
}
