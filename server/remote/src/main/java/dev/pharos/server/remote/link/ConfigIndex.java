package dev.pharos.server.remote.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.remote.link.RemoteConfigs.Stored;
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
 * Keeps track of the md5 of each configuration of one tenant on the other side. A tenant is the
 * spelling of a namespace in the tables of Nacos. Thread-safe. Its methods block.
 *
 * <p>Pharos and Nacos 3 list the md5 values cheaply. The other products list configurations only
 * with their contents. For them, this class reads the list only when its length has changed, and
 * otherwise asks which md5 values are outdated. It never waits for a change, because the link would
 * then count as a listener on the other side.
 */
final class ConfigIndex {
    private static final int PAGE_SIZE = 200;
    private static final int PAGE_DIVISOR = 10;
    private static final int SUMMARY_PAGE_SIZE = 2_000;
    private static final int COMPARED_MAX = 3_000;

    /**
     * The list is also read at this interval, because Nacos compares md5 values with a cache that
     * can lag behind its database.
     */
    private static final long RELIST_MILLIS = 300_000;

    interface Fetcher {
        Optional<Stored> fetch(ConfigKey key) throws IOException;
    }

    private record Md5s(String stored, String content) {}

    /** An item of the server's list. Some products leave out the md5 or the content. */
    private record Listed(ConfigKey key, Optional<String> md5, Optional<String> contentMd5) {}

    private final RemotePages pages;
    private final Namespace namespace;
    private final String tenant;
    private final Fetcher fetcher;
    private final Map<ConfigKey, Md5s> known = new ConcurrentHashMap<>();
    private final Map<ConfigKey, Phrase> unreadable = new ConcurrentHashMap<>();
    private int pageSize;
    private long listedCount = -1;
    private long listedMillis;

    ConfigIndex(RemotePages pages, Namespace namespace, String tenant, Fetcher fetcher) {
        this.pages = pages;
        this.namespace = namespace;
        this.tenant = tenant;
        this.fetcher = fetcher;
        this.pageSize = hasSummaries() ? SUMMARY_PAGE_SIZE : PAGE_SIZE;
    }

    String tenant() {
        return tenant;
    }

    /** Returns the md5 of each content. */
    synchronized Map<ConfigKey, String> md5s() throws IOException {
        if (hasSummaries() || !isUpdatedByComparison()) {
            list();
        }
        List.copyOf(unreadable.keySet()).forEach(this::fetch);
        Map<ConfigKey, String> all = new HashMap<>();
        known.forEach((key, md5s) -> all.put(key, md5s.content()));
        return all;
    }

    /** Returns the configurations that the server lists but does not return, with the reasons. */
    Map<ConfigKey, Phrase> unreadable() {
        return Map.copyOf(unreadable);
    }

    /** Returns the configurations that another tenant has too, but with another content. */
    List<ConfigKey> differingFrom(ConfigIndex other) {
        return known.keySet().stream()
                .filter(
                        key ->
                                other.storedMd5(key).isPresent()
                                        && !other.storedMd5(key).equals(storedMd5(key)))
                .toList();
    }

    /** Reads one configuration. A failure must not hide the other configurations. */
    private void fetch(ConfigKey key) {
        try {
            update(key, fetcher.fetch(key));
        } catch (IOException e) {
            unreadable.put(key, Phrase.messageOf(e));
        }
    }

    Optional<String> storedMd5(ConfigKey key) {
        return Optional.ofNullable(known.get(key)).map(Md5s::stored);
    }

    void update(ConfigKey key, Optional<Stored> now) {
        unreadable.remove(key);
        now.ifPresentOrElse(
                one -> known.put(key, new Md5s(one.md5(), one.version().content().md5())),
                () -> known.remove(key));
    }

    private boolean hasSummaries() {
        return pages.product().isV3() || pages.product().kind() == Product.Kind.PHAROS;
    }

    /** Reads all pages. If the contents of a page do not fit into memory, uses smaller pages. */
    private List<Listed> readPages() throws IOException {
        while (true) {
            try {
                return pages.all(path(), search(), pageSize, "pageItems", this::listed);
            } catch (LinkTransport.TooLargeException e) {
                if (pageSize == 1) {
                    throw e;
                }
                pageSize = Math.max(1, pageSize / PAGE_DIVISOR);
            }
        }
    }

    private Listed listed(JsonObject json) {
        return new Listed(
                new ConfigKey(
                        namespace,
                        json.text("group", json.text("groupName", "")),
                        json.text("dataId", "")),
                json.text("md5").filter(text -> !text.isEmpty()),
                json.text("content")
                        .filter(text -> !text.isEmpty())
                        .map(text -> ConfigContent.of(text, "", "").md5()));
    }

    private void list() throws IOException {
        // A configuration that the link writes in the meantime must not count as missing.
        Set<ConfigKey> missing = new HashSet<>(known.keySet());
        List<Listed> all = readPages();
        for (Listed one : all) {
            missing.remove(one.key());
            Optional<String> stored = one.md5().or(one::contentMd5);
            if (stored.isPresent() && stored.equals(storedMd5(one.key()))) {
                continue;
            }
            if (stored.isPresent() && !one.key().isCipher()) {
                known.put(one.key(), new Md5s(stored.get(), one.contentMd5().orElse(stored.get())));
            } else {
                fetch(one.key());
            }
        }
        known.keySet().removeAll(missing);
        listedCount = all.size();
        listedMillis = pages.http().millis();
    }

    /**
     * Reads the configurations that the server reports as changed. Returns false if the whole list
     * must be read instead.
     */
    private boolean isUpdatedByComparison() throws IOException {
        if (listedCount < 0
                || pages.http().millis() - listedMillis > RELIST_MILLIS
                || pages.count(path(), search()) != listedCount) {
            return false;
        }
        for (var part :
                List.copyOf(known.entrySet()).stream()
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
                    fetch(new ConfigKey(namespace, names[1], names[0]));
                }
            }
        }
        return known.size() + unreadable.size() >= listedCount;
    }

    private RemoteHttp.Response compare(List<Map.Entry<ConfigKey, Md5s>> part) throws IOException {
        StringBuilder text = new StringBuilder();
        for (var one : part) {
            ConfigKey key = one.getKey();
            text.append(String.join("\2", key.dataId(), key.group(), one.getValue().stored()));
            text.append(tenant.isEmpty() ? "" : "\2" + tenant).append('\1');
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
        Map<String, String> form = Map.of("Listening-Configs", text.toString());
        return pages.http().post("/v1/cs/configs/listener", form, headers);
    }

    private String path() {
        return pages.product().path("/cs/configs", "/cs/config/list");
    }

    private Map<String, String> search() {
        Map<String, String> search = new HashMap<>(Map.of("search", "accurate", "dataId", ""));
        String withContent = Boolean.toString(!hasSummaries());
        search.putAll(
                pages.product().isV3()
                        ? Map.of("namespaceId", namespace.id(), "groupName", "")
                        : Map.of("tenant", tenant, "group", "", "withContent", withContent));
        return search;
    }
}
