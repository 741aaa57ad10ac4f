package dev.pharos.server.spi.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Lets operators query the clients that are connected to the nodes of a cluster. Each node knows
 * only its own clients. Nodes that do not respond in time are left out of the results. Thread-safe
 * and non-blocking.
 */
public interface ClientDirectory {
    /**
     * A client that subscribes to a service.
     *
     * @param clusters the cluster list of the subscription, exactly as the client sent it
     */
    record SubscribedClient(Subscriber client, String clusters) {}

    /**
     * The load of one node.
     *
     * @param connections the number of all gRPC connections
     * @param clients the number of gRPC connections that belong to clients
     * @param load the load average of the machine
     * @param cpu the CPU utilization of the machine
     */
    record NodeLoad(NodeAddress node, int connections, int clients, double load, double cpu) {}

    /**
     * A client, with the services that it subscribes to and the configurations that it listens to.
     *
     * @param configs the md5 that the client has for each configuration
     */
    record ClientInterests(
            Subscriber client, List<ServiceName> services, Map<ConfigKey, String> configs) {}

    /** The clients that one node serves. */
    record NodeClients(NodeAddress node, List<ClientInterests> clients) {}

    /** Client that listens to a configuration, with the md5 of the content that it has. */
    record ListeningClient(Subscriber client, String md5) {}

    /**
     * A client that listens to one configuration, as seen by the node that serves the client.
     *
     * @param md5 the md5 of the content that the client has
     */
    record Listener(ConfigKey key, Subscriber client, String md5, Presence presence) {

        /**
         * The attributes that identify a long-polling client. They stay the same from one long poll
         * to the next.
         */
        public record Origin(ConfigKey key, String ip, String app, String agent) {

            /**
             * Identifies a client that listens to a configuration. Truncates the application name
             * and the user agent to save memory, because this record is kept after the long poll
             * has ended.
             */
            public static Origin of(ConfigKey key, Subscriber client) {
                Subscriber brief = client.brief();
                return new Origin(key, brief.ip(), brief.app(), brief.agent());
            }
        }

        public Origin origin() {
            return Origin.of(key, client);
        }

        /**
         * Whether a listener is currently waiting for changes. A long-polling client stops waiting
         * when it is notified, and waits again when it sends its next poll.
         *
         * <p>Nodes send each other the names of these constants, so do not rename them.
         */
        public enum Presence {
            WAITING,
            /**
             * The client was notified of a change by this node, and has now sent its next long
             * poll.
             */
            RETURNED,
            /** The client was notified of a change, and has not polled again yet. */
            AWAY
        }
    }

    /**
     * A client that has not listened since it has connected, and whose SDK repeats its listen
     * requests late after a reconnect. It may listen to any configuration of its namespace.
     *
     * @param isGone whether the client has disconnected again, without having read anything
     */
    record PendingListener(Subscriber client, Namespace namespace, boolean isGone) {}

    /**
     * The configuration listeners on all nodes.
     *
     * @param byNode one list for each node that has responded
     * @param silent the nodes that have not responded, or that could not track all their listeners
     * @param stopped the nodes that have been stopped for at least ten seconds. They are not listed
     *     in {@code silent}. Their clients are included only if they have moved to another node.
     */
    record Listeners(
            List<List<Listener>> byNode, List<NodeAddress> silent, List<NodeAddress> stopped) {}

    /**
     * The result of a query to all nodes.
     *
     * @param silent the nodes that have not responded in time, so that their clients are missing
     */
    record Survey<T>(List<T> found, List<NodeAddress> silent) {
        /** Returns a result to which every node has contributed. */
        public static <T> Survey<T> complete(List<T> found) {
            return new Survey<>(found, List.of());
        }
    }

    /**
     * The push statistics for one interval.
     *
     * @param missing the number of pushes that were not acknowledged
     */
    record PushSample(@JsonProperty("at") long atMillis, double perSecond, long missing) {}

    /**
     * The push statistics of one node.
     *
     * @param samples the samples of the last few minutes, oldest first
     * @param slow the clients that currently have an unacknowledged push
     */
    record PushReport(List<PushSample> samples, List<Subscriber> slow) {}

    /**
     * A client application, identified by its IP address and its application name. So the two
     * connections of one SDK, for services and for configurations, count as one program. If a gRPC
     * connection has no application name, it counts as a program of its own.
     *
     * @param app the application name, or an empty string if the client sent none
     * @param connection the id of the gRPC connection if the program has no name, otherwise an
     *     empty string
     */
    record Program(String ip, String app, String connection) {
        /** The name that the Java client sends if no application name is configured. */
        private static final String UNNAMED = "unknown";

        public Program(String ip, String app) {
            this(ip, app, "");
        }

        public static boolean isUnnamed(String app) {
            return app.isEmpty() || app.equals(UNNAMED);
        }

        public static Program of(Subscriber client) {
            String app = isUnnamed(client.app()) ? "" : client.app();
            return new Program(
                    client.ip(), app, app.isEmpty() && client.isGrpc() ? client.id() : "");
        }
    }

    /**
     * The resource usage of one node.
     *
     * @param version the version of the server
     * @param memory the usage of the heap
     * @param disk the usage of the disk that holds the data folder, or zero if the node has no data
     *     folder
     */
    record NodeResources(
            NodeAddress node, String version, Duration uptime, Usage memory, Usage disk) {}

    /** The used and total size of the heap or the disk, in bytes. */
    record Usage(long used, long total) {}

    /**
     * The number of clients to move from one node to another. Both nodes are identified by their
     * HTTP address.
     */
    record Relocation(NodeAddress from, NodeAddress to, int clients) {}

    /** The gRPC connections of this node. */
    interface Connections {
        NodeLoad load();

        /**
         * Returns all connected clients, including clients that have no subscriptions or listeners.
         */
        List<Subscriber> clients();

        /**
         * Asks clients to reconnect to other nodes. Returns the number of clients that were asked.
         *
         * @param relocations how many clients of this node should move to each other node
         */
        int relocate(List<Relocation> relocations);
    }

    /** Returns a directory that covers only this node. */
    ClientDirectory local();

    /** Returns the subscribers of a service, without duplicates. */
    CompletionStage<Survey<SubscribedClient>> subscribers(ServiceName service);

    /** Returns the addresses that listen to a configuration, with the md5 that each of them has. */
    CompletionStage<Map<String, String>> listeners(ConfigKey key);

    /** Returns the clients that listen to a configuration. */
    CompletionStage<Survey<ListeningClient>> listeningClients(ConfigKey key);

    /**
     * Returns all listeners of the given configurations, including clients that are between two
     * long polls.
     */
    CompletionStage<Listeners> allListeners(List<ConfigKey> keys);

    /** Returns the clients that may still repeat their listen requests. */
    CompletionStage<List<PendingListener>> pendingListeners();

    /**
     * Returns the configurations that clients at an address listen to, with the md5 that they have.
     */
    CompletionStage<Map<ConfigKey, String>> listenedFrom(String ip);

    /** Returns the load of each node. */
    CompletionStage<List<NodeLoad>> loads();

    /**
     * Makes each node ask some of its clients to reconnect to another node. Returns the number of
     * clients that were asked.
     */
    CompletionStage<Integer> relocate(List<Relocation> plan);

    /**
     * Returns the client applications whose IP address or name contains the search text, without
     * duplicates.
     */
    CompletionStage<List<Program>> programs(String search);

    /**
     * Returns the clients at the given IP addresses, with their subscriptions and listeners. A
     * subscribing client is also found by its id.
     */
    CompletionStage<Survey<ClientInterests>> interests(List<String> ips);

    /** Returns the same clients as {@link #interests}, grouped by the node that serves them. */
    CompletionStage<List<NodeClients>> interestsByNode(List<String> ips);

    /** Returns the push statistics of each node. */
    CompletionStage<List<PushReport>> pushes();

    /** Returns the resource usage of each node. */
    CompletionStage<List<NodeResources>> resources();
}
