package dev.pharos.server.cluster.seed;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the node list at regular intervals. If the list cannot be read, the operator is warned and
 * the previous list stays in use. The file is never written.
 *
 * <p>A list that consists of a single DNS name stands for all addresses that the name resolves to.
 */
public final class SeedListWatcher {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final NodeRuntime runtime;
    private final SeedListReader reader;
    private volatile SeedList current;
    private volatile Optional<Finding> finding = Optional.empty();
    private final RepeatingTimer timer = new RepeatingTimer();

    /**
     * Reads the list for the first time. Blocks briefly.
     *
     * @throws IOException if the list is invalid. Its one-line message names the problem and its
     *     location.
     */
    public SeedListWatcher(NodeRuntime runtime, SeedListReader reader) throws IOException {
        this.runtime = runtime;
        this.reader = reader;
        this.current = reader.read();
    }

    /** Returns the list that was read last. Thread-safe. */
    public SeedList current() {
        return current;
    }

    /**
     * Returns a warning for the operator if the list cannot be read and the previous list is still
     * in use. Thread-safe.
     */
    public Optional<Finding> finding() {
        return finding;
    }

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
                            .map(
                                    problem ->
                                            FindingKind.LIST_UNUSABLE
                                                    .at(read.source())
                                                    .with("reason", problem));
        } catch (IOException e) {
            finding =
                    Optional.of(
                            FindingException.findingOf(
                                    e, FindingKind.LIST_UNUSABLE, before.source()));
            current = before.withProblem(Phrase.messageOf(e));
        }
        if (!current.equals(before)) {
            if (!current.seeds().equals(before.seeds())) {
                LOG.info(
                        "the node list has changed: list={} source=\"{}\"",
                        current.seeds(),
                        current.source());
            }
            changed.run();
        }
    }

    /**
     * Returns an error text if the DNS name resolves to no address. The cause may be a broken DNS
     * server. So an empty result is treated as an error, and not as a list that removes all nodes
     * from the cluster.
     */
    private static Optional<Phrase> unresolved(SeedList seedList) {
        Phrase problem = new Phrase("the name {name} resolves to no address now");
        return seedList.dnsName()
                .filter(dnsName -> dnsName.addresses() == 0)
                .map(dnsName -> problem.with("name", dnsName.name()));
    }
}
