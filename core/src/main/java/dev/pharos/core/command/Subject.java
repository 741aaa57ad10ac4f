package dev.pharos.core.command;

import java.util.function.Supplier;

/**
 * Part of the durable state that lives in the replicated log alone, with either store.
 *
 * @param commands the sealed interface of its commands
 * @param states creates an empty state
 * @param <V> the immutable view of the state, for readers and snapshots; needs {@code equals}
 */
public record Subject<C extends Command<?>, V>(
        String name, Class<C> commands, Supplier<State<C, V>> states) {
    /** State machine of a subject. Thread: one at a time. */
    public interface State<C, V> {
        /** Applies a committed command, and returns an outcome of the type that it declares. */
        Outcome apply(C command);

        /** Returns the state as it is now. Called after each batch, so it must not copy much. */
        V view();

        /** Replaces the state. */
        void restore(V view);
    }

    /** Returns the view before the first command. */
    public V empty() {
        return states.get().view();
    }
}
