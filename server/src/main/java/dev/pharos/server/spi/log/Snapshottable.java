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
 * State that can be saved to a snapshot and restored, so that a log may drop the entries that led
 * to it. Implemented by the same class as {@link CommitHandler}.
 *
 * <p>Thread: never blocks. Fails: {@code FaultException} with {@code Busy} (nothing was started).
 */
public interface Snapshottable {
    /**
     * Immutable copy of all durable state at one moment.
     *
     * @param views of the other subjects. Empty views are left out, so that a release without a
     *     subject can read snapshots until the subject is used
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
            // Levels 1 and 2 are not stored, so that a release of level 2 can read the snapshot.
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
     * Returns the state after all commands passed in so far. Order: the log passes in no more until
     * the stage completes.
     */
    CompletionStage<StateSnapshot> snapshot();

    /** Replaces the durable state by the snapshot. Subscribers are notified of the differences. */
    CompletionStage<Void> restore(StateSnapshot snapshot);
}
