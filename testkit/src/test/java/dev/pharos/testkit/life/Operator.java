package dev.pharos.testkit.life;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A literal-minded operator, who knows the machines of the site but not what has happened to them.
 * The operator reads the findings, and follows the first remedy that asks for something.
 */
final class Operator {
    /** A finding must last this long before the operator acts, as if a person had to read it. */
    private static final Duration READING = Duration.ofSeconds(2);

    /** A node may take this long to notice that another node has returned. */
    private static final Duration NOTICING = Duration.ofSeconds(20);

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int ACTIONS_MAX = 12;

    private final Site site;
    private final Api api;
    private final Story story;
    private final Health health;
    private final Remedies remedies;
    private final Map<String, Long> firstSeenNanos = new HashMap<>();
    private final Set<Machine> answering = new HashSet<>();
    private final Set<Machine> examined = new HashSet<>();
    private List<Advice> findings = List.of();
    private String problem = "";
    private long lastActionNanos;
    private int actions;

    Operator(Site site, Api api, Story story, Health health) {
        this.site = site;
        this.api = api;
        this.story = story;
        this.health = health;
        this.remedies = new Remedies(site, api, story);
    }

    /** Returns when the cluster is healthy. Fails: with {@link Story.Ended}. */
    void heal() {
        actions = 0;
        startOver();
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .forever()
                .until(this::look);
    }

    private void startOver() {
        firstSeenNanos.clear();
        lastActionNanos = System.nanoTime();
        examined.clear();
    }

    /** Looks at the cluster once, follows at most one remedy, and returns whether all is well. */
    private boolean look() {
        if (since(lastActionNanos).compareTo(PATIENCE) > 0) {
            throw notHealed(PATIENCE.toSeconds() + " s after the last action");
        }
        findings = readFindings();
        firstSeenNanos.keySet().retainAll(findings.stream().map(Advice::identity).toList());
        findings.forEach(one -> firstSeenNanos.putIfAbsent(one.identity(), System.nanoTime()));
        for (Advice advice : findings) {
            Duration age = since(firstSeenNanos.get(advice.identity()));
            if (age.compareTo(READING) > 0 && follow(advice, age.compareTo(NOTICING) > 0)) {
                return false;
            }
        }
        if (since(lastActionNanos).compareTo(NOTICING) > 0 && examineSilentNodes()) {
            return false;
        }
        problem = findings.isEmpty() ? health.problem().orElse("") : "findings remain";
        return problem.isEmpty();
    }

    /** Reads the health endpoints, which give the findings of {@code doctor} without a new JVM. */
    private List<Advice> readFindings() {
        answering.clear();
        List<Advice> all = new ArrayList<>();
        site.machines().forEach(machine -> Advice.ofEnded(machine).ifPresent(all::add));
        for (Machine machine : site.machines()) {
            Api.Reply reply = api.get(machine, "/actuator/health");
            if (reply.status() != 0) {
                answering.add(machine);
            }
            JsonNode printed = reply.json().at("/components/findings/details/findings");
            all.addAll(Advice.of(printed, machine, site));
        }
        return all;
    }

    /** Runs {@code doctor} for the nodes that give no findings because they do not answer. */
    private boolean examineSilentNodes() {
        for (Machine machine : site.machines()) {
            if (!answering.contains(machine) && examined.add(machine)) {
                String command = " doctor --json --server " + machine.address();
                String text =
                        Shell.run(
                                        List.of(),
                                        Shell.quoted(machine.home().resolve("bin/pharos"))
                                                + command)
                                .text();
                JsonNode printed = Api.parse(text).path("findings");
                if (Advice.of(printed, machine, site).stream()
                        .anyMatch(one -> follow(one, false))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean follow(Advice advice, boolean hasLasted) {
        if (!remedies.follow(advice, hasLasted)) {
            return false;
        }
        if (++actions > ACTIONS_MAX) {
            throw notHealed("after " + ACTIONS_MAX + " remedies");
        }
        startOver();
        return true;
    }

    private Story.Ended notHealed(String when) {
        Stream<String> printed = findings.stream().map(Advice::toString).distinct();
        String status = health.problem().orElse(problem);
        return story.end(
                Fault.NOT_HEALED,
                Stream.concat(Stream.of(when + ", " + status), printed)
                        .collect(Collectors.joining("\n")));
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
