package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.ConfigSide.Gray;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One configuration in this cluster and on another server. A link and {@code pharos migrate} both
 * use this class to decide what is equal.
 *
 * @param graysHere the gray releases of this cluster that can be compared
 * @param hasUnknownGrays whether this cluster has gray releases by tag, and the other server does
 *     not reveal its own
 * @param grayFailure why the other server has not shown its gray releases, or an empty phrase. Both
 *     lists are then empty.
 * @param hasDetails whether the other server reveals more than the content
 */
public record ConfigComparison(
        ConfigKey key,
        Optional<Version> here,
        Optional<Version> there,
        List<Gray> graysHere,
        List<Gray> graysThere,
        boolean hasUnknownGrays,
        Phrase grayFailure,
        boolean hasDetails) {
    /** Reads the configuration on both sides. Blocks. */
    public static ConfigComparison of(ConfigSide here, ConfigSide there, ConfigKey key)
            throws IOException {
        Optional<Version> theirs = there.read(key);
        Optional<Version> ours = here.read(key);
        List<Gray> theirGrays;
        try {
            theirGrays = there.grays(key);
        } catch (RefusedException e) {
            // A cluster of Nacos 2.5.1 with embedded storage refuses every such request.
            return withoutGrays(key, ours, theirs, e.phrase(), there);
        }

        List<Gray> all = here.grays(key);
        List<Gray> comparable =
                there.revealsTagGrays() ? all : GrayItems.byAddress(all).stream().toList();
        return new ConfigComparison(
                key,
                ours,
                theirs,
                comparable,
                theirGrays,
                comparable.size() < all.size(),
                Phrase.EMPTY,
                there.revealsDetails());
    }

    /** Compares two versions that the caller has read, and no gray releases. */
    public static ConfigComparison withoutGrays(
            ConfigKey key,
            Optional<Version> ours,
            Optional<Version> theirs,
            Phrase reason,
            ConfigSide there) {
        return new ConfigComparison(
                key, ours, theirs, List.of(), List.of(), false, reason, there.revealsDetails());
    }

    /** Returns whether both sides lack the configuration, or have equivalent contents. */
    public boolean hasSameContent() {
        if (here.isEmpty() || there.isEmpty()) {
            return here.isEmpty() && there.isEmpty();
        }
        ConfigContent ours = here.get().content();
        ConfigContent theirs = there.get().content();
        return ours.md5().equals(theirs.md5())
                || DubboEntries.areEquivalent(key, ours.text(), theirs.text());
    }

    public boolean hasSameDetails() {
        return details(here).equals(details(there));
    }

    private Map<String, String> details(Optional<Version> version) {
        return version.filter(_ -> hasDetails && !DubboEntries.includes(key))
                .map(Version::details)
                .orElse(Map.of());
    }

    public boolean hasSameGrays() {
        return graysHere.size() == graysThere.size() && lackedGrays().isEmpty();
    }

    /** Returns the gray releases of the other server that this cluster does not have. */
    public List<Gray> lackedGrays() {
        return graysThere.stream()
                .filter(one -> graysHere.stream().noneMatch(one::isSame))
                .toList();
    }
}
