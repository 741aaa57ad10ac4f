package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Queries, for operators, which clients are connected to the nodes of a cluster. Each node knows
 * its own clients; nodes that do not respond in time are left out. Thread: any; never blocks.
 */
public interface ClientDirectory {
    /**
     * Client that subscribes to a service. {@code clusters} lists the clusters of the service that
     * it chose, as it spells them.
     */
    record SubscribedClient(Subscriber client, String clusters) {}

    /**
     * Load of one node.
     *
     * @param connections number of gRPC connections
     * @param clients number of those connections that belong to clients
     * @param load the load average of the machine
     * @param cpu the busy share of the machine's processors
     */
    record NodeLoad(NodeAddress node, int connections, int clients, double load, double cpu) {}

    /**
     * Client with the services that it subscribes to, and the configurations that it listens to.
     *
     * @param configs with the md5 that it has
     */
    record ClientInterests(
            Subscriber client, List<ServiceName> services, Map<ConfigKey, String> configs) {}

    /** Client that listens to a configuration, with the md5 of the content that it has. */
    record ListeningClient(Subscriber client, String md5) {}

    /**
     * Listener of one configuration, as the node that serves it knows it.
     *
     * @param md5 of the content that it has
     */
    record Listener(ConfigKey key, Subscriber client, String md5, Presence presence) {

        /** All that two polls of one client have in common. */
        public record Origin(ConfigKey key, String ip, String app, String agent) {
            private static final int TEXT_MAX = 100;

            /** Shortens what the client says of itself, since an origin outlasts its poll. */
            public static Origin of(ConfigKey key, Subscriber client) {
                return new Origin(key, client.ip(), brief(client.app()), brief(client.agent()));
            }

            private static String brief(String text) {
                return text.substring(0, Math.min(text.length(), TEXT_MAX));
            }
        }

        public Origin origin() {
            return Origin.of(key, client);
        }

        /** A client that polls is absent between a notification and its next poll. Sent by name. */
        public enum Presence {
            WAITING,
            /** It waits, with the poll that follows a notification of this node. */
            RETURNED,
            /** It was told of a change, and has not polled again. */
            AWAY
        }
    }

    /**
     * Listeners at all nodes.
     *
     * @param byNode one list for each node that has answered
     * @param silent nodes that have not, or that have lost track of some listeners
     */
    record Listeners(List<List<Listener>> byNode, List<NodeAddress> silent) {}

    /** Pushes in one interval; {@code missing} were not acknowledged. */
    record PushSample(long atMillis, double perSecond, long missing) {}

    /**
     * Pushes of one node.
     *
     * @param samples the samples of the last minutes, oldest first
     * @param slow clients whose acknowledgement is missing now
     */
    record PushReport(List<PushSample> samples, List<Subscriber> slow) {}

    /**
     * Client program. An SDK has one connection for services and another for configurations, and
     * only the address and the application name tell which belong together. So each gRPC connection
     * without a name counts as a program of its own.
     *
     * @param app name of the application; empty if the client does not say
     * @param connection id of the gRPC connection of a program without a name; otherwise empty
     */
    record Program(String ip, String app, String connection) {
        /** Name that clients for Java send where none is configured. */
        private static final String UNNAMED = "unknown";

        public Program(String ip, String app) {
            this(ip, app, "");
        }

        public static Program of(Subscriber client) {
            String app = client.app().equals(UNNAMED) ? "" : client.app();
            return new Program(
                    client.ip(), app, app.isEmpty() && client.isGrpc() ? client.id() : "");
        }
    }

    /**
     * Resources of one node.
     *
     * @param version of the server
     * @param memory the heap
     * @param disk the disk with the data folder; nothing for a node without one
     */
    record NodeResources(
            NodeAddress node, String version, Duration uptime, Usage memory, Usage disk) {}

    /** Used and total size of the heap or the disk. Unit: bytes. */
    record Usage(long used, long total) {}

    /** Number of clients that one node sends to another. Both are given by their HTTP address. */
    record Relocation(NodeAddress from, NodeAddress to, int clients) {}

    /** The gRPC connections of this node. */
    interface Connections {
        NodeLoad load();

        /** Returns the clients, also those that neither subscribe nor listen to anything. */
        default List<Subscriber> clients() {
            return List.of(); // for a node without gRPC clients
        }

        /**
         * Asks clients to reconnect to other nodes, each to one of them; returns how many.
         *
         * @param relocations the relocations from this node
         */
        default int relocate(List<Relocation> relocations) {
            return 0; // for a node without gRPC clients
        }
    }

    /** Returns the same queries, restricted to this node. */
    ClientDirectory local();

    /** Returns the subscribers of a service, each once. */
    CompletionStage<List<SubscribedClient>> subscribers(ServiceName service);

    /** Returns the addresses that listen to a configuration, with the md5 that each of them has. */
    CompletionStage<Map<String, String>> listeners(ConfigKey key);

    /** Returns the clients that listen to a configuration. */
    CompletionStage<List<ListeningClient>> listeningClients(ConfigKey key);

    /** Returns all listeners of some configurations, also those that are between two polls. */
    CompletionStage<Listeners> allListeners(List<ConfigKey> keys);

    /**
     * Returns the configurations that clients at an address listen to, with the md5 that they have.
     */
    CompletionStage<Map<ConfigKey, String>> listenedFrom(String ip);

    /** Returns the load of each node. */
    CompletionStage<List<NodeLoad>> loads();

    /**
     * Has each node ask some of its clients to reconnect to another; returns how many were asked.
     * Nodes of version 0.1 keep theirs.
     */
    CompletionStage<Integer> relocate(List<Relocation> plan);

    /** Returns the programs whose IP address or name contains a text, each once. */
    CompletionStage<List<Program>> programs(String search);

    /** Returns the clients at some IP addresses, with what they subscribe and listen to. */
    CompletionStage<List<ClientInterests>> interests(List<String> ips);

    /** Returns the pushes of each node; those of earlier versions are left out. */
    CompletionStage<List<PushReport>> pushes();

    /** Returns the resources of each node; those of earlier versions are left out. */
    CompletionStage<List<NodeResources>> resources();
}
