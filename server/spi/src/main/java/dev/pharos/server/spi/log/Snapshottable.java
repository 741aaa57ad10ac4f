package dev.pharos.server.spi.log;

import static dev.pharos.core.command.FeatureLevel.BASE;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.naming.state.NamingState;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * State that can be saved to a snapshot and restored, so that the Raft log can drop old entries. A
 * class that implements this interface also implements {@link CommitHandler}.
 *
 * <p>The methods never block. A stage may fail with a {@code Busy} fault, which means that nothing
 * was started.
 */
public interface Snapshottable {
    /**
     * An immutable copy of all durable state.
     *
     * @param views the parts of the state other than configurations and services, such as accounts
     *     and locks. Empty parts are left out, so that an older release can read the snapshot as
     *     long as no newer feature has been used.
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
            level = Math.max(level, BASE.number());
        }

        public StateSnapshot(
                ConfigState.Snapshot configs, NamingState.Snapshot services, AccessView access) {
            this(configs, services, Map.of(AccessState.SUBJECT, access), BASE.number());
        }

        // the map holds a view of type V for each key of type Subject<?, V>
        @SuppressWarnings("unchecked")
        public <V> V of(Subject<?, V> subject) {
            return (V) views.getOrDefault(subject, subject.empty());
        }

        public AccessView access() {
            return of(AccessState.SUBJECT);
        }
    }

    /**
     * Returns the state after all commands submitted so far. The caller must not submit further
     * commands until the stage completes.
     */
    CompletionStage<StateSnapshot> snapshot();

    /**
     * Replaces the durable state with the snapshot. Subscribers are notified of the differences.
     */
    CompletionStage<Void> restore(StateSnapshot snapshot);
}
