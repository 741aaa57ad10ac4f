package dev.pharos.server.service.link.configs;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.link.configs.ConfigPlan.Action;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the configurations whose gray releases, type, description or tags differ between the sides
 * of a link. Nacos reveals these only for one configuration at a time. So the link checks a few
 * configurations after each poll, and all of them when an operator asks for its status.
 *
 * <p>Only one thread at a time may call {@link #checkSome}. The other methods are thread-safe.
 */
public final class DetailCheck {
    private static final int CONFIGS_PER_POLL = 20;
    private static final long BYTES_PER_POLL = 1 << 20;

    private final Set<ConfigKey> otherGrays = ConcurrentHashMap.newKeySet();
    private final Set<ConfigKey> unknownGrays = ConcurrentHashMap.newKeySet();

    /** The configurations that differ only in their details, with the md5 of their content. */
    private final Map<ConfigKey, String> otherDetails = new ConcurrentHashMap<>();

    private final Queue<ConfigKey> nextDiffering = new ArrayDeque<>();
    private final Queue<ConfigKey> nextOfAll = new ArrayDeque<>();

    private final AgreedDetails agreed;

    DetailCheck(AgreedDetails agreed) {
        this.agreed = agreed;
    }

    public void record(ConfigComparison compared) {
        ConfigKey key = compared.key();
        agreed.record(key, compared.here(), compared.there());
        include(otherGrays, key, !compared.hasSameGrays());
        include(unknownGrays, key, compared.hasUnknownGrays() || !compared.grayFailure().isEmpty());
        if (compared.hasSameContent()
                && !compared.hasSameDetails()
                && compared.here().isPresent()) {
            otherDetails.put(key, compared.here().get().content().md5());
        } else {
            otherDetails.remove(key);
        }
    }

    private static void include(Set<ConfigKey> keys, ConfigKey key, boolean isIncluded) {
        if (isIncluded) {
            keys.add(key);
        } else {
            keys.remove(key);
        }
    }

    Set<ConfigKey> withOtherGrays() {
        return Set.copyOf(otherGrays);
    }

    /** Returns the configurations that differed when they were checked last. */
    public Set<ConfigKey> differing() {
        Set<ConfigKey> all = new HashSet<>(otherGrays);
        all.addAll(unknownGrays);
        all.addAll(otherDetails.keySet());
        return all;
    }

    /**
     * Checks a few configurations that differ or have a gray release. Then checks the next few of
     * all configurations. Blocks.
     */
    void checkSome(LocalConfigs local, ConfigSide other, List<ConfigKey> all) {
        Set<ConfigKey> urgent = differing();
        urgent.addAll(local.withGrays());
        checkNext(local, other, nextDiffering, urgent);
        checkNext(local, other, nextOfAll, all);
    }

    private void checkNext(
            ConfigSide local,
            ConfigSide other,
            Queue<ConfigKey> next,
            Collection<ConfigKey> refill) {
        if (next.isEmpty()) {
            next.addAll(refill);
        }
        long bytes = 0;
        for (int i = 0; i < CONFIGS_PER_POLL && bytes < BYTES_PER_POLL && !next.isEmpty(); i++) {
            try {
                ConfigComparison compared = ConfigComparison.of(local, other, next.remove());
                record(compared);
                bytes += compared.there().map(one -> one.content().bytes()).orElse(0L);
            } catch (IOException _) {
                return; // the checklist names what cannot be read
            }
        }
    }

    /** Returns the writes that would give the target the details of the source. */
    List<Step> steps(Link link) {
        boolean imports = link.configs().direction().imports();
        List<Step> all = new ArrayList<>();
        otherDetails.forEach(
                (key, md5) -> all.add(new Step(key, imports, Action.DESCRIBE, md5, md5)));
        return all;
    }

    public List<LinkProblem> problems() {
        List<LinkProblem> all = new ArrayList<>();
        otherGrays.forEach(key -> all.add(Kind.GRAY_DIFFERS.at(key)));
        unknownGrays.forEach(key -> all.add(Kind.GRAY_UNKNOWN.at(key)));
        otherDetails.keySet().forEach(key -> all.add(Kind.DETAILS_DIFFER.at(key)));
        return all;
    }
}
