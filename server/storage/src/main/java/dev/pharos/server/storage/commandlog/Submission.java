package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.Step;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.log.WaitRule;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A command whose caller is waiting for the outcome.
 *
 * @param operation a unique id, used to look up whether the database has committed the command
 * @param hasFailed whether an earlier attempt to commit the command ended with a broken connection
 * @param isAlone whether the command gets its own transaction, because its group has met a locked
 *     row
 * @param retryNanos the time of the next attempt, if another session has locked a row of this
 *     command
 */
record Submission(
        ConfigCommand command,
        UUID operation,
        CompletableFuture<ConfigOutcome> reply,
        WaitRule.Wait waiting,
        boolean hasFailed,
        boolean isAlone,
        OptionalLong retryNanos) {

    private static final String RECEIPT = "the publication status of a change request";

    Submission(
            ConfigCommand command, CompletableFuture<ConfigOutcome> reply, WaitRule.Wait waiting) {
        this(command, UUID.randomUUID(), reply, waiting, false, false, OptionalLong.empty());
    }

    /**
     * Returns a copy of this object with {@code hasFailed} set. Use it when the connection broke
     * during an attempt to commit the command.
     */
    Submission failed() {
        return new Submission(command, operation, reply, waiting, true, isAlone, retryNanos);
    }

    Submission alone(OptionalLong nextAttemptNanos) {
        return new Submission(
                command, operation, reply, waiting, hasFailed, true, nextAttemptNanos);
    }

    boolean isDue(long nowNanos) {
        return nowNanos - retryNanos.orElse(nowNanos) >= 0;
    }

    /**
     * Returns the targets whose later changes must stay behind this command while it waits for a
     * row.
     */
    List<?> orderedTargets() {
        return targets().stream().filter(target -> !target.equals(RECEIPT)).toList();
    }

    void refuse(Fault fault) {
        reply.completeExceptionally(new FaultException(fault));
    }

    List<?> targets() {
        return targets(command);
    }

    /**
     * Returns the objects that a command changes, such as configurations and namespaces. Returns an
     * empty list for commands that only clean up the history.
     */
    static List<?> targets(ConfigCommand command) {
        return switch (command) {
            case Step step -> List.of(step.key());
            case ChangeSet set -> Stream.concat(set.keys().stream(), Stream.of(RECEIPT)).toList();
            case ConfigCommand.ReplaceContents replace -> replace.replacements().keys();
            case CancelPublication _ -> List.of(RECEIPT);
            case CreateNamespace create -> List.of(create.namespace());
            case UpdateNamespace update -> List.of(update.namespace());
            case RemoveNamespace remove -> List.of(remove.namespace());
            case LimitCapacity limit -> List.of(limit.scope());
            case PurgeHistory _, TrimHistory _ -> List.of();
        };
    }
}
