package dev.pharos.server.service.recovery;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.NodeCaches;
import dev.pharos.server.spi.client.NodeCaches.Holders;
import dev.pharos.server.spi.client.NodeCaches.Wanted;
import dev.pharos.server.spi.cluster.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Finds cached contents at the clients of all nodes. Thread-safe. The methods block. */
public record ClusterCaches(
        NodeRuntime runtime,
        ClusterView view,
        NodeCaches here,
        Function<NodeId, NodeCaches> peers) {
    /** The number of configurations in one query, which keeps the answer of a node small. */
    private static final int KEYS_PER_QUERY = 500;

    /** Limits the questions that are open at once, and so the memory for their answers. */
    private static final int PARALLEL_QUESTIONS = 4;

    /**
     * Asks all nodes which contents their listeners have announced.
     *
     * @param patience the time after which the survey asks no more clients
     */
    Survey survey(List<ConfigKey> keys, Duration patience) {
        Survey survey = new Survey(runtime, patience);
        ClusterView.Cluster cluster = view.now();
        for (ClusterView.Node node : cluster.nodes()) {
            String address = node.address().toString();
            node.id()
                    .map(id -> id.equals(cluster.self()) ? here : peers.apply(id))
                    .ifPresentOrElse(
                            caches -> survey.add(address, caches, keys),
                            () -> survey.silent.add(address));
        }
        return survey;
    }

    /** The listeners of one node that have the same content. */
    private record Source(String address, NodeCaches caches, Holders holders) {}

    /** The listeners of some configurations at one moment, and the way to their contents. */
    static final class Survey {
        private final NodeRuntime runtime;
        private final long endNanos;
        private final Map<ConfigKey, List<Source>> sources = new HashMap<>();
        private final Set<String> silent = new ConcurrentSkipListSet<>();

        private Survey(NodeRuntime runtime, Duration patience) {
            this.runtime = runtime;
            this.endNanos = runtime.nanos() + patience.toNanos();
        }

        private void add(String address, NodeCaches caches, List<ConfigKey> keys) {
            for (int from = 0;
                    from < keys.size() && !silent.contains(address);
                    from += KEYS_PER_QUERY) {
                List<ConfigKey> some =
                        keys.subList(from, Math.min(keys.size(), from + KEYS_PER_QUERY));
                for (Holders one : answer(address, caches.holders(some), List.of())) {
                    sources.computeIfAbsent(one.key(), _ -> new ArrayList<>())
                            .add(new Source(address, caches, one));
                }
            }
        }

        /** Returns the listeners of a configuration, with one entry for each node and md5. */
        List<Holders> holders(ConfigKey key) {
            return sources.getOrDefault(key, List.of()).stream().map(Source::holders).toList();
        }

        /** Returns the addresses of the nodes that have not answered a query. */
        List<String> silentNodes() {
            return List.copyOf(silent);
        }

        boolean isOutOfTime() {
            return runtime.nanos() - endNanos > 0;
        }

        /** Asks one node after the other, until a client has returned the content. */
        Optional<String> content(Wanted wanted) {
            for (Source source : sources.getOrDefault(wanted.key(), List.of())) {
                boolean mayHave =
                        source.holders().isReturnable()
                                && source.holders().md5().equals(wanted.md5());
                if (mayHave && !silent.contains(source.address()) && !isOutOfTime()) {
                    Optional<String> content =
                            answer(
                                    source.address(),
                                    source.caches().content(wanted),
                                    Optional.empty());
                    if (content.isPresent()) {
                        return content;
                    }
                }
            }
            return Optional.empty();
        }

        /** Returns whether a client has this content, and has an SDK that can return it. */
        boolean mayAnswer(Wanted wanted) {
            return holders(wanted.key()).stream()
                    .anyMatch(one -> one.md5().equals(wanted.md5()) && one.isReturnable());
        }

        /** Says why {@link #content} has returned nothing. */
        Phrase whyMissing(Wanted wanted) {
            List<Holders> holders =
                    holders(wanted.key()).stream()
                            .filter(one -> one.md5().equals(wanted.md5()))
                            .toList();
            if (holders.isEmpty()) {
                return new Phrase(
                        "no client listens with this content now. The client has"
                                + " stopped, only reads the configuration, or exceeds the limit of"
                                + " 10,000 listeners on one connection");
            }
            if (!mayAnswer(wanted)) {
                return new Phrase("only the Java SDK 2.0 or later can return its contents");
            }
            return isOutOfTime()
                    ? new Phrase(
                            "the command timed out before it could ask for this"
                                    + " content; narrow it with --namespace or data IDs, and try"
                                    + " again")
                    : new Phrase(
                            "no client has returned the content that it has announced; try again");
        }

        /** Runs a blocking function for a few items at once, and returns the results in order. */
        <T, R> Stream<R> inParallel(List<T> items, Function<T, R> ask) {
            return items.stream().gather(Gatherers.mapConcurrent(PARALLEL_QUESTIONS, ask));
        }

        private <T> T answer(String address, CompletionStage<T> query, T fallback) {
            return StageFailures.await(
                    query.exceptionally(
                            _ -> {
                                silent.add(address);
                                return fallback;
                            }));
        }
    }
}
