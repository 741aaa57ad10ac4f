package dev.pharos.server.service;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Outcome;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.log.CommandLog;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Appends a caller's command as its declaration says: checks the right, and writes the log line and
 * the audit entry.
 *
 * <p>Fails: {@code Denied}, thrown; otherwise every stage with {@code FaultException}. Thread: any;
 * never blocks.
 */
public record CommandWriter(CommandLog log, AccessControl access, DecisionLog decisions) {
    /** Appends a command, and returns its outcome unless that is a refusal. */
    public <O extends Outcome> CompletionStage<O> append(Caller caller, Command<O> command) {
        return append(caller, command, () -> OutcomeStages.applied(log.append(command)));
    }

    /** As above, for a command that {@code appending} hands to the log after checks of its own. */
    public <T> CompletionStage<T> append(
            Caller caller, Command<?> command, Supplier<CompletionStage<T>> appending) {
        Declaration declared = command.declaration();
        access.require(caller, declared.right());
        Supplier<String> line = declared.line();
        CompletionStage<T> done = appending.get();
        return switch (declared.audit()) {
            case HISTORY -> decisions.logRefusal(caller, line, done);
            case LOG_FILE -> decisions.logOutcome(caller, line, done);
            case TRAIL ->
                    decisions
                            .logOutcome(caller, line, done)
                            .thenCompose(
                                    result ->
                                            access.audit()
                                                    .record(caller, line.get())
                                                    .thenApply(_ -> result));
        };
    }
}
