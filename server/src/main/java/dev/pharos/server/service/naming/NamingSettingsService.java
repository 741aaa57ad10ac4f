package dev.pharos.server.service.naming;

import dev.pharos.core.model.Fault;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.core.naming.NamingSettings;
import dev.pharos.core.naming.PersistentCommand.ChangeSetting;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.NamingStateMachine;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads and changes the settings of naming, for all nodes or only for this one.
 *
 * <p>Fails: every stage with {@code FaultException}. Thread: any; never blocks.
 */
public final class NamingSettingsService {
    private static final int VALUE_MAX = 4096;

    private final NamingWriter writer;
    private final NamingStateMachine stateMachine;
    private final DecisionLog decisions = new DecisionLog("naming");

    public NamingSettingsService(NamingWriter writer, NamingStateMachine stateMachine) {
        this.writer = writer;
        this.stateMachine = stateMachine;
    }

    /** Returns the settings in force on this node. */
    public NamingSettings current() {
        return stateMachine.settings();
    }

    /**
     * As {@link #current}, for queries.
     *
     * <p>Fails: {@code FaultException}, thrown until this node has caught up.
     */
    public NamingSettings requireCurrent() {
        stateMachine.requireCaughtUp();
        return current();
    }

    /** Changes a setting of all nodes, durably. */
    public CompletionStage<Void> set(Caller caller, NamingSetting namingSetting, String value) {
        writer.access().requireAdmin(caller, "settings of naming");
        return parse(
                namingSetting,
                value,
                read -> writer.append(caller, new ChangeSetting(namingSetting, read)));
    }

    /**
     * Changes a setting of this node only, until it restarts or the setting is changed for all
     * nodes. Works without a majority.
     */
    public CompletionStage<Void> setLocally(
            Caller caller, NamingSetting namingSetting, String value) {
        writer.access().requireAdmin(caller, "settings of naming");
        return parse(
                namingSetting,
                value,
                read ->
                        decisions.logOutcome(
                                caller,
                                () -> namingSetting.line(read) + " on this node only",
                                stateMachine.setLocally(namingSetting, read)));
    }

    private static CompletionStage<Void> parse(
            NamingSetting namingSetting,
            String value,
            Function<String, CompletionStage<Void>> setting) {
        return value.length() > VALUE_MAX
                ? OutcomeStages.refused(
                        new Fault.TooLarge(namingSetting.wireName(), value.length(), VALUE_MAX))
                : namingSetting
                        .parse(value)
                        .map(setting)
                        .orElseGet(
                                () ->
                                        OutcomeStages.refused(
                                                new Fault.Invalid(
                                                        namingSetting.wireName(),
                                                        value,
                                                        namingSetting.expected())));
    }
}
