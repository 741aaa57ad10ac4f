package dev.pharos.testkit.subject;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.command.Subject;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Subject of a coming release, as its package in {@code core} would have it: named counters. */
final class Counters implements Subject.State<Counters.Add, SortedMap<String, Long>> {
    static final FeatureLevel LEVEL =
            new FeatureLevel(FeatureLevel.CURRENT.number() + 1, Phrase.of("counters"));
    static final Subject<Add, SortedMap<String, Long>> SUBJECT =
            new Subject<>("counters", Add.class, Counters::new);

    private SortedMap<String, Long> view = Collections.emptySortedMap();

    /** Adds to a counter. Refused if the sum would be negative. */
    record Add(String name, long amount) implements Command<Sum> {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    LEVEL,
                    new Right.Admin(Phrase.of("counters")),
                    Declaration.Audit.TRAIL,
                    () -> Phrase.of("add counter=" + name + " amount=" + amount));
        }
    }

    record Sum(long value, Optional<Fault> refusal) implements Outcome {}

    @Override
    public Sum apply(Add command) {
        long sum = view.getOrDefault(command.name(), 0L) + command.amount();
        if (sum < 0) {
            return new Sum(
                    0,
                    Optional.of(
                            new Fault.FailedPrecondition(
                                    Phrase.of("counter"),
                                    command.name(),
                                    Phrase.of("it is too low"))));
        }
        view = with(view, command.name(), sum);
        return new Sum(sum, Optional.empty());
    }

    @Override
    public SortedMap<String, Long> view() {
        return view;
    }

    @Override
    public void restore(SortedMap<String, Long> snapshot) {
        view = snapshot;
    }

    static SortedMap<String, Long> with(SortedMap<String, Long> all, String name, long value) {
        SortedMap<String, Long> next = new TreeMap<>(all);
        next.put(name, value);
        return next;
    }
}
