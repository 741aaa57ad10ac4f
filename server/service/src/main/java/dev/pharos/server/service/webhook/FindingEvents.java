package dev.pharos.server.service.webhook;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Scope;
import dev.pharos.server.spi.finding.Statement;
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
 * Queues a webhook event for each new {@link Finding}, which is a problem that this node reports to
 * the operator. The queue is in the replicated log. If that log accepts no writes, for example
 * without a leader or with a full disk, this node sends the event directly.
 *
 * <p>The class is not thread-safe, and its methods block.
 */
public final class FindingEvents {
    /**
     * How long this node tries to queue an event in the replicated log before it sends the event
     * directly. This is longer than a leader election takes.
     */
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(3);

    /**
     * After a node restarts or becomes unreachable, its problems still count as active for this
     * long. A restarted node needs this time to detect its problems again.
     */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    /**
     * The names of message placeholders that hold error texts from a database or a library. These
     * texts are never sent to a webhook, because they may quote a configuration's content.
     */
    private static final List<String> QUOTING = List.of("reason", "trouble");

    private static final Phrase WITHHELD = new Phrase("run `pharos doctor` for details");
    private static final String NODE = "node ";
    private static final int TEXT_MAX = 1_000;

    private final WebhookLog log;
    private final Findings findings;
    private final ClusterView cluster;
    private final Consumer<WebhookEvent> direct;
    private final long startMillis;

    /**
     * The time at which this node first saw each of its current problems. The key is the result of
     * {@link #topic}.
     */
    private final Map<String, Long> seen = new HashMap<>();

    private final Set<String> sentDirectly = new HashSet<>();

    /**
     * Creates the event source.
     *
     * @param direct sends an event from this node, without queuing it in the replicated log
     */
    public FindingEvents(
            WebhookLog log, Findings findings, ClusterView cluster, Consumer<WebhookEvent> direct) {
        this.log = log;
        this.findings = findings;
        this.cluster = cluster;
        this.direct = direct;
        this.startMillis = log.runtime().steadyMillis();
    }

    /**
     * Queues a webhook event for each problem that this node has newly reported to the operator.
     * Every node calls this.
     */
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

    /**
     * Returns the key that is used to send only one event for each problem. A cluster-wide problem
     * has the same key on all nodes. The key of a single node's problem includes that node's
     * address.
     */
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
     * Returns whether this node may send events about cluster-wide problems directly to the
     * webhooks. While there is no leader, only the first reachable node in the node list may send
     * them. This avoids duplicate messages.
     */
    private static boolean speaksForAll(ClusterView.Cluster nodes) {
        return hasLeader(nodes)
                || nodes.nodes().stream()
                        .takeWhile(node -> !node.id().equals(Optional.of(nodes.self())))
                        .noneMatch(FindingEvents::isUpWithoutLeader);
    }

    private static boolean isUpWithoutLeader(ClusterView.Node node) {
        return node.liveness() == PeerLiveness.UP
                && node.status().filter(status -> status.leader().isEmpty()).isPresent();
    }

    /**
     * Marks the problems of unreachable nodes as ended, because those nodes cannot do so
     * themselves. A problem must end before it can cause a new event.
     */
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
        return finding.kind().scope() == Scope.MACHINE;
    }

    private WebhookEvent event(Finding finding, String node) {
        long atMillis = finding.since().map(Instant::toEpochMilli).orElseGet(log.runtime()::millis);
        Phrase cause = cause(finding);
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
                        "placeZh",
                        cut(finding.placeText().chinese()),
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

    /** Returns the cause of a finding without the error text of a database or a library. */
    static Phrase cause(Finding finding) {
        if (!quotes(finding.kind().cause())) {
            return finding.causeText();
        }
        return Phrase.clauses(List.of(finding.problem().headline(), WITHHELD));
    }

    private static boolean quotes(Statement template) {
        return template.whole().placeholders().stream().anyMatch(QUOTING::contains);
    }

    private static String cut(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
    }
}
