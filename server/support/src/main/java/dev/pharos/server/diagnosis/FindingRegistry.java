package dev.pharos.server.diagnosis;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the problems that the node currently reports to the operator. Logs each problem when it
 * appears and when it is resolved.
 */
public final class FindingRegistry implements Findings {
    private static final Logger LOG = LoggerFactory.getLogger(FindingRegistry.class);
    private static final int KEPT_MAX = 256;

    private final Map<Key, Finding> kept =
            new ConcurrentSkipListMap<>(Comparator.comparing(Key::name).thenComparing(Key::place));

    private record Key(String name, String place) {}

    @Override
    public synchronized void report(Finding finding) {
        Key key = new Key(finding.name(), finding.place());
        Finding before = kept.get(key);
        if (before != null || kept.size() < KEPT_MAX) {
            Optional<Instant> since = before == null ? finding.since() : before.since();
            kept.put(key, finding.withSince(since.orElseGet(Instant::now)));
        }
        if (before == null || before.kind() != finding.kind()) {
            LOG.warn(
                    "{}",
                    Phrase.inContext(
                                    "warning",
                                    "finding={code} place=\"{place}\" cause=\"{cause}\""
                                            + " remedy=\"{remedy}\"")
                            .with("code", finding.name())
                            .with("place", finding.placeText())
                            .with("cause", finding.causeText())
                            .with("remedy", finding.remedyText()));
        }
    }

    @Override
    public synchronized void withdraw(FindingKind kind, String place) {
        if (kept.remove(new Key(kind.code(), place)) != null) {
            LOG.info("finding={} place=\"{}\" is resolved", kind.code(), place);
        }
    }

    @Override
    public List<Finding> now() {
        return List.copyOf(kept.values());
    }
}
