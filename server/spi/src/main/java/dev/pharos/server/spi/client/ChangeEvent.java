package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.naming.ServiceView;

/** Change event for a subscribed client. */
public sealed interface ChangeEvent {
    /** Returns the callback for the client's acknowledgement. */
    Acknowledgement acknowledgement();

    /**
     * The instances of a service have changed.
     *
     * @param clusters the cluster list of the subscription, exactly as the client sent it
     */
    record ServiceChanged(
            EncodedValue<ServiceView> view, String clusters, Acknowledgement acknowledgement)
            implements ChangeEvent {}

    /** The content of a configuration may have changed. */
    record ConfigChanged(ConfigKey key, Acknowledgement acknowledgement) implements ChangeEvent {}

    /**
     * A callback for the outcome of a push. At most one of its methods is called, and only once.
     * The methods may be called on any thread, and must not block.
     */
    interface Acknowledgement {
        /** The client has acknowledged the event. */
        void arrived();

        /** Called if the client rejected the event or did not acknowledge it in time. */
        void missing();
    }
}
