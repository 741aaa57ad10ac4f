package dev.pharos.core.model;

/**
 * Assertions that must hold regardless of what clients send. They are checked even in production,
 * and a failed assertion stops the node. Stopping is safer than continuing, because the node would
 * spread its corrupt state to other nodes.
 */
public final class Invariant {
    private Invariant() {}

    /**
     * Throws an {@link IllegalStateException} if the condition is false. This exception stops the
     * state machine and the node.
     */
    public static void check(boolean holds, String what) {
        if (!holds) {
            throw new IllegalStateException("broken invariant: " + what);
        }
    }
}
