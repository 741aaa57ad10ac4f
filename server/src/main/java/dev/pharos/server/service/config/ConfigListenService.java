package dev.pharos.server.service.config;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Resource;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Notifies listening clients when their configurations change.
 *
 * <p>Errors are reported as a {@code FaultException}. Requests fail until this node has caught up.
 * The class is thread-safe and never blocks.
 */
public record ConfigListenService(
        ConfigWriter writer, ConfigStateMachine stateMachine, PushDispatcher dispatcher) {
    /**
     * Returns the configurations that have been changed or removed, compared with the versions that
     * this client has.
     *
     * <p>A client that was connected to another node may have a newer version than this node.
     * Reporting a change would make that client read this node's older version. So if the client's
     * md5 is not in this node's history, the node catches up before it answers. If the node cannot
     * catch up, the stage fails. A client that has no content yet still gets an answer, because it
     * has no newer version to lose.
     */
    public CompletionStage<List<ListenedConfig>> findChanged(
            Caller caller, List<ListenedConfig> requested, ConfigReader reader) {
        stateMachine.requireCaughtUp();
        List<ListenedConfig> held = readable(caller, requested);
        List<ListenedConfig> changed = findDiffering(held, reader);
        return changed.stream().allMatch(this::isFormerVersion)
                ? CompletableFuture.completedStage(changed)
                : writer.barrier()
                        .exceptionallyCompose(
                                failure ->
                                        ignoreBarrierFailure(failure, findDiffering(held, reader)))
                        .thenApply(_ -> findDiffering(held, reader));
    }

    /**
     * Filters out the configurations that the caller may not read. Throws a {@code Denied} fault if
     * the caller may read none of them.
     */
    private List<ListenedConfig> readable(Caller caller, List<ListenedConfig> requested) {
        List<ListenedConfig> readable =
                requested.stream().filter(one -> isReadable(caller, one.key())).toList();
        if (readable.isEmpty() && !requested.isEmpty()) {
            writer.access().requireRead(caller, requested.getFirst().key());
        }
        return readable;
    }

    /**
     * Decides what happens when this node cannot catch up. The request fails if the client has a
     * version that this node does not know. In all other cases, the request continues.
     */
    private CompletionStage<Void> ignoreBarrierFailure(
            Throwable failure, List<ListenedConfig> changed) {
        return changed.stream().allMatch(one -> one.md5().isEmpty() || isFormerVersion(one))
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(failure);
    }

    private List<ListenedConfig> findDiffering(List<ListenedConfig> held, ConfigReader reader) {
        return held.stream().filter(one -> differs(one, reader)).toList();
    }

    /**
     * Returns whether the client should fetch the configuration again. If this node cannot decrypt
     * the content, the result is false. The client could not get that content, and would request it
     * in an endless loop.
     */
    private boolean differs(ListenedConfig held, ConfigReader reader) {
        return stateMachine
                .find(held.key())
                .flatMap(view -> view.value().select(reader))
                .map(ConfigView.SelectedVersion::content)
                .map(content -> content.isReadable() && !content.md5().equals(held.md5()))
                .orElseGet(() -> !held.md5().equals(ConfigContent.NO_MD5));
    }

    /**
     * Returns whether the version that the client has is in the history of the configuration.
     * Returns false while this node is not sure whether the configuration exists.
     */
    private boolean isFormerVersion(ListenedConfig held) {
        return !stateMachine.mayBeMissing(held.key())
                && stateMachine.history(held.key()).stream()
                        .anyMatch(row -> row.md5().equals(held.md5()));
    }

    /**
     * Notifies {@code channel} of future changes. Does nothing if the caller may not read the
     * configuration.
     *
     * <p>Call {@link #findChanged} both before and after this method. The first call ensures that
     * this node is not behind the client, so that no notification leads to an older version. The
     * second call finds changes that were made just before watching began.
     */
    public void watch(Caller caller, ConfigKey key, PushChannel channel) {
        stateMachine.requireCaughtUp();
        if (isReadable(caller, key)) {
            dispatcher.watch(key, channel);
        }
    }

    /**
     * Records that a long poll has been answered with these changes. Until the client polls again,
     * it still counts as a listener of the changed configurations.
     */
    public void told(Subscriber client, List<ListenedConfig> changed) {
        changed.forEach(one -> dispatcher.answeredPolls().told(one.key(), client, one.md5()));
    }

    /**
     * Records that a client has started its next long poll. Returns those configurations in the new
     * poll that the response to the client's previous poll had reported as changed.
     */
    public Set<ConfigKey> returned(Subscriber client, List<ListenedConfig> lines) {
        return lines.stream()
                .map(ListenedConfig::key)
                .filter(key -> dispatcher.answeredPolls().returned(key, client))
                .collect(Collectors.toUnmodifiableSet());
    }

    public void unwatch(ConfigKey key, PushChannel channel) {
        dispatcher.unwatch(key, channel);
    }

    /** Removes a channel and stops watching all its configurations. */
    public void removeChannel(PushChannel channel) {
        dispatcher.removeChannel(channel);
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        return writer.access().permits(caller, Action.READ, Resource.of(key));
    }
}
