package dev.pharos.server.service.layout;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.Layout.Reference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks all layouts about a configuration. The methods are described in {@link Layout}. */
public record Layouts(List<Layout> all) {
    public static final Layouts NONE = new Layouts(List.of());

    public boolean mayStore(ConfigKey key) {
        return of(key).isPresent();
    }

    public String copied(ConfigKey destination, String text, Optional<Version> replaced) {
        return of(destination)
                .map(layout -> layout.copied(destination, text, replaced))
                .orElse(text);
    }

    public boolean makesPublic(ConfigKey key, String text, Optional<Version> replaced) {
        return of(key).filter(layout -> layout.makesPublic(key, text, replaced)).isPresent();
    }

    public boolean areNamesakes(ConfigKey one, ConfigKey other) {
        return of(one).filter(layout -> layout.areNamesakes(one, other)).isPresent();
    }

    public boolean storesSettings(ConfigKey key) {
        return of(key).filter(layout -> layout.storesSettings(key)).isPresent();
    }

    public Optional<Map<String, String>> settings(ConfigKey key, String text) {
        return of(key).flatMap(layout -> parsed(() -> layout.settings(text)));
    }

    public Optional<List<Reference>> references(
            ConfigKey key, Version version, Function<ConfigKey, Optional<Version>> others) {
        // A content that this node cannot decrypt has its own finding.
        return of(key).filter(_ -> version.content().isReadable())
                .map(layout -> parsed(() -> layout.references(key, version, others)))
                .orElse(Optional.of(List.of()));
    }

    /** Returns the keys that a content refers to. */
    public List<ConfigKey> listedIn(ConfigKey key, Version version) {
        return references(key, version, _ -> Optional.empty()).orElse(List.of()).stream()
                .map(Reference::key)
                .toList();
    }

    private Optional<Layout> of(ConfigKey key) {
        return all.stream().filter(layout -> layout.mayStore(key)).findFirst();
    }

    /**
     * Counts every failure as a content that does not parse. Anybody may store any content, and an
     * exception in a periodic check would end the node.
     */
    private static <T> Optional<T> parsed(Supplier<Optional<T>> parse) {
        try {
            return parse.get();
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }
}
