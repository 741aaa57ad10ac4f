package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.store.Decryption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The versions of configurations that would be lost if the node reloaded the tables. They are in
 * the node's memory, but nowhere in the database, not even in the history table.
 *
 * <p>This happens after a manual SQL edit or a restored dump. A normal change, by Pharos or Nacos,
 * saves the old version in the history table.
 *
 * @param views the affected configurations, each with only its lost versions
 * @param removed the number of configurations that are completely missing from the tables
 */
record ReplacedVersions(List<ConfigView> views, int removed) {
    /**
     * Identifies the main version or a gray release of a configuration. {@code grayName} is empty
     * for the main version.
     */
    private record Version(ConfigKey key, String grayName, String md5) {
        Version withMd5(String other) {
            return new Version(key, grayName, other);
        }
    }

    /**
     * Finds the versions of configurations that the node serves but the tables have lost. A version
     * that was only encrypted or decrypted does not count as lost.
     */
    static ReplacedVersions between(
            ConfigState.Snapshot served, ConfigState.Snapshot tables, Decryption decryption) {
        return between(served, tables, decryption, _ -> true);
    }

    /**
     * Works like {@link #between}, but ignores the history rows that other nodes have written about
     * the same loss.
     */
    static ReplacedVersions ofLoss(
            ConfigState.Snapshot served, ConfigState.Snapshot tables, Decryption decryption) {
        return between(
                served,
                tables,
                decryption,
                row -> !row.changed().author().user().equals(BuiltInUsers.DATABASE));
    }

    private static ReplacedVersions between(
            ConfigState.Snapshot served,
            ConfigState.Snapshot tables,
            Decryption decryption,
            Predicate<HistoryRow> counts) {
        Set<Version> kept = keptInHistory(served, tables, counts);
        Set<ConfigKey> present = new HashSet<>();
        for (ConfigView view : tables.views()) {
            if (view.formal().isPresent()) {
                present.add(view.key());
                kept.add(version(view.formal().get()));
            }
            view.grays().forEach(gray -> kept.add(version(view.key(), gray)));
        }
        BiPredicate<Version, ConfigContent> isLost =
                (version, content) ->
                        !kept.contains(version)
                                && decryption.storedMd5s(version.key(), content).stream()
                                        .noneMatch(md5 -> kept.contains(version.withMd5(md5)));
        List<ConfigView> views = new ArrayList<>();
        int removed = 0;
        for (ConfigView view : served.views()) {
            Optional<Configuration> formal =
                    view.formal().filter(one -> isLost.test(version(one), one.content()));
            List<GrayRelease> grays =
                    view.grays().stream()
                            .filter(one -> isLost.test(version(view.key(), one), one.content()))
                            .toList();
            if (formal.isPresent() || !grays.isEmpty()) {
                views.add(new ConfigView(view.key(), formal, grays, view.revision()));
            }
            if (formal.isPresent() && !present.contains(view.key())) {
                removed++;
            }
        }
        return new ReplacedVersions(views, removed);
    }

    /**
     * Returns the old versions that normal changes have saved in the history table. These versions
     * are not lost.
     *
     * <p>Only history rows that the node does not know yet are used. A known row may have the same
     * content by chance, but it belongs to an earlier change.
     */
    private static Set<Version> keptInHistory(
            ConfigState.Snapshot served,
            ConfigState.Snapshot tables,
            Predicate<HistoryRow> counts) {
        Map<ConfigKey, Long> newestKnown = new HashMap<>();
        served.history().forEach(row -> newestKnown.merge(row.key(), row.number(), Math::max));
        Set<Version> kept = new HashSet<>();
        for (HistoryRow row : tables.history()) {
            if (counts.test(row)
                    && row.operation() != HistoryRow.Operation.INSERT
                    && row.number() > newestKnown.getOrDefault(row.key(), 0L)) {
                kept.add(new Version(row.key(), row.grayName(), row.md5()));
            }
        }
        return kept;
    }

    private static Version version(Configuration formal) {
        return new Version(formal.key(), "", formal.content().md5());
    }

    private static Version version(ConfigKey key, GrayRelease gray) {
        return new Version(key, gray.rule().name(), gray.content().md5());
    }
}
