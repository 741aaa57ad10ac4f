package dev.pharos.server.service.config;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Notifies listening clients when their configurations change.
 *
 * <p>Errors are reported as a {@code FaultException}. Requests fail until this node has caught up.
 * The class is thread-safe and never blocks.
 */
public record ConfigListenService(
        ConfigLog log, ConfigStateMachine stateMachine, PushDispatcher dispatcher, Holds holds) {
    /**
     * Returns the configurations whose content differs from the client's version, including removed
     * configurations.
     *
     * <p>The client may have got a newer version from another node, and must not be sent back to an
     * older version. So if the client has a version that this node does not know, this node first
     * catches up with the cluster. If that is not possible, the stage fails. If the version is
     * still unknown afterwards, the configuration may be {@linkplain Holds held}.
     */
    public CompletionStage<List<ListenedConfig>> findChanged(
            Caller caller, List<ListenedConfig> requested, ConfigReader reader) {
        stateMachine.requireCaughtUp();
        List<ListenedConfig> listened = readable(caller, requested);
        Supplier<Application> application = () -> Application.of(caller, reader);
        // A listener joins an existing hold, because its content may be another version.
        listened.stream()
                .filter(one -> holds.isHeld(one.key(), one.md5()))
                .forEach(one -> holds.offer(one.key(), one.md5(), application.get()));
        UnaryOperator<List<ListenedConfig>> differing =
                all -> all.stream().filter(one -> differs(one, reader, application)).toList();
        List<ListenedConfig> changed = differing.apply(listened);
        if (changed.stream().allMatch(this::isFormerVersion)) {
            return CompletableFuture.completedStage(changed);
        }
        return log.barrier(Deadline.CLIENT)
                .exceptionallyCompose(
                        failure -> ignoreBarrierFailure(failure, differing.apply(listened)))
                .thenApply(
                        _ -> {
                            List<ListenedConfig> unknown = differing.apply(listened);
                            unknown.forEach(
                                    one -> holds.offer(one.key(), one.md5(), application.get()));
                            return differing.apply(unknown);
                        });
    }

    /**
     * Filters out the configurations that the caller may not read. Throws a {@code Denied} fault if
     * the caller may read none of them.
     */
    private List<ListenedConfig> readable(Caller caller, List<ListenedConfig> requested) {
        if (log.access().isUnrestricted(caller)) {
            return requested;
        }
        List<ListenedConfig> readable =
                requested.stream().filter(one -> isReadable(caller, one.key())).toList();
        if (readable.isEmpty() && !requested.isEmpty()) {
            log.access().requireRead(caller, requested.getFirst().key());
        }
        return readable;
    }

    /**
     * Handles a failure to catch up with the cluster. The failure is ignored, unless the client has
     * a version that this node does not know.
     */
    private CompletionStage<Void> ignoreBarrierFailure(
            Throwable failure, List<ListenedConfig> changed) {
        return changed.stream().allMatch(one -> one.md5().isEmpty() || isFormerVersion(one))
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(failure);
    }

    /**
     * Returns whether the client should fetch the configuration again. Returns false if the fetch
     * would fail, because the client would retry it forever. A fetch fails if this node cannot
     * decrypt the content, or if a hold protects the application.
     */
    private boolean differs(
            ListenedConfig listened, ConfigReader reader, Supplier<Application> application) {
        ConfigView view = stateMachine.view(listened.key()).orElse(null);
        ConfigView.SelectedVersion selected =
                view == null ? null : view.select(reader).orElse(null);
        boolean isDifferent =
                selected == null
                        ? !listened.md5().equals(ConfigContent.NO_MD5)
                        : selected.content().isReadable()
                                && !selected.content().md5().equals(listened.md5());
        return isDifferent
                && (holds.isBypassedBy(Optional.ofNullable(selected))
                        || (!holds.isHeld(listened.key(), listened.md5())
                                && !holds.protects(listened.key(), application)));
    }

    /**
     * Returns whether the version that the client has is in the history of the configuration.
     * Returns false while this node is not sure whether the configuration exists.
     */
    private boolean isFormerVersion(ListenedConfig listened) {
        return !stateMachine.mayBeMissing(listened.key())
                && stateMachine.history(listened.key()).stream()
                        .anyMatch(row -> row.md5().equals(listened.md5()));
    }

    /**
     * Notifies {@code channel} of future changes. Does nothing if the caller may not read the
     * configuration.
     *
     * <p>Call {@link #findChanged} before this method, so that this node catches up if the client
     * has a newer version. Call it again afterwards, to find changes that were made between the two
     * calls.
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
     * Records that a client has started its next long poll. Returns the polled configurations that
     * were reported as changed in the client's previous poll.
     */
    public Set<ConfigKey> returned(Subscriber client, List<ListenedConfig> lines) {
        return lines.stream()
                .map(ListenedConfig::key)
                .filter(key -> dispatcher.answeredPolls().returned(key, client))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Records a new connection of a client that may wait for {@code delay} before it listens. */
    public void expectListener(Subscriber client, Namespace namespace, Duration delay) {
        dispatcher.pendingListeners().connected(client, namespace, delay);
    }

    public void noteRead(String connection) {
        dispatcher.pendingListeners().read(connection);
    }

    public void noteListen(String connection) {
        dispatcher.pendingListeners().listened(connection);
    }

    public void noteDisconnect(String connection) {
        dispatcher.pendingListeners().disconnected(connection);
    }

    public void unwatch(ConfigKey key, PushChannel channel) {
        dispatcher.unwatch(key, channel);
    }

    /** Removes a channel and stops watching all its configurations. */
    public void removeChannel(PushChannel channel) {
        dispatcher.removeChannel(channel);
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        return log.access().isUnrestricted(caller)
                || log.access().check(caller, Action.READ, Resource.of(key));
    }
}
