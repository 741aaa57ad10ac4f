package dev.pharos.server.cli.change;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.cli.output.Words;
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

/** Follows a publication until all listeners have it. */
public final class DeliveryWait {
    private static final Duration PAUSE = Duration.ofMillis(400);

    /** With more configurations, it is quicker to read their whole namespace. */
    private static final int SINGLE_READS_MAX = 50;

    private final OpsClient ops;
    private final String path;
    private final Map<String, String> query;
    private final Replacement replacement;

    /**
     * Whether every listener should get the formal version, so that a listener on a gray release is
     * a failure.
     */
    private final boolean isForAll;

    /** Tells what has replaced the publication, since listeners are judged by what is current. */
    private interface Replacement {
        Optional<String> find() throws IOException;
    }

    /**
     * End of a wait.
     *
     * @param delivery the last answer of the node, if there was one
     * @param failure why the delivery is not confirmed
     */
    public record Result(Optional<JsonObject> delivery, Optional<String> failure) {}

    private DeliveryWait(
            OpsClient ops,
            String path,
            Map<String, String> query,
            Replacement replacement,
            boolean isForAll) {
        this.isForAll = isForAll;
        this.ops = ops;
        this.path = path;
        this.query = query;
        this.replacement = replacement;
    }

    /** Follows the content with an md5. */
    public static DeliveryWait ofConfig(OpsClient ops, ConfigKey key, String md5) {
        return new DeliveryWait(
                ops,
                "/config/delivery",
                OpsClient.parameters(key),
                () -> replaced(ops, key.namespace(), Map.of(key, md5)),
                true);
    }

    /** Follows whatever each listener of a configuration should have. */
    public static DeliveryWait ofListeners(OpsClient ops, ConfigKey key) {
        return new DeliveryWait(
                ops, "/config/delivery", OpsClient.parameters(key), Optional::empty, false);
    }

    /** Follows a request that is published or has a gray release, or whose gray release ends. */
    public static DeliveryWait ofRequest(OpsClient ops, JsonObject request) {
        long id = request.number("id", 0);
        return new DeliveryWait(
                ops,
                "/request/delivery",
                Map.of("id", String.valueOf(id)),
                () -> replaced(ops, request, ops.request(id)),
                RequestText.isPublished(request));
    }

    /** Asks until the delivery is complete or the time is over, and reports each change. */
    @SuppressWarnings("checkstyle:sleep") // a command has nothing else to do between its polls
    public Result await(Duration timeout, Consumer<String> progress) {
        long sinceNanos = System.nanoTime();
        Optional<JsonObject> last = Optional.empty();
        try {
            // A client that polls is absent for a moment, so that one answer can miss it.
            int completeInARow = 0;
            while (true) {
                JsonObject now = ops.read(path, query);
                completeInARow = isComplete(now) ? completeInARow + 1 : 0;
                boolean isLate = System.nanoTime() - sinceNanos >= timeout.toNanos();
                if (completeInARow == 2 || (isLate && completeInARow == 0)) {
                    return new Result(
                            Optional.of(now),
                            replacement
                                    .find()
                                    .or(() -> shortfall(now, timeout))
                                    .or(() -> heldBack(now)));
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
                    last, Optional.of("the delivery cannot be confirmed: " + e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result(last, Optional.of("the wait was interrupted"));
        }
    }

    /** Returns whether all nodes have answered, and no listener lags. */
    public static boolean isComplete(JsonObject delivery) {
        return lagging(delivery) == 0 && delivery.texts("silentNodes").isEmpty();
    }

    /** Returns how far a delivery is, with the names of the listeners that lag. */
    public static List<String> describe(JsonObject delivery) {
        List<String> lines = new ArrayList<>(List.of(count(delivery)));
        List<JsonObject> named = delivery.objects("lagging");
        for (JsonObject one : named) {
            String program = (one.text("app", "") + " " + one.text("agent", "")).strip();
            lines.add(
                    "  lags: "
                            + address(one)
                            + (program.isEmpty() ? "" : " (" + program + ")")
                            + " with "
                            + Words.name(one)
                            + (one.flag("away", false) ? "; it has not asked again" : ""));
        }
        if (lagging(delivery) > named.size()) {
            lines.add("  and " + (lagging(delivery) - named.size()) + " more");
        }
        delivery.texts("silentNodes")
                .forEach(
                        node ->
                                lines.add(
                                        "  node "
                                                + node
                                                + " does not answer, so its listeners are"
                                                + " unknown"));
        return lines;
    }

    /** Returns the address of a listener, with its port if that is known. */
    public static String address(JsonObject listener) {
        String ip = listener.text("ip", "");
        int port = listener.integer("port", 0);
        return port <= 0 ? ip : (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
    }

    private static String count(JsonObject delivery) {
        int listeners = delivery.integer("listeners", 0);
        if (listeners == 0) {
            return delivery.texts("silentNodes").isEmpty()
                    ? "no client listens to it now"
                    : "no client listens to it at the nodes that answer";
        }
        int upToDate = delivery.integer("upToDate", 0);
        int held = heldByGray(delivery);
        return held == 0
                ? upToDate + " of " + listeners + " listeners have it"
                : (upToDate - held)
                        + " of "
                        + listeners
                        + " listeners have the content that is published for all, and "
                        + held
                        + (held == 1 ? " has" : " have")
                        + " a gray release";
    }

    /**
     * Returns the number of listeners whose gray release differs from the formal version. Release
     * 0.3.0 reports only all gray listeners.
     */
    private static int heldByGray(JsonObject delivery) {
        return delivery.integer("heldByGray", delivery.integer("onGray", 0));
    }

    private Optional<String> heldBack(JsonObject delivery) {
        int held = heldByGray(delivery);
        return isForAll && held > 0
                ? Optional.of(
                        "a gray release hides the new content from "
                                + Words.count(held, "listener")
                                + ". Stop the gray release to deliver the new content")
                : Optional.empty();
    }

    private static int lagging(JsonObject delivery) {
        return delivery.integer("listeners", 0) - delivery.integer("upToDate", 0);
    }

    private static Optional<String> shortfall(JsonObject delivery, Duration timeout) {
        if (isComplete(delivery)) {
            return Optional.empty();
        }
        return Optional.of(
                lagging(delivery) > 0
                        ? "after "
                                + timeout.toSeconds()
                                + " s it has not reached "
                                + Words.count(lagging(delivery), "listener")
                        : "the delivery cannot be confirmed without "
                                + String.join(", ", delivery.texts("silentNodes")));
    }

    private static Optional<String> replaced(OpsClient ops, JsonObject then, JsonObject now)
            throws IOException {
        if (!RequestText.isPublished(then)) {
            return then.text("gray").equals(now.text("gray"))
                    ? Optional.empty()
                    : Optional.of("somebody has changed or ended the gray release meanwhile");
        }
        Namespace namespace = Namespace.of(now.text("namespaceId", ""));
        Map<ConfigKey, String> md5s = new TreeMap<>();
        for (JsonObject change : now.objects("changes")) {
            md5s.put(
                    new ConfigKey(
                            namespace, change.text("groupName", ""), change.text("dataId", "")),
                    change.object("after")
                            .flatMap(after -> after.text("md5"))
                            .orElse(ConfigContent.NO_MD5));
        }
        return replaced(ops, namespace, md5s);
    }

    private static Optional<String> replaced(
            OpsClient ops, Namespace namespace, Map<ConfigKey, String> md5s) throws IOException {
        StoredConfigs stored = new StoredConfigs(ops);
        Map<ConfigKey, ConfigContent> all =
                md5s.size() > SINGLE_READS_MAX
                        ? stored.all(namespace, new Progress(new PrintWriter(new StringWriter())))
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
                        "somebody else has changed "
                                + ConfigKey.brief(others)
                                + " meanwhile, and listeners get that instead");
    }
}
