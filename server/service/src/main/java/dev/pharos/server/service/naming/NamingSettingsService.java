package dev.pharos.server.service.naming;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.PersistentCommand.ChangeSetting;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.NamingStateMachine;
import java.util.concurrent.CompletionStage;

/**
 * Reads and changes the naming settings, either for all nodes or only for this node.
 *
 * <p>An invalid request throws a {@code FaultException}, and a later error fails the returned stage
 * with that exception. The class is thread-safe and never blocks.
 */
public record NamingSettingsService(NamingWriter writer, NamingStateMachine stateMachine) {
    private static final int VALUE_MAX = 4096;

    /** Returns the settings that apply on this node. */
    public NamingSettings current() {
        return stateMachine.settings();
    }

    /**
     * Works like {@link #current}, but throws a {@code FaultException} if this node has not caught
     * up yet.
     */
    public NamingSettings requireCurrent() {
        stateMachine.requireCaughtUp();
        return current();
    }

    /** Changes a setting durably on all nodes. */
    public CompletionStage<Void> set(Caller caller, NamingSetting setting, String value) {
        return writer.append(caller, new ChangeSetting(setting, checked(caller, setting, value)));
    }

    /**
     * Changes a setting on this node only, which needs no quorum. The value lasts until the node
     * restarts or the setting is changed for all nodes.
     */
    public CompletionStage<Void> setLocally(Caller caller, NamingSetting setting, String value) {
        String read = checked(caller, setting, value);
        return writer.decisions()
                .logOutcome(
                        caller,
                        () -> setting.line(read) + " on this node only",
                        stateMachine.setLocally(setting, read));
    }

    /** Checks the caller's right and the value, and returns the value in its normalized form. */
    private String checked(Caller caller, NamingSetting setting, String value) {
        writer.access().requireAdmin(caller, new Phrase("the naming settings"));
        String name = setting.wireName();
        FaultException.requireAtMost(name, value.length(), VALUE_MAX);
        return setting.parse(value)
                .orElseThrow(() -> FaultException.invalid(name, value, setting.expected()));
    }
}
