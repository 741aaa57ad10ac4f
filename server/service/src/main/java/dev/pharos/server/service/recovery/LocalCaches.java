package dev.pharos.server.service.recovery;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.NodeCaches;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the clients of this node for the contents that they have cached. */
public record LocalCaches(NodeRuntime runtime, PushDispatcher dispatcher) implements NodeCaches {
    /** No further client is asked for a content after this time. */
    private static final Duration PATIENCE = Duration.ofMillis(5_500);

    @Override
    public CompletionStage<List<Holders>> holders(List<ConfigKey> keys) {
        return CompletableFuture.supplyAsync(
                () -> keys.stream().flatMap(this::holdersOf).toList(), runtime.tasks());
    }

    private Stream<Holders> holdersOf(ConfigKey key) {
        return byMd5(key).entrySet().stream()
                .filter(one -> !one.getKey().equals(ConfigContent.NO_MD5))
                .map(one -> holders(key, one.getKey(), one.getValue()));
    }

    private static Holders holders(ConfigKey key, String md5, List<PushChannel> clients) {
        List<Subscriber> named =
                clients.stream()
                        .map(PushChannel::subscriber)
                        .sorted(Comparator.comparing(Subscriber::ip))
                        .limit(Holders.NAMED_MAX)
                        .map(Subscriber::brief)
                        .toList();
        boolean isReturnable = clients.stream().anyMatch(one -> one.cache().isPresent());
        return new Holders(key, md5, clients.size(), isReturnable, named);
    }

    @Override
    public CompletionStage<Optional<String>> content(Wanted wanted) {
        return CompletableFuture.supplyAsync(() -> ask(wanted), runtime.tasks());
    }

    /** Asks in random order, so that a few silent clients cannot hide the other clients forever. */
    private Optional<String> ask(Wanted wanted) {
        long endNanos = runtime.nanos() + PATIENCE.toNanos();
        List<PushChannel> clients =
                new ArrayList<>(byMd5(wanted.key()).getOrDefault(wanted.md5(), List.of()));
        Collections.shuffle(clients, runtime.random());
        for (PushChannel client : clients) {
            Optional<String> content =
                    client.cache()
                            .flatMap(cache -> StageFailures.await(cache.content(wanted.key())))
                            .filter(
                                    text ->
                                            ConfigContent.of(text, "", "")
                                                    .md5()
                                                    .equals(wanted.md5()));
            if (content.isPresent() || runtime.nanos() - endNanos > 0) {
                return content;
            }
        }
        return Optional.empty();
    }

    private Map<String, List<PushChannel>> byMd5(ConfigKey key) {
        return StageFailures.await(dispatcher.watchers(key)).stream()
                .collect(Collectors.groupingBy(one -> one.md5(key)));
    }
}
