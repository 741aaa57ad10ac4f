package dev.pharos.core.model;

/**
 * Assertions that must hold regardless of what clients send. They are also checked in production. A
 * node that stops can be replaced, but a node that continued with a corrupt state would spread it
 * to other nodes.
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
