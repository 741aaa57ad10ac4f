package dev.pharos.core.sync;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;

/** The state machine of the records of {@code config sync}. */
public final class SyncState
        implements Subject.State<SyncCommand, ImmutableTreeMap<ConfigKey, SyncedConfig>> {
    public static final Subject<SyncCommand, ImmutableTreeMap<ConfigKey, SyncedConfig>> SUBJECT =
            new Subject<>("syncs", SyncCommand.class, SyncState::new);

    private static final int RECORDS_MAX = 100_000;

    private ImmutableTreeMap<ConfigKey, SyncedConfig> view = ImmutableTreeMap.empty();

    @Override
    public ImmutableTreeMap<ConfigKey, SyncedConfig> view() {
        return view;
    }

    @Override
    public void restore(ImmutableTreeMap<ConfigKey, SyncedConfig> other) {
        view = other;
    }

    @Override
    public Outcome apply(SyncCommand command) {
        return Outcome.of(() -> record(command));
    }

    private void record(SyncCommand command) {
        ImmutableTreeMap<ConfigKey, SyncedConfig> next = view;
        for (SyncedConfig one : command.configs()) {
            next = one.isEmpty() ? next.without(one.key()) : next.with(one.key(), one);
        }
        FaultException.requireAtMost(new Phrase("synced configurations"), next.size(), RECORDS_MAX);
        view = next;
    }
}
