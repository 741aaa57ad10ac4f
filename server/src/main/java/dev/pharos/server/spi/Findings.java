package dev.pharos.server.spi;

import java.util.List;

/**
 * Conditions of this node that need an operator although the node keeps running. Components report
 * them, and health queries return them.
 *
 * <p>Limit: a bounded number is kept; further ones are only logged. Thread: any; never blocks,
 * never fails.
 */
public interface Findings {
    /**
     * Condition that an operator should resolve. Findings with the same name and place are the
     * same.
     *
     * @param name of the kind of condition, one word with dashes
     * @param place the affected file, node or setting
     * @param cause the problem
     * @param remedy the action that ends it
     */
    record Finding(String name, String place, String cause, String remedy) {}

    /** Adds a finding, or replaces the one with the same name and place. */
    void report(Finding finding);

    /** Removes a finding that no longer applies; no effect if it was not reported. */
    void withdraw(String name, String place);

    /** Returns the current findings, ordered by name and place. */
    List<Finding> now();
}
