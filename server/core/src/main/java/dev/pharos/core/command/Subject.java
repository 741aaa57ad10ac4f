package dev.pharos.core.command;

import java.util.function.Supplier;

/**
 * An independent part of the durable state, such as the accounts or the locks. Such a part is
 * always stored in the Raft log, even when configurations are stored in a database.
 *
 * @param commands the sealed interface of the commands that change this part
 * @param states a factory for an empty state
 * @param <V> the type of the immutable view that readers and snapshots use. It must implement
 *     {@code equals}.
 */
public record Subject<C extends Command<?>, V>(
        String name, Class<C> commands, Supplier<State<C, V>> states) {
    /** The state machine of a subject. Not thread-safe. */
    public interface State<C, V> {
        /**
         * Applies a committed command. Returns an outcome of the type that the command declares.
         */
        Outcome apply(C command);

        /**
         * Returns a view of the current state. This method is called after each batch of commands,
         * so it must not copy much data.
         */
        V view();

        /** Replaces the whole state with the given view. */
        void restore(V view);
    }

    /** Returns the view of the empty state. */
    public V empty() {
        return states.get().view();
    }
}
