package dev.pharos.server.state;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Collects the services that a batch of commands has changed, records the changes as events, and
 * publishes the new views to readers and subscribers.
 *
 * <p>Only the writer of {@link NamingStateMachine} may call this class, unless a method says
 * otherwise.
 */
final class ServicePublisher {
    static final ChangeSource PAST = new ChangeSource.Past();

    private volatile boolean announcing = true;

    private BiConsumer<ServiceName, Boolean> serviceWatcher = (_, _) -> {};
    private volatile Consumer<ServiceName> changeListener = _ -> {};

    /**
     * The new views of the services that the current batch has changed. The value is empty for a
     * removed service.
     */
    private final SequencedMap<ServiceName, Optional<ServiceView>> changed = new LinkedHashMap<>();

    private final NamingState state;
    private final ServiceViews views;
    private final EventRecorder recorder;
    private final PushDispatcher dispatcher;

    ServicePublisher(
            NamingState state,
            ServiceViews views,
            EventRecorder recorder,
            PushDispatcher dispatcher) {
        this.state = state;
        this.views = views;
        this.recorder = recorder;
        this.dispatcher = dispatcher;
    }

    /** Turns change events and pushes to subscribers on or off. Thread-safe. */
    void setAnnouncing(boolean isOn) {
        announcing = isOn;
    }

    /** Sets the listener that is told about every change of a service. Thread-safe. */
    void setChangeListener(Consumer<ServiceName> listener) {
        changeListener = listener;
    }

    boolean isAnnouncing() {
        return announcing;
    }

    /** Tells the watcher whether each service has instances, now and whenever that changes. */
    void watch(BiConsumer<ServiceName, Boolean> watcher) {
        serviceWatcher = watcher;
        for (EncodedValue<ServiceView> view : views.all()) {
            watcher.accept(view.value().name(), !view.value().instances().isEmpty());
        }
    }

    /**
     * Runs {@code work}, and records each change that it makes as an event caused by {@code
     * source}. The events are recorded immediately, because the next task of the batch may have a
     * different source.
     */
    <T> T observed(ChangeSource source, Supplier<T> work) {
        collectChanges(PAST);
        T done = work.get();
        collectChanges(source);
        return done;
    }

    private void collectChanges(ChangeSource source) {
        for (ServiceName name : state.drainChanged()) {
            Optional<ServiceView> now = state.view(name);
            Optional<ServiceView> earlier = changed.put(name, now);
            Map<ClientId, NamingState.Heartbeats> lastHeard = state.drainLastHeard(name);
            if (announcing && !source.equals(PAST)) {
                Optional<ServiceView> before =
                        earlier == null ? views.find(name).map(EncodedValue::value) : earlier;
                recorder.record(
                        new EventRecorder.Change(
                                source, orEmpty(name, before), orEmpty(name, now), lastHeard));
            }
        }
    }

    private static ServiceView orEmpty(ServiceName name, Optional<ServiceView> view) {
        return view.orElseGet(() -> ServiceView.empty(name));
    }

    /**
     * Collects the last changes of a batch, and returns whether the batch has changed a service.
     */
    boolean endBatch() {
        collectChanges(PAST);
        return !changed.isEmpty();
    }

    /**
     * Makes the services that the batch has changed visible to readers, and notifies their
     * subscribers.
     */
    void publish() {
        // Remove the entries one by one, because the cost of clear() depends on the largest size
        // that the map ever had.
        while (!changed.isEmpty()) {
            var change = changed.pollFirstEntry();
            ServiceName name = change.getKey();
            Optional<EncodedValue<ServiceView>> view = change.getValue().map(EncodedValue::new);
            Optional<ServiceView> before = views.find(name).map(EncodedValue::value);
            if (before.isPresent()
                    && change.getValue().filter(before.get()::isKnownSame).isPresent()) {
                // Nothing visible has changed, for example after a client has reconnected. So no
                // push is needed.
                continue;
            }
            views.set(name, view);
            changeListener.accept(name);
            boolean existed = before.filter(was -> !was.instances().isEmpty()).isPresent();
            boolean exists = view.filter(now -> !now.value().instances().isEmpty()).isPresent();
            if (existed != exists) {
                serviceWatcher.accept(name, exists);
            }
            if (announcing) {
                EncodedValue<ServiceView> now =
                        view.orElseGet(() -> new EncodedValue<>(ServiceView.empty(name)));
                dispatcher.changed(name, now);
                if (existed != exists) {
                    dispatcher.servicePatterns().changed(name, exists);
                }
            }
        }
    }
}
