package dev.pharos.server.api.rpc;

import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PushRequest;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientPort;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.ClientCache;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.SharedTail;
import dev.pharos.server.spi.client.Subscriber;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that is connected over gRPC, as the service layer sees it. The client can register
 * instances and subscribe to changes.
 */
final class ConnectedClient implements PushChannel, Redirects.Client {
    /**
     * The maximum number of subscriptions of one client. It equals the size of the connection's
     * push queue. That queue keeps at most one push for each subscription, so it cannot overflow.
     */
    static final int SUBSCRIPTIONS_MAX = 10_000;

    private final GrpcConnection connection;
    private final ConnectionLogin login;
    private volatile @Nullable ParsedIp parsedIp;
    private final String socketIp;
    private final ClientPort port;
    private final ClientId id;
    private final RpcDispatcher.Services services;
    private final ConfigListening listening;
    private final ServiceSubscriptions subscriptions;

    /**
     * Completes when the client's last listen request is done. Only the event loop of the
     * connection uses this field.
     */
    private CompletionStage<Boolean> lastTurn = CompletableFuture.completedStage(true);

    private volatile boolean hasInstances;
    private volatile boolean isUsed;

    ConnectedClient(
            GrpcConnection connection, RpcDispatcher.Services services, ListEncoder encoder) {
        this.connection = connection;
        this.login = new ConnectionLogin(connection);
        this.socketIp = connection.remote().getAddress().getHostAddress();
        this.port = new ClientPort(connection.remote().getPort());
        this.id = ClientId.connection(connection.id());
        this.services = services;
        this.listening = new ConfigListening(connection, services, subscriber(), socketIp);
        this.subscriptions = new ServiceSubscriptions(this, connection, services, encoder);
    }

    ConfigListening listening() {
        return listening;
    }

    ServiceSubscriptions subscriptions() {
        return subscriptions;
    }

    static FaultException tooMany(String what) {
        return FaultException.tooLarge(what, SUBSCRIPTIONS_MAX + 1L, SUBSCRIPTIONS_MAX);
    }

    /** Ends the records about the connection. */
    void disconnected() {
        port.markClosed();
        listening.disconnected();
    }

    /**
     * Returns the error message for a fault. Where it helps, the message includes this node's
     * address.
     */
    String message(Fault fault) {
        return services.refusals().name(fault).message();
    }

    ClientId id() {
        return id;
    }

    /**
     * Returns the IP address that the client reports for itself. If it reports no usable address,
     * returns the remote address of the connection. Gray releases are matched against the result.
     */
    String ip() {
        String reported = connection.setup().clientIp();
        ParsedIp last = parsedIp;
        if (last == null || !last.reported.equals(reported)) {
            last = new ParsedIp(reported, IpAddressParser.reportedAddress(reported, socketIp));
            parsedIp = last;
        }
        return last.ip;
    }

    /**
     * Returns the tag that the client sent as a connection label. Gray releases by tag are matched
     * against it. Nacos 2.5.1 reads the same label.
     */
    Optional<String> tag() {
        return Optional.ofNullable(connection.setup().labels().get("app_Vipserver-Tag"));
    }

    @Override
    public String origin() {
        Map<String, String> labels = connection.setup().labels();
        return ip() + ' ' + labels.get("module") + ' ' + labels.get("taskId");
    }

    /**
     * Records that the client may have ephemeral instances, which are removed when this connection
     * ends.
     */
    void setHasInstances() {
        hasInstances = true;
    }

    boolean isPythonSdk() {
        return connection.setup().isPythonSdk();
    }

    CloseDetails closeDetails() {
        return new CloseDetails(connection.isClosedByPeer(), connection.setup().clientIp());
    }

    @Override
    public boolean hasInstances() {
        return hasInstances;
    }

    void setUsed() {
        isUsed = true;
    }

    @Override
    public boolean isUsed() {
        return isUsed;
    }

    @Override
    public void reset(Optional<NodeAddress> target) {
        connection.reset(target);
    }

    /** Returns the caller of a request that has not been authenticated yet. */
    Caller caller() {
        return new Caller(ip(), connection.setup().clientVersion(), app(), "").from(socketIp, port);
    }

    BufferBudget.Holding holding() {
        return connection.holding();
    }

    ConnectionLogin login() {
        return login;
    }

    /**
     * Runs a task after all earlier tasks of this client have completed. Call this on the event
     * loop of the connection.
     */
    <T> CompletionStage<T> inOrder(Supplier<CompletionStage<T>> next) {
        CompletionStage<T> done = lastTurn.thenCompose(_ -> next.get());
        lastTurn = done.handle((_, failure) -> failure == null);
        return done;
    }

    boolean isClosed() {
        return connection.isClosed();
    }

    @Override
    public void close(String reason) {
        connection.close(reason, ConnectionEnd.MOVED);
    }

    /** Queues a push that does not come from a {@link ChangeEvent}. */
    void offer(PushRequest push) {
        connection.offer(push);
    }

    @Override
    public boolean offer(ChangeEvent event) {
        return switch (event) {
            case ChangeEvent.ServiceChanged changed -> subscriptions.offer(changed);
            case ChangeEvent.ConfigChanged changed -> listening.offer(changed);
        };
    }

    @Override
    public Subscriber subscriber() {
        return new Subscriber(
                connection.id(),
                ip(),
                connection.remote().getPort(),
                connection.setup().clientVersion(),
                app());
    }

    @Override
    public String md5(ConfigKey key) {
        return listening.md5(key);
    }

    @Override
    public Optional<ClientCache> cache() {
        return listening.cache();
    }

    private String app() {
        return connection.setup().labels().getOrDefault("AppName", "unknown");
    }

    /**
     * Returns the length of a message's end as this client gets it. The first call may compress
     * that end, so make it on the encoder's thread if the end is large.
     */
    int prepare(SharedTail tail) {
        return connection.acceptsGzip() && Payload.isCompressed(tail)
                ? tail.compress()
                : tail.bytes().length;
    }

    /**
     * The cached result of {@link #ip}, which every request needs. A client can report a new
     * address in another ConnectionSetupRequest.
     */
    private record ParsedIp(String reported, String ip) {}
}
