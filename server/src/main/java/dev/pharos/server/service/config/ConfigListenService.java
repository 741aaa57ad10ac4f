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
     * <p>A client that comes from another node may have a newer version than this node. So if the
     * client's md5 is not in the local history, this node first catches up. Otherwise the client
     * would go back to an older version. If the node cannot catch up, the stage fails, unless the
     * client has no content yet.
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
     * Ignores a failure to catch up, unless the client has a version that this node does not know.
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
     * Returns whether the client should fetch the configuration again. A content that cannot be
     * decrypted counts as unchanged, because the client would otherwise request it in an endless
     * loop.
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
     * Returns whether the client's version is in the history. Returns false while this node is not
     * sure whether the configuration exists.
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
     * notifications are newer than the client's version. The second call ensures that no change in
     * between is missed.
     */
    public void watch(Caller caller, ConfigKey key, PushChannel channel) {
        stateMachine.requireCaughtUp();
        if (isReadable(caller, key)) {
            dispatcher.watch(key, channel);
        }
    }

    /**
     * Records that a polling client has been notified of changes. The client then counts as being
     * between two polls.
     */
    public void told(Subscriber client, List<ListenedConfig> changed) {
        changed.forEach(one -> dispatcher.answeredPolls().told(one.key(), client, one.md5()));
    }

    /**
     * Records that a client is polling again. Returns the configurations for which it was counted
     * as being between two polls.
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
