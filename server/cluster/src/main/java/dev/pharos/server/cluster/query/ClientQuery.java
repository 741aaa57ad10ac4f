package dev.pharos.server.cluster.query;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.ConfigFields;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.ClientInterests;
import dev.pharos.server.spi.client.ClientDirectory.Listener;
import dev.pharos.server.spi.client.ClientDirectory.ListeningClient;
import dev.pharos.server.spi.client.ClientDirectory.NodeLoad;
import dev.pharos.server.spi.client.ClientDirectory.NodeResources;
import dev.pharos.server.spi.client.ClientDirectory.PendingListener;
import dev.pharos.server.spi.client.ClientDirectory.Program;
import dev.pharos.server.spi.client.ClientDirectory.PushReport;
import dev.pharos.server.spi.client.ClientDirectory.PushSample;
import dev.pharos.server.spi.client.ClientDirectory.Relocation;
import dev.pharos.server.spi.client.ClientDirectory.SubscribedClient;
import dev.pharos.server.spi.client.ClientDirectory.Survey;
import dev.pharos.server.spi.client.ClientDirectory.Usage;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A query about the clients of a node.
 *
 * @param run the function that answers the query for the clients of this node
 */
record ClientQuery<Q, A>(
        PeerQuery<Q, A> wire, BiFunction<ClientDirectory, Q, CompletionStage<A>> run) {

    private static final Format<Map<ConfigKey, String>> MD5S =
            Format.of(ConfigFields::md5s, ConfigFields::md5s);

    static final ClientQuery<ServiceName, List<SubscribedClient>> SUBSCRIBERS =
            new ClientQuery<>(
                    1,
                    NamingFields.SERVICE,
                    Format.list(ClientQuery::subscribed),
                    (clients, service) -> clients.subscribers(service).thenApply(Survey::found));

    static final ClientQuery<ConfigKey, Map<String, String>> LISTENERS =
            new ClientQuery<>(
                    2,
                    ConfigFields.KEY,
                    Format.of(ByteWriter::texts, ByteReader::texts),
                    ClientDirectory::listeners);

    static final ClientQuery<String, Map<ConfigKey, String>> LISTENED =
            new ClientQuery<>(3, Formats.TEXT, MD5S, ClientDirectory::listenedFrom);

    /** Asks for the load of a node. */
    static final ClientQuery<String, List<NodeLoad>> LOADS =
            withoutQuestion(4, ClientQuery::load, ClientDirectory::loads);

    /** Asks for the resource usage of a node. */
    static final ClientQuery<String, List<NodeResources>> RESOURCES =
            withoutQuestion(5, ClientQuery::resources, ClientDirectory::resources);

    /** Asks for the applications that are connected to a node as clients. */
    static final ClientQuery<String, List<Program>> PROGRAMS =
            new ClientQuery<>(
                    14, Formats.TEXT, Format.list(ClientQuery::program), ClientDirectory::programs);

    static final ClientQuery<List<String>, List<ClientInterests>> INTERESTS =
            new ClientQuery<>(
                    8,
                    Format.list(Formats.TEXT),
                    Format.list(ClientQuery::interests),
                    (clients, ips) -> clients.interests(ips).thenApply(Survey::found));

    static final ClientQuery<ConfigKey, List<ListeningClient>> LISTENING =
            new ClientQuery<>(
                    11,
                    ConfigFields.KEY,
                    Format.list(ClientQuery::listening),
                    (clients, key) -> clients.listeningClients(key).thenApply(Survey::found));

    static final ClientQuery<String, List<PushReport>> PUSHES =
            withoutQuestion(12, ClientQuery::pushes, ClientDirectory::pushes);

    /** Asks a node to move clients to other nodes. */
    static final ClientQuery<List<Relocation>, Integer> RELOCATE =
            new ClientQuery<>(
                    9,
                    Format.list(ClientQuery::relocation),
                    Formats.INT32,
                    ClientDirectory::relocate);

    /** Asks for all listeners of several configurations. */
    static final ClientQuery<List<ConfigKey>, List<Listener>> ALL_LISTENERS =
            new ClientQuery<>(
                    13,
                    Format.list(ConfigFields.KEY),
                    Format.list(ClientQuery::listener),
                    (clients, keys) -> clients.allListeners(keys).thenApply(ClientQuery::own));

    static final ClientQuery<String, List<PendingListener>> PENDING_LISTENERS =
            withoutQuestion(15, ClientQuery::pending, ClientDirectory::pendingListeners);

    static final List<ClientQuery<?, ?>> ALL =
            List.of(
                    PENDING_LISTENERS,
                    ALL_LISTENERS,
                    SUBSCRIBERS,
                    LISTENERS,
                    LISTENED,
                    LOADS,
                    RESOURCES,
                    PROGRAMS,
                    LISTENING,
                    PUSHES,
                    INTERESTS,
                    RELOCATE);

    private ClientQuery(
            int number,
            Format<Q> question,
            Format<A> answer,
            BiFunction<ClientDirectory, Q, CompletionStage<A>> run) {
        this(new PeerQuery<>(PeerNetwork.Topic.CLIENT_QUERY, number, question, answer), run);
    }

    /** Returns a query without a parameter. It sends an empty text, and gets a list. */
    private static <T> ClientQuery<String, List<T>> withoutQuestion(
            int number, Format<T> item, Function<ClientDirectory, CompletionStage<List<T>>> run) {
        return new ClientQuery<>(
                number, Formats.TEXT, Format.list(item), (clients, _) -> run.apply(clients));
    }

    PeerQuery.Handler<Q, A> answeredBy(ClientDirectory here) {
        return new PeerQuery.Handler<>(wire, question -> run.apply(here, question));
    }

    private static List<Listener> own(ClientDirectory.Listeners here) {
        if (here.byNode().isEmpty()) {
            throw new IllegalStateException(
                    "the list of listeners is incomplete, because more clients use HTTP long"
                            + " polling than this node can track");
        }
        return here.byNode().getFirst();
    }

    private static PendingListener pending(Fields<PendingListener> io) {
        return new PendingListener(
                io.field(PendingListener::client, ClientQuery::subscriber),
                Namespace.of(io.text(one -> one.namespace().id())),
                io.flag(PendingListener::isGone));
    }

    static Subscriber subscriber(Fields<Subscriber> io) {
        return new Subscriber(
                io.text(Subscriber::id),
                io.text(Subscriber::ip),
                io.int32(Subscriber::port),
                io.text(Subscriber::agent),
                io.text(Subscriber::app));
    }

    private static SubscribedClient subscribed(Fields<SubscribedClient> io) {
        return new SubscribedClient(
                io.field(SubscribedClient::client, ClientQuery::subscriber),
                io.text(SubscribedClient::clusters));
    }

    private static ListeningClient listening(Fields<ListeningClient> io) {
        return new ListeningClient(
                io.field(ListeningClient::client, ClientQuery::subscriber),
                io.text(ListeningClient::md5));
    }

    private static Program program(Fields<Program> io) {
        return new Program(
                io.text(Program::ip), io.text(Program::app), io.text(Program::connection));
    }

    private static ClientInterests interests(Fields<ClientInterests> io) {
        return new ClientInterests(
                io.field(ClientInterests::client, ClientQuery::subscriber),
                io.list(ClientInterests::services, NamingFields.SERVICE),
                io.field(ClientInterests::configs, MD5S));
    }

    private static Listener listener(Fields<Listener> io) {
        return new Listener(
                io.field(Listener::key, ConfigFields.KEY),
                io.field(Listener::client, ClientQuery::subscriber),
                io.text(Listener::md5),
                io.constant(Listener::presence, Listener.Presence.class));
    }

    private static Relocation relocation(Fields<Relocation> io) {
        return new Relocation(
                io.field(Relocation::from, NamingFields.NODE_ADDRESS),
                io.field(Relocation::to, NamingFields.NODE_ADDRESS),
                io.int32(Relocation::clients));
    }

    private static NodeLoad load(Fields<NodeLoad> io) {
        return new NodeLoad(
                io.field(NodeLoad::node, NamingFields.NODE_ADDRESS),
                io.int32(NodeLoad::connections),
                io.int32(NodeLoad::clients),
                io.field(NodeLoad::load, Formats.FLOAT64),
                io.field(NodeLoad::cpu, Formats.FLOAT64));
    }

    private static PushReport pushes(Fields<PushReport> io) {
        return new PushReport(
                io.list(PushReport::samples, ClientQuery::sample),
                io.list(PushReport::slow, ClientQuery::subscriber));
    }

    private static PushSample sample(Fields<PushSample> io) {
        return new PushSample(
                io.int64(PushSample::atMillis),
                io.field(PushSample::perSecond, Formats.FLOAT64),
                io.int64(PushSample::missing));
    }

    private static NodeResources resources(Fields<NodeResources> io) {
        return new NodeResources(
                io.field(NodeResources::node, NamingFields.NODE_ADDRESS),
                io.text(NodeResources::version),
                io.field(NodeResources::uptime, Formats.MILLIS),
                io.field(NodeResources::memory, ClientQuery::usage),
                io.field(NodeResources::disk, ClientQuery::usage));
    }

    private static Usage usage(Fields<Usage> io) {
        return new Usage(io.int64(Usage::used), io.int64(Usage::total));
    }
}
