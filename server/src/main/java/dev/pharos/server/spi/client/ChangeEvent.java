package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.naming.ServiceView;

/** Change event for a subscribed client. */
public sealed interface ChangeEvent {
    /** Returns the callback for the client's acknowledgement. */
    Acknowledgement acknowledgement();

    /**
     * The instances of a service have changed. {@code clusters} is echoed as the client spelt it.
     */
    record ServiceChanged(
            EncodedValue<ServiceView> view, String clusters, Acknowledgement acknowledgement)
            implements ChangeEvent {}

    /** The content of a configuration may have changed. */
    record ConfigChanged(ConfigKey key, Acknowledgement acknowledgement) implements ChangeEvent {}

    /**
     * Callback for the outcome of a push. At most one of the methods is called, once. Thread: any;
     * never blocks.
     */
    interface Acknowledgement {
        Acknowledgement NONE =
                new Acknowledgement() {
                    @Override
                    public void arrived() {}

                    @Override
                    public void missing() {}
                };

        /** The client has acknowledged the event. */
        void arrived();

        /** The acknowledgement was negative or did not arrive in time. */
        void missing();
    }
}
