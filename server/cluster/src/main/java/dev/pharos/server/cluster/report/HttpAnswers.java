package dev.pharos.server.cluster.report;

import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Regularly asks the HTTP port of each listed node whose peer port does not answer, and keeps the
 * latest answers. Thread-safe.
 */
public final class HttpAnswers {
    private static final long PAUSE_MILLIS = 1_500;

    private final NodeRuntime runtime;
    private final HttpProbe probe;
    private final Runnable changed;
    private final Map<NodeAddress, Result> results = new ConcurrentHashMap<>();
    private final Set<NodeAddress> asking = ConcurrentHashMap.newKeySet();

    private record Result(Optional<HttpProbe.Answer> answer, long atMillis) {}

    /** Creates the instance. {@code changed} runs whenever an answer changes. */
    public HttpAnswers(NodeRuntime runtime, HttpProbe probe, Runnable changed) {
        this.runtime = runtime;
        this.probe = probe;
        this.changed = changed;
    }

    /** Returns the latest answer of the node at this address. */
    public Optional<HttpProbe.Answer> of(NodeAddress node) {
        return Optional.ofNullable(results.get(node)).flatMap(Result::answer);
    }

    /**
     * Starts the requests that are due, and forgets the answers of the nodes that are reachable.
     */
    public void refresh(List<SeedStatus> seeds) {
        List<NodeAddress> nodes = absent(seeds);
        results.keySet().retainAll(nodes);
        for (NodeAddress node : nodes) {
            Result last = results.get(node);
            boolean isDue = last == null || runtime.steadyMillis() - last.atMillis >= PAUSE_MILLIS;
            if (isDue && asking.add(node)) {
                var _ = ask(node).whenComplete((_, _) -> asking.remove(node));
            }
        }
    }

    /** Asks all absent nodes again, and blocks until the requests have ended. */
    public void refreshNow(List<SeedStatus> seeds) {
        absent(seeds).stream().map(this::ask).toList().forEach(CompletableFuture::join);
    }

    private static List<NodeAddress> absent(List<SeedStatus> seeds) {
        return seeds.stream()
                .filter(SeedStatus::isAbsent)
                .map(seed -> seed.seed().address())
                .toList();
    }

    private CompletableFuture<Void> ask(NodeAddress node) {
        return CompletableFuture.runAsync(() -> store(node, probe.ask(node)), runtime.tasks());
    }

    private void store(NodeAddress node, Optional<HttpProbe.Answer> answer) {
        boolean isNew = !of(node).equals(answer);
        results.put(node, new Result(answer, runtime.steadyMillis()));
        if (isNew) {
            changed.run();
        }
    }
}
