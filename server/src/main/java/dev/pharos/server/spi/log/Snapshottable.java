package dev.pharos.server.spi.log;

import static dev.pharos.core.command.FeatureLevel.ACCOUNTS;
import static dev.pharos.core.command.FeatureLevel.FIRST;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.naming.NamingState;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * State that can be saved to a snapshot and restored, so that the log can drop old entries. The
 * same class also implements {@link CommitHandler}.
 *
 * <p>The methods never block. A stage may fail with a {@code Busy} fault, which means that nothing
 * was started.
 */
public interface Snapshottable {
    /**
     * An immutable copy of all durable state.
     *
     * @param views the view of each subject. Empty views are left out, so that an older release can
     *     read the snapshot as long as its unknown subjects are unused.
     * @param level the highest feature level of all commands so far
     */
    record StateSnapshot(
            ConfigState.Snapshot configs,
            NamingState.Snapshot services,
            Map<Subject<?, ?>, Object> views,
            int level) {
        public StateSnapshot {
            views = new HashMap<>(views);
            views.entrySet().removeIf(one -> one.getValue().equals(one.getKey().empty()));
            // Levels 1 and 2 are derived here instead of being stored, so that a release of level 2
            // can read the snapshot.
            level =
                    Math.max(
                            level,
                            views.containsKey(AccessState.SUBJECT)
                                    ? ACCOUNTS.number()
                                    : FIRST.number());
        }

        public StateSnapshot(
                ConfigState.Snapshot configs, NamingState.Snapshot services, AccessView access) {
            this(configs, services, Map.of(AccessState.SUBJECT, access), FIRST.number());
        }

        @SuppressWarnings("unchecked") // each view is stored under its subject
        public <V> V of(Subject<?, V> subject) {
            return (V) views.getOrDefault(subject, subject.empty());
        }

        public AccessView access() {
            return of(AccessState.SUBJECT);
        }
    }

    /**
     * Returns the state after all commands submitted so far. The log must not submit further
     * commands until the stage completes.
     */
    CompletionStage<StateSnapshot> snapshot();

    /**
     * Replaces the durable state with the snapshot. Subscribers are notified of the differences.
     */
    CompletionStage<Void> restore(StateSnapshot snapshot);
}
