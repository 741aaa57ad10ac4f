package dev.pharos.server.diagnosis;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** The time that an operator has to start the other nodes, before this node warns of them. */
    static final Duration START_GRACE = Duration.ofMinutes(2);

    /** The findings that a correct cluster has while its nodes start one after another. */
    private static final Set<String> USUAL_AT_START =
            Set.of(
                    FindingKind.ENTRY_REFUSED.code(),
                    FindingKind.ENTRY_SILENT.code(),
                    FindingKind.ENTRY_UNRESOLVED.code(),
                    FindingKind.NOT_FOUNDED.code(),
                    FindingKind.NO_MAJORITY.code(),
                    FindingKind.NODE_IN_TROUBLE.code(),
                    "no-leader");

    private final Map<Key, Finding> kept =
            new ConcurrentSkipListMap<>(Comparator.comparing(Key::name).thenComparing(Key::place));

    private volatile boolean isStarting;

    private record Key(String name, String place) {}

    /**
     * Creates the registry for a node that is starting. It is normal that such a node waits for
     * other nodes, so in the first two minutes these findings are logged at INFO instead of WARN.
     * {@code doctor} and the console show them as usual.
     */
    public static FindingRegistry ofStartingNode(NodeRuntime runtime) {
        FindingRegistry registry = new FindingRegistry();
        registry.isStarting = true;
        runtime.afterAbout(START_GRACE, runtime.tasks(), registry::endStart);
        return registry;
    }

    private synchronized void endStart() {
        isStarting = false;
        kept.values().stream()
                .filter(one -> USUAL_AT_START.contains(one.name()))
                .forEach(one -> LOG.warn("{}", line(one)));
    }

    @Override
    public synchronized void report(Finding finding) {
        Key key = new Key(finding.name(), finding.place());
        Finding before = kept.get(key);
        if (before != null || kept.size() < KEPT_MAX) {
            Optional<Instant> since = before == null ? finding.since() : before.since();
            kept.put(key, finding.withSince(since.orElseGet(Instant::now)));
        }
        if (before == null || before.kind() != finding.kind()) {
            if (isStarting && USUAL_AT_START.contains(finding.name())) {
                LOG.info("{}", line(finding));
            } else {
                LOG.warn("{}", line(finding));
            }
        }
    }

    private static Phrase line(Finding finding) {
        return Phrase.inContext(
                        "warning",
                        "finding={code} place=\"{place}\" cause=\"{cause}\""
                                + " remedy=\"{remedy}\"")
                .with("code", finding.name())
                .with("place", finding.placeText())
                .with("cause", finding.causeText())
                .with("remedy", finding.remedyText());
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
