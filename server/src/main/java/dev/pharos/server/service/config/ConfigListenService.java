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
 * Tells listening clients which of their configurations have changed.
 *
 * <p>Fails: with {@code FaultException}, also until this node has caught up. Thread: any; never
 * blocks.
 */
public record ConfigListenService(
        ConfigWriter writer, ConfigStateMachine stateMachine, PushDispatcher dispatcher) {
    /**
     * Returns the configurations of which this reader would now get a different content, or none.
     *
     * <p>A client that comes from another node may have a newer version than this node. So if the
     * client's md5 is not in the history here, this node first catches up; otherwise the client
     * would go back to an older version. Fails: as the log's barrier, if it cannot catch up; not
     * for a client without content, which gets what is known here.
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

    /** Leaves out what the caller may not read. Fails: {@code Denied} if that is all. */
    private List<ListenedConfig> readable(Caller caller, List<ListenedConfig> requested) {
        List<ListenedConfig> readable =
                requested.stream().filter(one -> isReadable(caller, one.key())).toList();
        if (readable.isEmpty() && !requested.isEmpty()) {
            writer.access().requireRead(caller, requested.getFirst().key());
        }
        return readable;
    }

    /**
     * Handles the failure of the barrier: it only matters for a client whose version is unknown
     * here.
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
     * A client that was told of a content which cannot be decrypted would ask for it without a
     * pause.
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
     * Returns whether a content that is not the current one is in the history. Unknown as long as
     * the configuration itself may only be missing here.
     */
    private boolean isFormerVersion(ListenedConfig held) {
        return !stateMachine.mayBeMissing(held.key())
                && stateMachine.history(held.key()).stream()
                        .anyMatch(row -> row.md5().equals(held.md5()));
    }

    /**
     * Notifies {@code channel} of changes from now on. Call {@link #findChanged} before and after
     * this: before, so that a notification is newer than what the client has; after, so that no
     * change in between is missed. Has no effect for a configuration that the caller may not read.
     */
    public void watch(Caller caller, ConfigKey key, PushChannel channel) {
        stateMachine.requireCaughtUp();
        if (isReadable(caller, key)) {
            dispatcher.watch(key, channel);
        }
    }

    /**
     * Notes that a polling client is told of changes, so that it is missed until it polls again.
     */
    public void told(Subscriber client, List<ListenedConfig> changed) {
        changed.forEach(one -> dispatcher.answeredPolls().told(one.key(), client, one.md5()));
    }

    /** Notes that a client polls, and returns the configurations for which it has been missed. */
    public Set<ConfigKey> returned(Subscriber client, List<ListenedConfig> lines) {
        return lines.stream()
                .map(ListenedConfig::key)
                .filter(key -> dispatcher.answeredPolls().returned(key, client))
                .collect(Collectors.toUnmodifiableSet());
    }

    public void unwatch(ConfigKey key, PushChannel channel) {
        dispatcher.unwatch(key, channel);
    }

    /** Removes a listener with all that it watches. */
    public void removeChannel(PushChannel channel) {
        dispatcher.removeChannel(channel);
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        return writer.access().permits(caller, Action.READ, Resource.of(key));
    }
}
