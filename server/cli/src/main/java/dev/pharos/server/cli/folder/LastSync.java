package dev.pharos.server.cli.folder;

import static dev.pharos.core.config.ConfigContent.NO_MD5;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.sync.SyncedConfig;
import dev.pharos.server.api.review.SyncEndpoints.SyncRecords;
import dev.pharos.server.api.review.SyncEndpoints.Synced;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.service.encryption.KeyFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The versions that the last sync has left in a namespace. A configuration has <i>drifted</i> if
 * its version on the node comes neither from the last sync nor from a later pull into the folder.
 */
public record LastSync(Namespace namespace, SortedMap<ConfigKey, SyncedConfig> records) {
    private static final String PATH = "/config/sync";

    /** Replaces the md5 of a secret, because an md5 lets a reader test guesses of the content. */
    private static final String SECRET = "secret";

    /** This many records fit into one request. */
    private static final int BATCH = 5_000;

    public static LastSync read(OpsClient ops, Namespace namespace) throws IOException {
        SortedMap<ConfigKey, SyncedConfig> records = new TreeMap<>();
        for (Synced one :
                ops.readIfKnown(PATH, query(namespace))
                        .map(data -> data.list("configs", Synced.class))
                        .orElse(List.of())) {
            ConfigKey key = one.name().in(namespace);
            // After a published change request, the node reports the real md5 of a secret.
            String md5 = key.isCipher() && !one.md5().equals(NO_MD5) ? SECRET : one.md5();
            records.put(key, new SyncedConfig(key, md5, one.request(), one.version()));
        }
        return new LastSync(namespace, records);
    }

    /** Returns the md5 that a record or the index of a folder may have for a content. */
    static String md5(ConfigKey key, Optional<ConfigContent> content) {
        return content.map(one -> KeyFile.isSecretInClear(key, one) ? SECRET : one.md5())
                .orElse(NO_MD5);
    }

    SyncedConfig of(ConfigKey key) {
        return records.getOrDefault(key, SyncedConfig.none(key));
    }

    /** Returns whether a configuration has drifted. An existing secret always counts as drifted. */
    boolean hasDrifted(ConfigKey key, Optional<ConfigContent> stored, FolderIndex index) {
        String found = stored.map(ConfigContent::md5).orElse(NO_MD5);
        // A pull counts only until the next sync. Otherwise a rollback to the pulled version would
        // go unnoticed.
        Optional<String> pulled =
                index.pulled(key)
                        .filter(one -> one.syncVersion() == of(key).version())
                        .map(FolderIndex.Pulled::md5);
        return !found.equals(pulled.orElse(of(key).md5()));
    }

    /**
     * Returns the newest unfinished change request that a sync has made for these configurations.
     */
    public Optional<Long> request(Predicate<ConfigKey> isSelected) {
        return records.values().stream()
                .filter(one -> one.request() != 0 && isSelected.test(one.key()))
                .map(SyncedConfig::request)
                .max(Long::compare);
    }

    /** Sends all records, because only the node knows which of them it has stored. */
    public void record(OpsClient ops, List<SyncedConfig> now) throws IOException {
        List<Synced> all = now.stream().map(Synced::of).toList();
        for (int from = 0; from < all.size(); from += BATCH) {
            var part = new SyncRecords(all.subList(from, Math.min(from + BATCH, all.size())));
            ops.post(PATH, query(namespace), part, "config sync DIR");
        }
    }

    private static Map<String, String> query(Namespace namespace) {
        return Map.of("namespaceId", namespace.id());
    }
}
