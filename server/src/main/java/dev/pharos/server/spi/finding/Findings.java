package dev.pharos.server.spi.finding;

import dev.pharos.core.model.Resource;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Conditions of this node that need an operator although the node keeps running. Components report
 * them, and health queries return them.
 *
 * <p>Limit: a bounded number is kept; further ones are only logged. Thread: any; never blocks,
 * never fails.
 */
public interface Findings {
    /** Stands in a finding for a name that the caller may not read. */
    Phrase HIDDEN = new Phrase("(hidden)", "（已隐藏）");

    /**
     * Condition that an operator should resolve. Findings with the same name and place are the
     * same.
     *
     * @param place the affected file, node or setting
     * @param causeText the problem
     * @param remedyText the action that ends it
     * @param since when it was first reported; absent before that
     * @param restriction present if the finding contains names that not everybody may read
     */
    record Finding(
            FindingKind kind,
            String place,
            Phrase causeText,
            Phrase remedyText,
            Optional<Instant> since,
            Optional<Restriction> restriction) {
        /** Creates a finding that everybody may read. */
        public Finding(
                FindingKind kind,
                String place,
                Phrase causeText,
                Phrase remedyText,
                Optional<Instant> since) {
            this(kind, place, causeText, remedyText, since, Optional.empty());
        }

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
            return new Finding(kind, place, causeText, remedyText, Optional.of(time), restriction);
        }

        /**
         * Declares that this finding names namespaces, services or configurations.
         *
         * @param forOthers the finding for callers who may not read all of these resources
         */
        public Finding naming(List<Resource> resources, Finding forOthers) {
            return new Finding(
                    kind,
                    place,
                    causeText,
                    remedyText,
                    since,
                    Optional.of(new Restriction(List.copyOf(resources), forOthers)));
        }

        /**
         * Returns this finding if the caller may read all that it names, or else its other form.
         */
        public Finding shownTo(Predicate<Resource> mayRead) {
            return restriction
                    .filter(names -> !names.resources().stream().allMatch(mayRead))
                    .map(names -> since.map(names.forOthers()::withSince).orElse(names.forOthers()))
                    .orElse(this);
        }
    }

    /** The resources that a finding names, and the form of that finding without their names. */
    record Restriction(List<Resource> resources, Finding forOthers) {}

    /** Adds a finding, or replaces the one with the same name and place. */
    void report(Finding finding);

    /** Removes the finding with the code of this kind; no effect if it was not reported. */
    void withdraw(FindingKind kind, String place);

    /** Returns the current findings, ordered by name and place. */
    List<Finding> now();

    /** Returns the current findings without the names that a caller may not read. */
    default List<Finding> shownTo(Predicate<Resource> mayRead) {
        Map<List<String>, Finding> shown = new LinkedHashMap<>();
        for (Finding finding : now()) {
            Finding visible = finding.shownTo(mayRead);
            shown.putIfAbsent(List.of(visible.name(), visible.place()), visible);
        }
        return List.copyOf(shown.values());
    }
}
