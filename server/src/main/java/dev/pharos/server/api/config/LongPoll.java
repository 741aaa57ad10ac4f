package dev.pharos.server.api.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A waiting long poll. It is answered once, when any of its configurations changes. */
final class LongPoll implements PushChannel {
    private final Subscriber subscriber;
    private final Map<ConfigKey, ListenedConfig> lines = new TreeMap<>();
    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

    private final ConfigService configs;
    private final Set<ConfigKey> returned;

    /**
     * Creates a poll. A client polls again only after it has received the answer to its previous
     * poll. So if that answer reported a change, the constructor records that the client has
     * received the notification.
     */
    LongPoll(Subscriber subscriber, List<ListenedConfig> lines, ConfigService configs) {
        this.subscriber = subscriber;
        this.configs = configs;
        this.returned = configs.listeners().returned(subscriber, lines);
        lines.forEach(line -> this.lines.put(line.key(), line));
    }

    @Override
    public boolean offer(ChangeEvent event) {
        if (response.isDone()) {
            return false;
        }
        switch (event) {
            case ChangeEvent.ServiceChanged _ -> {}
            case ChangeEvent.ConfigChanged changed -> {
                ListenedConfig line = lines.get(changed.key());
                if (line != null) {
                    changed(List.of(line));
                    changed.acknowledgement().arrived();
                }
            }
        }
        return true;
    }

    @Override
    public Subscriber subscriber() {
        return subscriber;
    }

    @Override
    public String md5(ConfigKey key) {
        ListenedConfig line = lines.get(key);
        return line == null ? ConfigContent.NO_MD5 : line.md5();
    }

    @Override
    public boolean hasReturned(ConfigKey key) {
        return returned.contains(key);
    }

    Iterable<ConfigKey> keys() {
        return lines.keySet();
    }

    CompletionStage<HttpResponse> response() {
        return response;
    }

    /**
     * Handles the result of comparing the client's md5 values with the stored md5 values. The poll
     * is answered if a configuration has changed, or if the comparison ended with an error.
     */
    void handleComparison(@Nullable List<ListenedConfig> changed, @Nullable Throwable failure) {
        if (failure != null) {
            refused(failure);
        } else if (changed != null && !changed.isEmpty()) {
            changed(changed);
        }
    }

    boolean isAnswered() {
        return response.isDone();
    }

    void refused(Throwable failure) {
        response.completeExceptionally(failure);
    }

    /**
     * Answers the poll with the changed configurations. It first records that the client was
     * notified. The order matters, because the client may poll again as soon as it has the answer,
     * and the new poll looks up that record.
     */
    synchronized void changed(List<ListenedConfig> changed) {
        if (!response.isDone()) {
            configs.listeners().told(subscriber, changed);
            response.complete(LongPolls.response(changed));
        }
    }

    void unchanged() {
        response.complete(LongPolls.response(List.of()));
    }
}
