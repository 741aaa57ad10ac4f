package dev.pharos.server.service.versioned;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The list of versions of an MCP server or an agent.
 *
 * @param latest the number of the version that clients get by default
 * @param all all versions, oldest first
 */
public record Versions<V extends Versions.Entry>(String latest, List<V> all) {
    /** One entry in the list of versions. */
    public interface Entry {
        String number();
    }

    public Versions {
        all = List.copyOf(all);
    }

    /** Creates a list with one version, which is marked as the latest. */
    public static <V extends Entry> Versions<V> of(V first) {
        return new Versions<>(first.number(), List.of(first));
    }

    public Optional<V> find(String number) {
        return all.stream().filter(one -> one.number().equals(number)).findFirst();
    }

    public List<String> numbers() {
        return all.stream().map(Entry::number).toList();
    }

    /** Returns the latest version and all versions, under their names in the audit trail. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>(Map.of("latest", latest));
        numbers().forEach(number -> settings.put("version:" + number, "online"));
        return settings;
    }

    /**
     * Returns a copy of this list with a version added. An existing version with the same number is
     * replaced.
     */
    public Versions<V> with(V version, boolean isLatest) {
        List<V> now = new ArrayList<>(all);
        now.replaceAll(one -> one.number().equals(version.number()) ? version : one);
        if (find(version.number()).isEmpty()) {
            now.add(version);
        }
        return new Versions<>(isLatest ? version.number() : latest, now);
    }

    /**
     * Returns a copy of this list without these versions, or empty if no version is left. If the
     * latest version is removed, the newest remaining version becomes the latest.
     */
    public Optional<Versions<V>> without(List<String> numbers) {
        List<V> others = all.stream().filter(one -> !numbers.contains(one.number())).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Versions<>(
                                numbers.contains(latest) ? others.getLast().number() : latest,
                                others));
    }
}
