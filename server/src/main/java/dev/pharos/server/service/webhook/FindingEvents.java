package dev.pharos.server.service.webhook;

import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Queues an event for each new finding of this node. While the log takes nothing, as without a
 * leader or with a full disk, the event goes around it. Thread: one at a time; blocks.
 */
public final class FindingEvents {
    /** Longer than an election. */
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(3);

    /** Time in which a node that starts has found again what it had found before. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    /**
     * Beginnings of the codes of findings that are another matter on each node, also at the same
     * place.
     */
    private static final List<String> OF_ONE_NODE =
            List.of(
                    "disk-",
                    "certificate-",
                    "too-",
                    "console-port",
                    "list-unusable",
                    "node-not-listed",
                    "store-not-used");

    /** Placeholders for the words of a database or a library, which may quote a content. */
    private static final List<String> QUOTING = List.of("reason", "trouble");

    private static final Phrase WITHHELD =
            new Phrase("`pharos doctor` has the details", "详情见 `pharos doctor`");
    private static final String NODE = "node ";
    private static final int TEXT_MAX = 1_000;

    private final WebhookLog log;
    private final Findings findings;
    private final ClusterView cluster;
    private final Consumer<WebhookEvent> direct;
    private final long startMillis;

    /** When each present finding was first seen here, by topic. */
    private final Map<String, Long> seen = new HashMap<>();

    private final Set<String> sentDirectly = new HashSet<>();

    /** {@code direct}: sends an event from this node, without the log. */
    public FindingEvents(
            WebhookLog log, Findings findings, ClusterView cluster, Consumer<WebhookEvent> direct) {
        this.log = log;
        this.findings = findings;
        this.cluster = cluster;
        this.direct = direct;
        this.startMillis = log.runtime().steadyMillis();
    }

    /** Queues the findings that are new. For every node. */
    public void check() {
        ClusterView.Cluster nodes = cluster.now();
        String self = nodes.ownNode().address().toString();
        long now = log.runtime().steadyMillis();
        Map<String, Finding> found = new LinkedHashMap<>();
        if (log.view().wants(WebhookEvent.Kind.FINDING)) {
            for (Finding one : findings.now()) {
                found.put(topic(one, self), one);
            }
        }
        Conditions conditions = new Conditions(log, NODE + self);
        Map<String, Supplier<Optional<WebhookEvent>>> present = new LinkedHashMap<>();
        if (now - startMillis < SETTLING.toMillis()) {
            conditions.held().stream()
                    .filter(topic -> !seen.containsKey(topic))
                    .forEach(topic -> present.put(topic, Optional::empty));
        }
        found.forEach(
                (topic, one) -> {
                    seen.putIfAbsent(topic, now);
                    present.put(topic, () -> Optional.of(event(one, self)));
                });
        if (hasLeader(nodes) && conditions.update(present)) {
            seen.keySet().retainAll(found.keySet());
        } else {
            seen.keySet()
                    .removeIf(
                            topic ->
                                    !found.containsKey(topic)
                                            && log.view().conditions().get(topic).isEmpty());
            found.forEach(
                    (topic, one) -> {
                        if (isOverdue(topic, now)
                                && (isOfOneNode(one) || speaksForAll(nodes))
                                && sentDirectly.add(topic)) {
                            direct.accept(event(one, self));
                        }
                    });
        }
        sentDirectly.retainAll(found.keySet());
        if (nodes.isLeading()) {
            releaseAbsentNodes(nodes);
        }
    }

    /** Nodes may see one finding in several of its forms. On one node, a new form is news. */
    private static String topic(Finding finding, String node) {
        String shared = "finding " + finding.name() + " " + finding.place();
        return isOfOneNode(finding) ? shared + " " + finding.kind() + " " + node : shared;
    }

    private boolean isOverdue(String topic, long now) {
        return now - seen.getOrDefault(topic, now) >= LOG_TIMEOUT.toMillis()
                && log.view().conditions().get(topic).isEmpty();
    }

    private static boolean hasLeader(ClusterView.Cluster nodes) {
        return nodes.standalone() || nodes.leader().isPresent();
    }

    /**
     * Of the nodes that reach one another and have no leader, the first one sends what all find.
     */
    private static boolean speaksForAll(ClusterView.Cluster nodes) {
        return hasLeader(nodes)
                || nodes.nodes().stream()
                        .takeWhile(node -> !node.id().equals(Optional.of(nodes.self())))
                        .noneMatch(
                                node ->
                                        node.liveness() == PeerLiveness.UP
                                                && node.status()
                                                        .filter(status -> status.leader().isEmpty())
                                                        .isPresent());
    }

    /** A node that is away cannot end its findings, which would hide their next beginning. */
    private void releaseAbsentNodes(ClusterView.Cluster nodes) {
        Set<String> running =
                nodes.nodes().stream()
                        .filter(
                                node ->
                                        node.liveness() == PeerLiveness.UP
                                                || node.since().compareTo(SETTLING) < 0)
                        .map(node -> NODE + node.address())
                        .collect(Collectors.toSet());
        log.view().conditions().values().stream()
                .flatMap(one -> one.observers().stream())
                .filter(observer -> observer.startsWith(NODE) && !running.contains(observer))
                .distinct()
                .forEach(observer -> new Conditions(log, observer).update(Map.of()));
    }

    private static boolean isOfOneNode(Finding finding) {
        return OF_ONE_NODE.stream().anyMatch(finding.name()::startsWith);
    }

    private WebhookEvent event(Finding finding, String node) {
        long atMillis = finding.since().map(Instant::toEpochMilli).orElseGet(log.runtime()::millis);
        Phrase cause = quotes(finding.kind().cause()) ? WITHHELD : finding.causeText();
        Phrase remedy = quotes(finding.kind().remedy()) ? WITHHELD : finding.remedyText();
        return new WebhookEvent(
                Conditions.id(finding.name(), finding.place(), node, atMillis),
                WebhookEvent.Type.FINDING_REPORTED,
                atMillis,
                Optional.empty(),
                Map.of(
                        "finding",
                        finding.name(),
                        "place",
                        cut(finding.place()),
                        "node",
                        node,
                        "cause",
                        cut(cause.english()),
                        "causeZh",
                        cut(cause.chinese()),
                        "remedy",
                        cut(remedy.english()),
                        "remedyZh",
                        cut(remedy.chinese())));
    }

    private static boolean quotes(Phrase template) {
        return template.placeholders().stream().anyMatch(QUOTING::contains);
    }

    private static String cut(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
    }
}
