package dev.pharos.server.service.hold;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import java.util.concurrent.CompletionStage;

/**
 * The log of configurations, which ends a hold with each acknowledged change of the main version.
 * The store does not show every such change: the deletion of a lost configuration changes nothing,
 * and a wrong clock can date a publication before the beginning of the store.
 */
public record HoldEndingLog(CommandLog log, HeldConfigs held) implements CommandLog {

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        CompletionStage<O> appended = log.append(command, deadline);
        if (!held.store().isYoung()) {
            return appended;
        }
        return appended.thenApply(
                outcome -> {
                    if (outcome instanceof ConfigOutcome.Done) {
                        endHolds(command);
                    }
                    return outcome;
                });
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
