package dev.pharos.server.service;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.log.CommandLog;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Appends a caller's command to the replicated log. It also checks the caller's rights, writes a
 * line to the log file, and records an audit entry. Each command declares which rights and records
 * it needs.
 *
 * <p>A {@code Denied} fault is thrown directly. All other errors fail the returned stage with a
 * {@code FaultException}. The class is thread-safe and never blocks.
 */
public record CommandWriter(CommandLog log, AccessControl access, DecisionLog decisions) {
    /** Appends a command and returns its outcome. The stage fails if the command is refused. */
    public <O extends Outcome> CompletionStage<O> append(Caller caller, Command<O> command) {
        return append(
                caller,
                command,
                () -> OutcomeStages.applied(log.append(command, caller.deadline())));
    }

    /**
     * Checks the caller's rights for a command, calls {@code appending}, and writes the outcome to
     * the log file.
     *
     * @param appending appends the command to the replicated log, and may run further checks before
     *     that
     */
    public <T> CompletionStage<T> append(
            Caller caller, Command<?> command, Supplier<CompletionStage<T>> appending) {
        Declaration declared = command.declaration();
        access.require(caller, declared.right());
        Supplier<?> line = declared.line();
        // Checks the quorum first. Otherwise a database could accept a change whose audit entry
        // cannot be stored.
        boolean needsQuorumCheck =
                command instanceof ConfigCommand && declared.audit() == Audit.TRAIL;
        CompletionStage<T> done =
                needsQuorumCheck
                        ? access.audit().ready(caller.deadline()).thenCompose(_ -> appending.get())
                        : appending.get();
        // A change of an MCP server also changes the service of its endpoints. The history of its
        // configurations already gives the one audit entry for that action.
        boolean isSideEffect = declared.audit() == Audit.TRAIL && caller.usesAiApi();
        Caller author = access.identify(caller);
        return switch (isSideEffect ? Audit.LOG_FILE : declared.audit()) {
            case HISTORY -> decisions.logRefusal(author, line, done);
            case LOG_FILE -> decisions.logOutcome(author, line, done);
            case TRAIL ->
                    decisions
                            .logOutcome(author, line, done)
                            .thenCompose(
                                    result ->
                                            access.audit()
                                                    .record(author, Phrase.of(line.get()))
                                                    .thenApply(_ -> result));
        };
    }
}
