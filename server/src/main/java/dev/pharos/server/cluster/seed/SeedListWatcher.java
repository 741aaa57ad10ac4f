package dev.pharos.server.cluster.seed;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the seed list at regular intervals. If it cannot be read, that is a finding, and the
 * previous list stays in use. The file itself is never written.
 *
 * <p>A list with a single DNS name stands for all addresses that the name resolves to.
 */
public final class SeedListWatcher {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final NodeRuntime runtime;
    private final SeedListReader reader;
    private volatile SeedList current;
    private volatile Optional<Finding> finding = Optional.empty();
    private final RepeatingTimer timer = new RepeatingTimer();

    /** Location of the seed list. */
    public sealed interface Location {
        /** A file, which is read again each time. */
        record InFile(Path file) implements Location {}

        /** A setting, which does not change; {@code key} is its name. */
        record InKey(String key, String text) implements Location {}
    }

    /**
     * Settings of the seed list.
     *
     * @param standardPort the port of entries that have none
     * @param size number of nodes behind a DNS name; 0 if it is not set
     * @param ownHost the host that this node announces
     */
    public record Settings(
            Location location, int standardPort, int size, Optional<String> ownHost) {
        /** Settings of a node whose own host is unknown. */
        public Settings(Location location, int standardPort, int size) {
            this(location, standardPort, size, Optional.empty());
        }
    }

    /** Resolves host names. May block. */
    public interface Resolver {
        /** Returns the addresses of a name; none if it is unknown. */
        List<String> addresses(String name);
    }

    private SeedListWatcher(NodeRuntime runtime, Settings settings, Resolver resolver)
            throws IOException {
        this.runtime = runtime;
        this.reader = new SeedListReader(settings, resolver);
        this.current = reader.read();
    }

    /**
     * Reads the list for the first time. Blocks for a moment.
     *
     * @throws IOException in one line, what is wrong with the list, and where
     */
    public static SeedListWatcher open(NodeRuntime runtime, Settings settings, Resolver resolver)
            throws IOException {
        return new SeedListWatcher(runtime, settings, resolver);
    }

    /** Returns the list that was read last. Thread: any. */
    public SeedList current() {
        return current;
    }

    /** Returns why the previous list stays in use, if it does. Thread: any. */
    public Optional<Finding> finding() {
        return finding;
    }

    /** Returns the reader of the list. */
    public SeedListReader reader() {
        return reader;
    }

    /** Starts to read the list again at intervals, and runs {@code changed} after each change. */
    public void start(Runnable changed) {
        timer.start(runtime, INTERVAL, runtime.tasks(), () -> readAgain(changed));
    }

    public void close() {
        timer.close();
    }

    private void readAgain(Runnable changed) {
        SeedList before = current;
        try {
            SeedList read = reader.read();
            current =
                    unresolved(before).isPresent()
                            ? read
                            : unresolved(read).map(before::withProblem).orElse(read);
            finding =
                    current.problem()
                            .map(problem -> FindingKind.LIST_UNUSABLE.at(read.source(), problem));
        } catch (IOException e) {
            finding =
                    Optional.of(
                            FindingException.findingOf(
                                    e, FindingKind.LIST_UNUSABLE, before.source()));
            current = before.withProblem(String.valueOf(e.getMessage()));
        }
        if (!current.equals(before)) {
            log(before, current);
            changed.run();
        }
    }

    /**
     * Returns why a DNS name resolves to no address, if so. No address is also the answer of a DNS
     * server that is out of order, for which no node may be removed from the cluster.
     */
    private static Optional<String> unresolved(SeedList seedList) {
        return seedList.dnsName()
                .filter(dnsName -> dnsName.addresses() == 0)
                .map(dnsName -> "the name " + dnsName.name() + " resolves to no address now");
    }

    private static void log(SeedList before, SeedList now) {
        if (!now.seeds().equals(before.seeds())) {
            LOG.info("list={} source=\"{}\"", now.seeds(), now.source());
        }
    }
}
