package dev.pharos.core.contact;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;

/** The registration of one client for one service, as the rule sees it. */
public interface Provider {
    ServiceName serviceName();

    ClientId client();

    /** Returns the endpoints of the instances. The first endpoint identifies the provider. */
    List<Endpoint> endpoints();

    String path();

    /** Returns whether the client is connected to this node, or this node checks its heartbeats. */
    boolean isOwned();

    boolean isInContact();

    /** Returns the contact as this node knows it without a ping. */
    Witness toWitness();

    /** The providers that a node knows, at one moment. */
    interface Directory {
        /** Returns the listed providers, without scripts. */
        Iterable<Provider> providers();

        List<Replica> replicas(ServiceName service);

        float protectThreshold(ServiceName service);
    }

    /**
     * An instance that consumers call.
     *
     * @param provider empty if the provider is lost, or if the instance has no provider
     * @param hasProvider false for a persistent instance, and for the copy of a link
     */
    record Replica(String cluster, Optional<Provider> provider, boolean hasProvider) {}
}
