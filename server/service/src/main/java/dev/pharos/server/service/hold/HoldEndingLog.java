package dev.pharos.server.service.hold;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.AuditTrail;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The log of configurations, which ends a hold with each acknowledged change of the main version.
 * The store does not show every such change: the deletion of a lost configuration changes nothing,
 * and a wrong clock can date a publication before the beginning of the store.
 */
public record HoldEndingLog(CommandLog log, HeldConfigs held, AuditTrail audit)
        implements CommandLog {

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        if (!held.store().isYoung()) {
            return log.append(command, deadline);
        }
        Optional<ConfigCommand.Remove> ofLost = removalOfLost(command);
        return log.append(command, deadline)
                .thenCompose(
                        outcome -> {
                            if (!(outcome instanceof ConfigOutcome.Done)) {
                                return CompletableFuture.completedStage(outcome);
                            }
                            endHolds(command);
                            return ofLost.map(this::record)
                                    .orElse(CompletableFuture.completedStage(null))
                                    .thenApply(_ -> outcome);
                        });
    }

    /** Such a removal writes no history row, so it needs an entry in the audit trail. */
    private Optional<ConfigCommand.Remove> removalOfLost(Command<?> command) {
        return command instanceof ConfigCommand.Remove remove
                        && held.isInForce(remove.key())
                        && !held.store().hasMainVersion(remove.key())
                ? Optional.of(remove)
                : Optional.empty();
    }

    private CompletionStage<Void> record(ConfigCommand.Remove remove) {
        Object line = new HoldCommand.Discard(List.of(remove.key())).declaration().line().get();
        return audit.recordOnce(
                new AuditStamp(remove.author(), remove.atMillis()), Phrase.of(line));
    }

    private void endHolds(Command<?> command) {
        if (command instanceof ConfigCommand.ChangeSet set) {
            set.steps().forEach(this::endHolds);
        } else if (command instanceof ConfigCommand.Remove remove) {
            held.end(remove.key());
        } else if (command instanceof ConfigCommand.Publish publish && publish.gray().isEmpty()) {
            held.end(publish.key());
        }
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return log.barrier(deadline);
    }

    @Override
    public void close() {
        log.close();
    }
}
