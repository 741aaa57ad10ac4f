package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessOutcome;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.Fault;
import dev.pharos.server.service.AuditTrail;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.CommandLog;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.UpgradeStatus;
import dev.pharos.server.state.AccessStateMachine;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends changes of accounts to the log, as soon as all members can read them.
 *
 * <p>Fails: every stage with {@code FaultException}. Thread: any; never blocks.
 */
public final class AccessWriter implements AuditTrail {
    private static final Logger LOG = LoggerFactory.getLogger(AccessWriter.class);

    private final NodeRuntime runtime;
    private final CommandLog log;
    private final AccessStateMachine stateMachine;
    private final UpgradeStatus upgrade;
    private final DecisionLog decisions = new DecisionLog("config");

    public AccessWriter(
            NodeRuntime runtime,
            CommandLog log,
            AccessStateMachine stateMachine,
            UpgradeStatus upgrade) {
        this.runtime = runtime;
        this.log = log;
        this.stateMachine = stateMachine;
        this.upgrade = upgrade;
    }

    /** Returns why there can be no accounts yet; empty if there can. */
    public Optional<Fault> refusal() {
        return stateMachine.view().isEmpty()
                ? upgrade.pendingReason()
                        .map(
                                reason ->
                                        new Fault.Unavailable(
                                                "no accounts yet: " + reason,
                                                "upgrade and start all nodes of the cluster"))
                : Optional.empty();
    }

    /**
     * Returns whether the cluster is being upgraded from a release without accounts. Until then all
     * stays as it was there, and nobody has to log in.
     */
    public boolean isUpgrading() {
        return stateMachine.view().isEmpty() && upgrade.hasOlderMember();
    }

    CompletionStage<Void> append(Caller caller, AccessCommand command) {
        return decisions.logOutcome(caller, command::change, append(command));
    }

    private CompletionStage<Void> append(AccessCommand command) {
        Optional<Fault> refusal = refusal();
        return refusal.isPresent()
                ? OutcomeStages.refused(refusal.get())
                : log.append(command).thenCompose(AccessWriter::result);
    }

    private static CompletionStage<Void> result(AccessOutcome outcome) {
        return switch (outcome) {
            case AccessOutcome.Done _ -> CompletableFuture.completedStage(null);
            case AccessOutcome.Refused refused -> OutcomeStages.refused(refused.fault());
        };
    }

    /** Writes nothing while an upgrade is not complete; the log file has all changes anyway. */
    @Override
    public CompletionStage<Void> record(
            Caller caller, Supplier<String> change, CompletionStage<Void> outcome) {
        return outcome.thenCompose(
                _ ->
                        refusal().isPresent()
                                ? CompletableFuture.completedStage(null)
                                : append(
                                                new AccessCommand.RecordChange(
                                                        change.get(),
                                                        author(caller),
                                                        runtime.millis()))
                                        .exceptionally(
                                                failure -> {
                                                    LOG.warn(
                                                            "not in the audit trail: {} reason={}",
                                                            change.get(),
                                                            failure.toString());
                                                    return null;
                                                }));
    }

    long millis() {
        return runtime.millis();
    }

    static Author author(Caller caller) {
        return new Author(caller.user(), caller.ip());
    }
}
