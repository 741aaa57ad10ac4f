package dev.pharos.core.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;

/**
 * Change of ephemeral instances. They belong to a client and are removed with it, so the change is
 * not durable.
 *
 * <p>Unit: {@code atMillis} is milliseconds of one monotonic clock for all commands of a node, set
 * by the {@code service} package.
 */
public sealed interface EphemeralCommand {
    long atMillis();

    /** Returns the upper bound of the memory that this command adds to the state. Unit: bytes. */
    default long bytes() {
        return 0;
    }

    /** Returns the change in words, for the log file. */
    default String line() {
        return switch (this) {
            case Register(var service, var client, var instances, _, _) ->
                    (instances.isEmpty() ? "deregister" : "register")
                            + " service="
                            + service
                            + Instance.Address.listed(
                                    instances.stream().map(Instance::address).toList())
                            + " ephemeral=true client="
                            + client;
            case Deregister(var service, var client, _, _) ->
                    "deregister service=" + service + " ephemeral=true client=" + client;
            case Renew(var service, var client, _) ->
                    "renew service=" + service + " client=" + client;
            case Disconnect disconnect -> "disconnect client=" + disconnect.client();
            case Sweep _ -> "sweep";
        };
    }

    /**
     * Registers all instances of a client for a service. Replaces its earlier ones; an empty list
     * deregisters them.
     *
     * @param sendsHeartbeats whether the registration expires without heartbeats (HTTP); otherwise
     *     it lasts as long as the connection (gRPC)
     */
    record Register(
            ServiceName service,
            ClientId client,
            List<Instance> instances,
            boolean sendsHeartbeats,
            long atMillis)
            implements EphemeralCommand {
        public Register {
            instances = List.copyOf(instances);
        }

        @Override
        public long bytes() {
            return ServiceState.bytes(service) + ClientRegistration.bytes(client, instances);
        }
    }

    /**
     * Deregisters all instances of a client for a service; no effect if there are none.
     *
     * @param earlierAddresses addresses that the client may have registered over an earlier
     *     connection
     */
    record Deregister(
            ServiceName service,
            ClientId client,
            List<Instance.Address> earlierAddresses,
            long atMillis)
            implements EphemeralCommand {
        public Deregister {
            earlierAddresses = List.copyOf(earlierAddresses);
        }

        public Deregister(ServiceName service, ClientId client, long atMillis) {
            this(service, client, List.of(), atMillis);
        }
    }

    /** Heartbeat of a client for its instances of a service. */
    record Renew(ServiceName service, ClientId client, long atMillis) implements EphemeralCommand {}

    /**
     * Removes the instances of a client whose connection has ended, from all services or some of
     * them.
     *
     * @param after the last service, in their order, that the client was already removed from
     * @param max maximum number of services in this step
     * @param moves whether the client was asked to move to another node; its instances then stay
     *     for a moment, until it has registered them there
     */
    record Disconnect(
            ClientId client, Optional<ServiceName> after, int max, boolean moves, long atMillis)
            implements EphemeralCommand {
        /** Removes the client from all services. */
        public Disconnect(ClientId client, long atMillis) {
            this(client, false, atMillis);
        }

        /** Ends the connection for all services. */
        public Disconnect(ClientId client, boolean moves, long atMillis) {
            this(client, Optional.empty(), Integer.MAX_VALUE, moves, atMillis);
        }
    }

    /**
     * Marks or removes instances without heartbeats, and removes services that have been empty for
     * long.
     */
    record Sweep(long atMillis) implements EphemeralCommand {}
}
