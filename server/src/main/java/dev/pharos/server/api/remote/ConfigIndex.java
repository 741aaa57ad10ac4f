package dev.pharos.server.api.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.link.ConfigSide;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;

/**
 * Keeps track of the md5 of each configuration on the other side. Thread-safe. Its methods block.
 *
 * <p>Pharos and Nacos 3 list the md5 values cheaply. The other products list configurations only
 * with their contents. For them, this class reads the list only when its length has changed, and
 * otherwise asks which md5 values are outdated. It never waits for a change, because the link would
 * then count as a listener on the other side.
 */
final class ConfigIndex {
    private static final int PAGE_SIZE = 200;
    private static final int SUMMARY_PAGE_SIZE = 2_000;
    private static final int COMPARED_MAX = 3_000;

    /**
     * The list is also read at this interval, because Nacos compares md5 values with a cache that
     * can lag behind its database.
     */
    private static final long RELIST_MILLIS = 300_000;

    /**
     * A version, as the other side stores it.
     *
     * @param md5 the md5 that the server has stored. It differs from the md5 of the content if the
     *     server encrypts the content.
     */
    record Stored(ConfigSide.Version version, String md5) {}

    interface Fetcher {
        Optional<Stored> fetch(ConfigKey key) throws IOException;
    }

    private record Md5s(String stored, String content) {}

    /** An item of the server's list. Some products leave out the md5 or the content. */
    private record Listed(ConfigKey key, Optional<String> md5, Optional<String> contentMd5) {}

    private record Listing(long count, long atMillis) {}

    private final NodeRuntime runtime;
    private final RemotePages pages;
    private final Fetcher fetcher;
    private final Map<Namespace, Map<ConfigKey, Md5s>> known = new ConcurrentHashMap<>();
    private final Map<Namespace, Listing> listings = new ConcurrentHashMap<>();

    ConfigIndex(NodeRuntime runtime, RemotePages pages, Fetcher fetcher) {
        this.runtime = runtime;
        this.pages = pages;
        this.fetcher = fetcher;
    }

    /** Returns the md5 of each content in a namespace. */
    Map<ConfigKey, String> md5s(Namespace namespace) throws IOException {
        if (hasSummaries() || !isUpdatedByComparison(namespace)) {
            list(namespace);
        }
        Map<ConfigKey, String> all = new HashMap<>();
        of(namespace).forEach((key, md5s) -> all.put(key, md5s.content()));
        return all;
    }

    Optional<String> storedMd5(ConfigKey key) {
        return Optional.ofNullable(of(key.namespace()).get(key)).map(Md5s::stored);
    }

    void update(ConfigKey key, Optional<Stored> now) {
        of(key.namespace())
                .compute(
                        key,
                        (_, _) ->
                                now.map(one -> new Md5s(one.md5(), one.version().content().md5()))
                                        .orElse(null));
    }

    private Map<ConfigKey, Md5s> of(Namespace namespace) {
        return known.computeIfAbsent(namespace, _ -> new ConcurrentHashMap<>());
    }

    private boolean hasSummaries() {
        return pages.product().isV3() || pages.product().kind() == Product.Kind.PHAROS;
    }

    private void list(Namespace namespace) throws IOException {
        List<Listed> all =
                pages.all(
                        path(),
                        search(namespace),
                        hasSummaries() ? SUMMARY_PAGE_SIZE : PAGE_SIZE,
                        "pageItems",
                        json ->
                                new Listed(
                                        new ConfigKey(
                                                namespace,
                                                json.text("group", json.text("groupName", "")),
                                                json.text("dataId", "")),
                                        json.text("md5").filter(text -> !text.isEmpty()),
                                        json.text("content")
                                                .filter(text -> !text.isEmpty())
                                                .map(
                                                        text ->
                                                                ConfigContent.of(text, "", "")
                                                                        .md5())));
        Map<ConfigKey, Md5s> md5s = of(namespace);
        Set<ConfigKey> missing = new HashSet<>(md5s.keySet());
        for (Listed one : all) {
            missing.remove(one.key());
            Optional<String> stored = one.md5().or(one::contentMd5);
            if (stored.isPresent() && stored.equals(storedMd5(one.key()))) {
                continue;
            }
            if (stored.isPresent() && !one.key().isCipher()) {
                md5s.put(one.key(), new Md5s(stored.get(), one.contentMd5().orElse(stored.get())));
            } else {
                update(one.key(), fetcher.fetch(one.key()));
            }
        }
        md5s.keySet().removeAll(missing);
        listings.put(namespace, new Listing(all.size(), runtime.steadyMillis()));
    }

    /**
     * Reads the configurations that the server reports as changed. Returns false if the whole list
     * must be read instead.
     */
    private boolean isUpdatedByComparison(Namespace namespace) throws IOException {
        Listing last = listings.get(namespace);
        if (last == null
                || runtime.steadyMillis() - last.atMillis() > RELIST_MILLIS
                || pages.count(path(), search(namespace)) != last.count()) {
            return false;
        }
        for (var part :
                List.copyOf(of(namespace).entrySet()).stream()
                        .gather(Gatherers.windowFixed(COMPARED_MAX))
                        .toList()) {
            RemoteHttp.Response response = compare(part);
            if (!response.isSuccess() || !response.body().matches("(?:[^%]|%\\p{XDigit}{2})*+")) {
                return false;
            }
            for (String changed :
                    URLDecoder.decode(response.body().strip(), UTF_8).split("\1", -1)) {
                String[] names = changed.split("\2", -1);
                if (names.length > 1) {
                    ConfigKey key = new ConfigKey(namespace, names[1], names[0]);
                    update(key, fetcher.fetch(key));
                }
            }
        }
        return of(namespace).size() >= last.count();
    }

    private RemoteHttp.Response compare(List<Map.Entry<ConfigKey, Md5s>> part) throws IOException {
        StringBuilder text = new StringBuilder();
        for (var one : part) {
            ConfigKey key = one.getKey();
            text.append(key.dataId())
                    .append('\2')
                    .append(key.group())
                    .append('\2')
                    .append(one.getValue().stored());
            text.append(key.namespace().isPublic() ? "" : "\2" + key.namespace().id()).append('\1');
        }
        // r-nacos ignores the second header, and answers at once only without a timeout.
        Map<String, String> headers =
                pages.product().kind() == Product.Kind.R_NACOS
                        ? Map.of()
                        : Map.of(
                                "Long-Pulling-Timeout",
                                "30000",
                                "Long-Pulling-Timeout-No-Hangup",
                                "true");
        return pages.http()
                .send(
                        "POST",
                        "/v1/cs/configs/listener",
                        Map.of(),
                        Map.of("Listening-Configs", text.toString()),
                        headers);
    }

    private String path() {
        return pages.product().path("/cs/configs", "/cs/config/list");
    }

    private Map<String, String> search(Namespace namespace) {
        if (pages.product().isV3()) {
            return Map.of(
                    "search",
                    "accurate",
                    "namespaceId",
                    namespace.id(),
                    "dataId",
                    "",
                    "groupName",
                    "");
        }
        return Map.of(
                "search",
                "accurate",
                "tenant",
                tenant(namespace),
                "dataId",
                "",
                "group",
                "",
                "withContent",
                Boolean.toString(!hasSummaries()));
    }

    /** Returns the spelling of a namespace in the v1 API. */
    static String tenant(Namespace namespace) {
        return namespace.isPublic() ? "" : namespace.id();
    }
}
