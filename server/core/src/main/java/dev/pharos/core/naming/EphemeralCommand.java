package dev.pharos.core.naming;

import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;

/**
 * A command that changes ephemeral instances. The change is not durable, because ephemeral
 * instances exist only as long as their client.
 *
 * <p>The {@code service} package sets {@code atMillis}. All commands of a node use the same
 * monotonic clock, in milliseconds.
 */
public sealed interface EphemeralCommand {
    long atMillis();

    /** Returns an upper bound for the memory that this command adds to the state, in bytes. */
    default long bytes() {
        return 0;
    }

    /** Returns a description of the change for the log file. */
    default String line() {
        return switch (this) {
            case Register(var service, var client, var instances, _, _, _) ->
                    (instances.isEmpty() ? "deregister" : "register")
                            + " service="
                            + service
                            + Instance.Address.listed(
                                    instances.stream().map(Instance::address).toList())
                            + " ephemeral=true client="
                            + client;
            case Deregister(var service, var client, _, _) ->
                    "deregister service=" + service + " ephemeral=true client=" + client;
            case Renew(var service, var client, _, _) ->
                    "renew service=" + service + " client=" + client;
            case Disconnect disconnect -> "disconnect client=" + disconnect.client();
            case Sweep _ -> "sweep";
        };
    }

    /**
     * Registers a client's instances for a service, and replaces the instances that the client
     * registered before. An empty list deregisters them all.
     *
     * @param sendsHeartbeats true if the registration expires when heartbeats stop (HTTP), false if
     *     it lasts as long as the connection (gRPC)
     */
    record Register(
            ServiceName service,
            ClientId client,
            List<Instance> instances,
            boolean sendsHeartbeats,
            ClientInfo info,
            long atMillis)
            implements EphemeralCommand {
        public Register {
            instances = List.copyOf(instances);
        }

        /** Creates a command of a script with an unknown path, or of a standard gRPC client. */
        public Register(
                ServiceName service,
                ClientId client,
                List<Instance> instances,
                boolean sendsHeartbeats,
                long atMillis) {
            this(
                    service,
                    client,
                    instances,
                    sendsHeartbeats,
                    new ClientInfo(
                            sendsHeartbeats ? ClientInfo.Kind.SCRIPT : ClientInfo.Kind.STANDARD,
                            ""),
                    atMillis);
        }

        @Override
        public long bytes() {
            return NamingSizes.ofService(service) + NamingSizes.ofRegistration(client, instances);
        }
    }

    /**
     * Deregisters all instances of a client for a service.
     *
     * @param earlierAddresses the addresses that the client wants to deregister. Instances that
     *     closed connections have registered at these addresses are removed too. This is needed
     *     because a client gets a new id when it reconnects.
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

    /**
     * Records a client's heartbeat for its instances of a service.
     *
     * @param path the address that the heartbeat came from, or an empty text if it is unknown
     */
    record Renew(ServiceName service, ClientId client, String path, long atMillis)
            implements EphemeralCommand {
        public Renew(ServiceName service, ClientId client, long atMillis) {
            this(service, client, "", atMillis);
        }
    }

    /**
     * Reports that the connection of a client has ended. The work can be split into steps that each
     * handle some of the client's services, in sorted order.
     *
     * @param after the last service that the previous step handled, or empty for the first step
     * @param max the maximum number of services in this step
     */
    record Disconnect(
            ClientId client,
            Optional<ServiceName> after,
            int max,
            ConnectionEnd end,
            CloseDetails details,
            long atMillis)
            implements EphemeralCommand {
        /** Creates a command for an orderly close, which handles all services in one step. */
        public Disconnect(ClientId client, long atMillis) {
            this(client, ConnectionEnd.ORDERLY, atMillis);
        }

        /** Creates a command for a client about which nothing more is known. */
        public Disconnect(ClientId client, ConnectionEnd end, long atMillis) {
            this(client, end, CloseDetails.UNKNOWN, atMillis);
        }

        /** Creates a command that handles all services of the client in one step. */
        public Disconnect(ClientId client, ConnectionEnd end, CloseDetails details, long atMillis) {
            this(client, Optional.empty(), Integer.MAX_VALUE, end, details, atMillis);
        }

        /** Returns one step of this command. */
        public Disconnect step(Optional<ServiceName> previous, int services) {
            return new Disconnect(client, previous, services, end, details, atMillis);
        }
    }

    /** Runs the expiry check. Also removes services that have been empty for a long time. */
    record Sweep(long atMillis) implements EphemeralCommand {}
}
