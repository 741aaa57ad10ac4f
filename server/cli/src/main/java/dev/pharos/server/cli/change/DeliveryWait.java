package dev.pharos.server.cli.change;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestDetail.Change;
import dev.pharos.server.api.review.RequestDetail.ChangedVersion;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.ConfigListener;
import dev.pharos.server.service.effect.DeliveryService.Delivery;
import dev.pharos.server.service.effect.DeliveryService.LaggingListener;
import dev.pharos.server.spi.NodeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Waits until all listeners have received a published change.
 *
 * @param isForAll whether every listener should get the main version of the configuration. If so,
 *     the wait fails when a listener still gets a gray release.
 */
public record DeliveryWait(
        OpsClient ops,
        String path,
        Map<String, String> query,
        Replacement replacement,
        boolean isForAll) {
    private static final Duration PAUSE = Duration.ofMillis(400);

    /**
     * The largest number of configurations that are read with one request each. For more
     * configurations, it is faster to read the whole namespace.
     */
    private static final int SINGLE_READS_MAX = 50;

    /**
     * Detects whether somebody has published a newer version while the command waits. The command
     * must not report success in that case, because the listeners may have received only the newer
     * version.
     */
    public interface Replacement {
        Optional<Phrase> find() throws IOException;
    }

    /**
     * The result of a wait.
     *
     * @param delivery the last delivery status that the node returned, if any
     * @param failure the reason why the delivery is not confirmed, or empty on success
     */
    public record Result(Optional<Delivery> delivery, Optional<Phrase> failure) {}

    /**
     * Creates an object that waits until all listeners of a configuration have the content with the
     * given md5.
     */
    public static DeliveryWait ofConfig(OpsClient ops, ConfigKey key, String md5) {
        Replacement newer = () -> replaced(ops, key.namespace(), Map.of(key, md5));
        return new DeliveryWait(ops, "/config/delivery", OpsClient.parameters(key), newer, true);
    }

    /**
     * Creates an object that waits until each listener is up to date, either with the main version
     * or with the gray release that applies to it.
     */
    public static DeliveryWait ofListeners(OpsClient ops, ConfigKey key) {
        return new DeliveryWait(
                ops, "/config/delivery", OpsClient.parameters(key), Optional::empty, false);
    }

    /**
     * Creates an object that waits until the listeners have received the effect of a change
     * request. Use it after publishing the request, or after starting or stopping its gray release.
     */
    public static DeliveryWait ofRequest(OpsClient ops, RequestSummary request) {
        return new DeliveryWait(
                ops,
                "/request/delivery",
                Map.of("id", String.valueOf(request.id())),
                () -> replaced(ops, request, ops.request(request.id())),
                request.isPublished());
    }

    /**
     * Polls the node until the delivery is complete or the timeout expires. Reports progress
     * whenever the number of listeners or of up-to-date listeners changes.
     */
    // Sleeping is acceptable here, because the command has nothing else to do between two polls.
    @SuppressWarnings("checkstyle:sleep")
    public Result await(Duration timeout, Consumer<Phrase> progress) {
        long sinceNanos = System.nanoTime();
        Optional<Delivery> last = Optional.empty();
        try {
            // The delivery counts as complete only if two answers in a row say so. A long-polling
            // client is invisible to the node for a moment before it sends its next request, so a
            // single answer can miss that client.
            int completeInARow = 0;
            while (true) {
                Delivery now = ops.read(path, query).as(Delivery.class);
                completeInARow = now.isComplete() ? completeInARow + 1 : 0;
                boolean isLate = System.nanoTime() - sinceNanos >= timeout.toNanos();
                if (completeInARow == 2 || (isLate && completeInARow == 0)) {
                    Optional<Phrase> problem = replacement.find().or(() -> shortfall(now, timeout));
                    return new Result(Optional.of(now), problem.or(() -> heldBack(now)));
                }
                if (completeInARow == 0
                        && !last.map(DeliveryWait::count).equals(Optional.of(count(now)))) {
                    progress.accept(count(now));
                }
                last = Optional.of(now);
                Thread.sleep(PAUSE);
            }
        } catch (IOException e) {
            return new Result(
                    last,
                    Optional.of(
                            new Phrase(
                                            "the command cannot confirm that the listeners have"
                                                    + " received the change: {reason}")
                                    .with("reason", Phrase.messageOf(e))));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result(last, Optional.of(new Phrase("the wait was interrupted")));
        }
    }

    /**
     * Returns lines that describe the progress of a delivery and name the listeners that are not up
     * to date.
     */
    public static List<Phrase> describe(Delivery delivery) {
        List<Phrase> lines = new ArrayList<>(List.of(count(delivery)));
        for (LaggingListener one : delivery.lagging()) {
            String program = (one.client().app() + " " + one.client().agent()).strip();
            Phrase line =
                    program.isEmpty()
                            ? new Phrase("  not up to date: {address} for {name}")
                                    .with("address", address(one.client()))
                                    .with("name", one.name())
                            : new Phrase("  not up to date: {address} ({program}) for {name}")
                                    .with("address", address(one.client()))
                                    .with("program", program)
                                    .with("name", one.name());
            if (one.client().registered().isPresent()) {
                line =
                        line.plus(
                                new Phrase("; services at this address: {services}")
                                        .with(
                                                "services",
                                                Words.services(one.client().registered())));
            }
            Phrase away = new Phrase("; the client was notified, but has not polled again yet");
            Phrase pending =
                    new Phrase(
                            "; the client has not listened since it has connected, and"
                                    + " its SDK may need some minutes for that");
            lines.add(one.away() ? line.plus(away) : one.pending() ? line.plus(pending) : line);
        }
        int unnamed = delivery.outdated() - delivery.lagging().size();
        if (unnamed > 0) {
            lines.add(new Phrase("  and {count} more").with("count", unnamed));
        }
        for (String node : delivery.silentNodes()) {
            lines.add(
                    new Phrase("  node {node} does not answer, so its listeners are unknown")
                            .with("node", node));
        }
        return lines;
    }

    /** Returns one warning for each stopped node, because its clients may not be counted. */
    public static List<Phrase> warnings(Delivery delivery) {
        Phrase warning =
                new Phrase(
                        "pharos: warning: node {node} is stopped. Clients that have not"
                                + " moved to another node may still have the old content");
        return delivery.stoppedNodes().stream().map(node -> warning.with("node", node)).toList();
    }

    /** Returns the address of a listener, with its port if that is known. */
    private static String address(ConfigListener one) {
        return one.port() <= 0 ? one.ip() : new NodeAddress(one.ip(), one.port()).toString();
    }

    private static Phrase count(Delivery delivery) {
        int listeners = delivery.listeners();
        if (listeners == 0) {
            return delivery.silentNodes().isEmpty()
                    ? new Phrase("no client is listening now")
                    : new Phrase("no client is listening on the nodes that answered");
        }
        int upToDate = delivery.upToDate();
        int held = delivery.heldByGray();
        return held == 0
                ? new Phrase("{count} of {all} listeners are up to date")
                        .with("count", upToDate)
                        .with("all", listeners)
                : new Phrase(
                                "{count} of {all} listeners have the content that is published for"
                                        + " all clients, and {held} {held:has|have} a gray release")
                        .with("count", upToDate - held)
                        .with("all", listeners)
                        .with("held", held);
    }

    private Optional<Phrase> heldBack(Delivery delivery) {
        int held = delivery.heldByGray();
        return isForAll && held > 0
                ? Optional.of(
                        new Phrase(
                                        "a gray release hides the new content from {count}"
                                                + " {count:listener|listeners}. Stop the gray"
                                                + " release to deliver the new content")
                                .with("count", held))
                : Optional.empty();
    }

    private static Optional<Phrase> shortfall(Delivery delivery, Duration timeout) {
        if (delivery.isComplete()) {
            return Optional.empty();
        }
        return Optional.of(
                delivery.outdated() > 0
                        ? new Phrase(
                                        "after {seconds} s the change has not reached {count}"
                                                + " {count:listener|listeners}")
                                .with("seconds", timeout.toSeconds())
                                .with("count", delivery.outdated())
                        : new Phrase(
                                        "the delivery to the listeners cannot be confirmed without"
                                                + " an answer from {nodes}")
                                .with("nodes", Phrase.list(delivery.silentNodes())));
    }

    private static Optional<Phrase> replaced(OpsClient ops, RequestSummary then, RequestDetail now)
            throws IOException {
        if (!then.isPublished()) {
            return then.gray().equals(now.summary().gray())
                    ? Optional.empty()
                    : Optional.of(
                            new Phrase(
                                    "somebody has changed or stopped the gray release in the"
                                            + " meantime"));
        }
        Namespace namespace = then.namespaceId();
        Map<ConfigKey, String> md5s = new TreeMap<>();
        for (Change change : now.changes()) {
            md5s.put(
                    change.name().in(namespace),
                    change.after().map(ChangedVersion::md5).orElse(ConfigContent.NO_MD5));
        }
        return replaced(ops, namespace, md5s);
    }

    private static Optional<Phrase> replaced(
            OpsClient ops, Namespace namespace, Map<ConfigKey, String> md5s) throws IOException {
        StoredConfigs stored = new StoredConfigs(ops);
        Map<ConfigKey, ConfigContent> all =
                md5s.size() > SINGLE_READS_MAX
                        ? stored.all(
                                namespace,
                                new Progress(new PrintWriter(new StringWriter()), Language.ENGLISH))
                        : Map.of();
        List<ConfigKey> others = new ArrayList<>();
        for (Map.Entry<ConfigKey, String> one : md5s.entrySet()) {
            Optional<ConfigContent> now =
                    all.isEmpty()
                            ? stored.find(one.getKey())
                            : Optional.ofNullable(all.get(one.getKey()));
            if (!now.map(ConfigContent::md5).orElse(ConfigContent.NO_MD5).equals(one.getValue())) {
                others.add(one.getKey());
            }
        }
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Phrase(
                                        "somebody else has changed {names} in the meantime, so the"
                                                + " listeners get that newer version instead of"
                                                + " yours")
                                .with("names", ConfigKey.briefPhrase(others)));
    }
}
