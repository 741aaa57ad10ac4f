package dev.pharos.core.contact;

/**
 * The evidence about one lost client. {@link RetentionRule} asks only the questions that it needs,
 * because the answers are expensive.
 */
public interface Evidence {
    /** Returns whether the client's connection was closed from the client's own address. */
    boolean hasClosedItself();

    /** Returns whether the client's path works, so that a living client would be in contact. */
    boolean isPathWorking();

    /** Returns whether another application has taken over the address of the instance. */
    boolean isAddressTaken();

    /** Returns whether at least a third of the service's callable instances are in contact. */
    boolean hasEnoughInContact();
}
