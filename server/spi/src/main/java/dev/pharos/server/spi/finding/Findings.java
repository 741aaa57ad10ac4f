package dev.pharos.server.spi.finding;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Collects the problems that need an operator's attention although the node keeps running. Such a
 * problem is called a finding. Components report findings, and health queries return them.
 *
 * <p>Only a limited number of findings is kept, and any further findings are only logged. All
 * methods are thread-safe, and never block or fail.
 */
public interface Findings {
    /** The placeholder for a name that the caller is not allowed to see. */
    Phrase HIDDEN = new Phrase("(hidden)");

    /**
     * A problem that an operator should resolve. A finding is identified by its name and its place.
     *
     * @param placeText the affected file, node or setting
     * @param problem the description of the problem
     * @param fix the action that fixes the problem
     * @param since the time when the finding was first reported, or empty before that
     * @param restriction the access restriction, if the finding contains names that not every
     *     caller may see
     */
    record Finding(
            FindingKind kind,
            Phrase placeText,
            Statement problem,
            Statement fix,
            Optional<Instant> since,
            Optional<Restriction> restriction) {
        /** Returns the code that identifies the kind of problem, such as {@code disk-full}. */
        public String name() {
            return kind.code();
        }

        /** Returns the place in English, which is part of the identity of the finding. */
        public String place() {
            return placeText.english();
        }

        /** Returns the whole description of the problem. */
        public Phrase causeText() {
            return problem.whole();
        }

        /** Returns the whole remedy. */
        public Phrase remedyText() {
            return fix.whole();
        }

        /** Returns the cause in English. */
        public String cause() {
            return causeText().english();
        }

        /** Returns the remedy in English. */
        public String remedy() {
            return remedyText().english();
        }

        /** Sets the value of a placeholder in the cause and the remedy. */
        public Finding with(String name, Object value) {
            return new Finding(
                    kind,
                    placeText,
                    problem.with(name, value),
                    fix.with(name, value),
                    since,
                    restriction);
        }

        /** Returns a copy in which the time of the first report is set to {@code time}. */
        public Finding withSince(Instant time) {
            return new Finding(kind, placeText, problem, fix, Optional.of(time), restriction);
        }

        /**
         * Returns a copy that is shown only to callers who may read all of the given resources. Use
         * this if the texts name namespaces, services or configurations.
         *
         * @param forOthers a version without these names, which is shown to all other callers
         */
        public Finding naming(List<Resource> resources, Finding forOthers) {
            return new Finding(
                    kind,
                    placeText,
                    problem,
                    fix,
                    since,
                    Optional.of(new Restriction(List.copyOf(resources), forOthers)));
        }

        /** Returns a copy whose cause and remedy begin with the prefix. */
        public Finding after(Phrase prefix) {
            return new Finding(
                    kind, placeText, problem.after(prefix), fix.after(prefix), since, restriction);
        }

        /**
         * Returns this finding if the caller may read every resource that it names. Otherwise
         * returns the version without the names.
         */
        public Finding shownTo(Predicate<Resource> mayRead) {
            return restriction
                    .filter(names -> !names.resources().stream().allMatch(mayRead))
                    .map(names -> since.map(names.forOthers()::withSince).orElse(names.forOthers()))
                    .orElse(this);
        }
    }

    /**
     * Restricts who may see the names in a finding.
     *
     * @param resources the resources that a caller must be allowed to read
     * @param forOthers the finding without the names, for all other callers
     */
    record Restriction(List<Resource> resources, Finding forOthers) {}

    /** Adds a finding. It replaces any finding with the same name and place. */
    void report(Finding finding);

    /**
     * Removes the finding with this kind and place, because the problem has been resolved. Does
     * nothing if there is no such finding.
     */
    void withdraw(FindingKind kind, String place);

    /** Reports the finding while its problem exists, and otherwise withdraws it. */
    default void update(boolean exists, Finding finding) {
        if (exists) {
            report(finding);
        } else {
            withdraw(finding.kind(), finding.place());
        }
    }

    /**
     * Reports an event, such as a failover. It is shown for a fixed time, because the node cannot
     * know when an operator has seen it. Each event needs a place of its own.
     */
    default void reportFor(Duration time, Finding event, NodeRuntime runtime) {
        report(event);
        runtime.after(time, runtime.tasks(), () -> withdraw(event.kind(), event.place()));
    }

    /** Reports these findings of one kind, and withdraws all other findings of that kind. */
    default void replace(FindingKind kind, List<Finding> current) {
        List<String> places = current.stream().map(Finding::place).toList();
        now().stream()
                .filter(old -> old.kind() == kind && !places.contains(old.place()))
                .forEach(old -> withdraw(kind, old.place()));
        current.forEach(this::report);
    }

    /** Returns the current findings, ordered by name and place. */
    List<Finding> now();
}
