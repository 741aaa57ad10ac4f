package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.SubjectMachine;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Reads the accounts, and appends their changes to the replicated log.
 *
 * <p>Errors are reported in the same way as in {@link CommandWriter}. The class is thread-safe.
 * Only {@link #ensure} blocks.
 */
public final class AccountLog {

    /** The author of the changes that a node makes by itself. */
    static final Author NODE = author(Caller.NODE);

    private final NodeRuntime runtime;
    private final SubjectMachine<?, AccessView> machine;
    private final CommandWriter commands;

    public AccountLog(NodeRuntime runtime, CommandLog log, StateMachines state) {
        this.machine = state.of(AccessState.SUBJECT);
        this.runtime = runtime;
        this.commands =
                new CommandWriter(log, new AccessControl(machine::view), new DecisionLog("config"));
    }

    public AccessView view() {
        return machine.view();
    }

    Optional<User> user(String name) {
        return view().users().get(name);
    }

    void requireCaughtUp() {
        machine.requireCaughtUp();
    }

    CompletionStage<Void> append(Caller caller, AccessCommand command) {
        return commands.append(
                        caller, command.isAudited() ? new AccessCommand.Coded(command) : command)
                .thenAccept(_ -> {});
    }

    /**
     * Appends a command and waits for it, unless {@code isDone} says that the change has already
     * been made. The command may be refused because a login on another node has just made the same
     * change. Such a refusal is ignored.
     */
    void ensure(BooleanSupplier isDone, AccessCommand command) {
        if (isDone.getAsBoolean()) {
            return;
        }
        try {
            StageFailures.await(append(Caller.NODE, command));
        } catch (RuntimeException e) {
            if (!isDone.getAsBoolean()) {
                throw e;
            }
        }
    }

    /** Completes when this node has applied all commands that were committed before the call. */
    CompletionStage<Void> barrier() {
        return commands.log().barrier();
    }

    long millis() {
        return runtime.millis();
    }

    static Author author(Caller caller) {
        // A link writes with the rights of the node, but the audit trail must name the link.
        boolean isLink = caller.user().equals(Caller.SERVER) && BuiltInUsers.isLink(caller.app());
        return caller.author(isLink ? caller.app() : caller.user());
    }
}
