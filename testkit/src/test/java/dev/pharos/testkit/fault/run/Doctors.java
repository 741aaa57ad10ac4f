package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.machine.RealTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs {@code pharos doctor} at the nodes during and after a fault, and judges its findings. */
final class Doctors {
    /** Ends a finding that {@code doctor} shows as the consequence of another finding. */
    static final String CONSEQUENCE = " <consequence>";

    /** The time within which every live node must name a fault first. */
    private static final Duration NAMED_WITHIN = Duration.ofSeconds(15);

    private static final Duration REPORT_DELAY = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final FaultCluster cluster;
    private final Set<Promise.Violation> violations = ConcurrentHashMap.newKeySet();

    /**
     * Matches the findings that are true without a fault. The run causes many elections, and it
     * forbids health checks of its instances.
     */
    private String lasting = "(repeated-elections|instances-not-checked) .*";

    /** The place of the node whose own network namespace runs {@code doctor}. */
    private OptionalInt local = OptionalInt.empty();

    /**
     * The findings that {@code doctor} must print at a node. The patterns match a finding in the
     * form "code place: summary".
     *
     * @param faults the finding for each fault. One of these findings must come first.
     * @param further the other findings that are true during the fault
     */
    record Expected(List<String> faults, String further) {
        Expected(String fault, String further) {
            this(List.of(fault), further);
        }

        String first() {
            return String.join("|", faults);
        }

        boolean isMetBy(List<String> findings) {
            return faults.stream()
                            .allMatch(
                                    fault -> findings.stream().anyMatch(one -> one.matches(fault)))
                    && findings.getFirst().matches(first());
        }
    }

    Doctors(FaultCluster cluster) {
        this.cluster = cluster;
    }

    /** Accepts a finding from now on, because the product keeps it for a day. */
    void allowFromNowOn(String finding) {
        lasting += "|" + finding;
    }

    /** Asks one node from its own machine during an action, because its network is too slow. */
    void askLocally(int place, Runnable meanwhile) {
        local = OptionalInt.of(place);
        meanwhile.run();
        local = OptionalInt.empty();
    }

    /**
     * Asks the live nodes for at least the given time, and until each node has named the fault.
     *
     * @param expected returns the expectation for the node at a place, or empty if that node is not
     *     alive
     */
    void watch(Duration least, IntFunction<Optional<Expected>> expected) {
        long start = System.nanoTime();
        IntStream.range(0, FaultCluster.SIZE)
                .mapToObj(
                        place ->
                                CompletableFuture.runAsync(
                                        () ->
                                                expected.apply(place)
                                                        .ifPresent(
                                                                one ->
                                                                        watch(
                                                                                cluster.node(place),
                                                                                one,
                                                                                start,
                                                                                least)),
                                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void watch(NodeProcess node, Expected expected, long start, Duration least) {
        boolean isNamed = false;
        Duration passed = Duration.ZERO;
        while (!isNamed || passed.compareTo(least) < 0) {
            RealTime.pass(PAUSE);
            List<String> findings = ask(node);
            passed = Duration.ofNanos(System.nanoTime() - start);
            if (!isNamed && passed.compareTo(NAMED_WITHIN) > 0) {
                violations.add(
                        broken(
                                node,
                                "has not named %s first in time: %s"
                                        .formatted(expected.faults, findings)));
                return;
            }
            isNamed |= expected.isMetBy(findings);
            String named = lasting + "|" + expected.first();
            findings.stream()
                    .filter(one -> !one.matches(named + "|" + expected.further))
                    .forEach(one -> violations.add(broken(node, "names a wrong cause: " + one)));
        }
    }

    /** Returns the violations during the last fault, and the findings that outlast it. */
    List<Promise.Violation> judge(Duration settling) {
        List<Promise.Violation> all = new ArrayList<>(violations);
        violations.clear();
        all.addAll(
                Loops.awaitNone(
                        settling,
                        () -> cluster.nodes().stream().flatMap(this::remaining).toList()));
        // The last status report of a node can still have a finding that has just ended.
        RealTime.pass(REPORT_DELAY);
        return all;
    }

    private Stream<Promise.Violation> remaining(NodeProcess node) {
        return ask(node).stream()
                .filter(one -> !one.matches(lasting))
                .map(one -> broken(node, "still says " + one));
    }

    private static Promise.Violation broken(NodeProcess node, String text) {
        return Promise.DOCTOR_NAMES_THE_FAULT.broken(node.address() + " " + text);
    }

    private List<String> ask(NodeProcess node) {
        String[] words = {"doctor", "--json", "--server", node.address()};
        int place = cluster.nodes().indexOf(node);
        Cli.Result result =
                local.equals(OptionalInt.of(place))
                        ? Cli.runAsProcess(cluster.network().inside(place), words)
                        : Cli.run(words);
        return JsonReader.members(result.text()).elements("findings").stream()
                .map(JsonValue.Members.class::cast)
                .map(
                        one ->
                                "%s %s: %s%s"
                                        .formatted(
                                                one.text("name").orElseThrow(),
                                                one.text("place").orElseThrow(),
                                                one.text("summary").orElseThrow(),
                                                one.isTrue("consequence") ? CONSEQUENCE : ""))
                .toList();
    }
}
