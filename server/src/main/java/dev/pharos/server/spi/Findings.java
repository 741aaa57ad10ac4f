package dev.pharos.server.spi;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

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
     * @param place the affected file, node or setting
     * @param causeText the problem
     * @param remedyText the action that ends it
     * @param since when it was first reported; absent before that
     */
    record Finding(
            FindingKind kind,
            String place,
            Phrase causeText,
            Phrase remedyText,
            Optional<Instant> since) {
        /** Returns the code of its kind. */
        public String name() {
            return kind.code();
        }

        /** Returns the cause in English. */
        public String cause() {
            return causeText.english();
        }

        /** Returns the remedy in English. */
        public String remedy() {
            return remedyText.english();
        }

        /** Returns the same finding, first reported at this time. */
        public Finding withSince(Instant time) {
            return new Finding(kind, place, causeText, remedyText, Optional.of(time));
        }
    }

    /** Adds a finding, or replaces the one with the same name and place. */
    void report(Finding finding);

    /** Removes the finding with the code of this kind; no effect if it was not reported. */
    void withdraw(FindingKind kind, String place);

    /** Returns the current findings, ordered by name and place. */
    List<Finding> now();
}
