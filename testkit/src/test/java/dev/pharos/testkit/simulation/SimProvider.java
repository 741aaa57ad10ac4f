package dev.pharos.testkit.simulation;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** A provider with the timing of an official client. */
final class SimProvider {
    private static final long INTERVAL_MILLIS = 5_000;

    /** After this silence, three health checks have failed, and the client reconnects. */
    private static final long CLIENT_TIMEOUT_MILLIS = 14_000;

    /** The Java client 1.4 waits this long for the answer to a heartbeat. */
    private static final long READ_TIMEOUT_MILLIS = 50_000;

    enum Sdk {
        JAVA_GRPC("Nacos-Java-Client:v2.5.1", 3_000, 5_000),
        PYTHON_GRPC("Nacos-Python-Client:v3.2.0", 30_000, 5_000),
        RUST_GRPC("Nacos-Rust-Client:v0.5.3", 3_000, 64_000),
        JAVA_HTTP("Nacos-Java-Client:v1.4.8", 0, 0);

        private final String agent;

        /** The client registers again on a timer with this interval. */
        private final long redoMillis;

        /** The longest pause between two attempts to connect. */
        private final long pauseMillis;

        Sdk(String agent, long redoMillis, long pauseMillis) {
            this.agent = agent;
            this.redoMillis = redoMillis;
            this.pauseMillis = pauseMillis;
        }
    }

    enum Life {
        ALIVE,

        /** The kernel closes the connection. */
        KILLED,

        /** The process is frozen, or its machine is unplugged. No packet tells the node. */
        SILENT
    }

    /** The properties of a provider that its replacement inherits. */
    record Role(ServiceName service, Sdk sdk, Route route, int room, String cluster) {}

    final Role role;
    final Sdk sdk;
    final Instance instance;
    private final OutageWorld world;

    /** The provider's own random numbers, so that it acts alike with and without protection. */
    private final Random random;

    private Life life = Life.ALIVE;
    private SimConnection connection;
    private String path = "";
    private long nextMillis;
    private long redoMillis = Long.MAX_VALUE;
    private long contactMillis = Long.MIN_VALUE / 2;
    private int attempts;
    private boolean mustReconnect;
    private boolean hasRegistered;
    private SimNode awaited;

    SimProvider(OutageWorld world, Role role, String ip, long seed) {
        this.world = world;
        this.role = role;
        this.sdk = role.sdk();
        this.instance = new Instance(ip, 80, role.cluster(), 1, true, true, true, Map.of(), "");
        this.random = new Random(seed);
        this.nextMillis = world.time.millis() + random.nextLong(INTERVAL_MILLIS);
    }

    boolean isAlive() {
        return life == Life.ALIVE;
    }

    boolean sendsHeartbeats() {
        return sdk == Sdk.JAVA_HTTP;
    }

    String path() {
        return path;
    }

    boolean isConnectedTo(SimNode node) {
        return connection != null && connection.isOpen() && connection.node == node;
    }

    boolean answersOn(SimConnection asked) {
        return isAlive() && asked == connection && world.reaches(this, asked.node);
    }

    void die(Life death) {
        life = death;
        if (death == Life.KILLED && connection != null && world.reaches(this, connection.node)) {
            connection.close(ConnectionEnd.BROKEN, true);
        }
    }

    /** Ends the connection, as a failing proxy does. */
    void loseConnection() {
        if (connection != null) {
            connection.close(ConnectionEnd.BROKEN, role.route() != Route.TRANSPARENT);
        }
    }

    /** Follows the request of the provider's node to use another node. */
    void move() {
        if (isAlive() && connection != null) {
            connection.close(ConnectionEnd.MOVED, true);
        }
    }

    void tick(long now) {
        if (isAlive() && sendsHeartbeats()) {
            beat(now);
        } else if (isAlive()) {
            keepConnected(now);
        }
    }

    private void beat(long now) {
        if (awaited != null && !awaited.isPaused()) {
            sendHeartbeat(awaited);
            awaited = null;
            nextMillis = now + INTERVAL_MILLIS;
        }
        if (now < nextMillis) {
            return;
        }
        Optional<SimNode> node = world.route(this, random, true);
        awaited = node.filter(SimNode::isPaused).orElse(null);
        nextMillis = now + INTERVAL_MILLIS + (awaited == null ? 0 : READ_TIMEOUT_MILLIS);
        if (node.isPresent() && awaited == null) {
            if (now - contactMillis > 2 * INTERVAL_MILLIS - OutageWorld.TICK.toMillis()) {
                path = role.route().path(instance.ip(), random);
                recordReturn();
            }
            contactMillis = now;
            hasRegistered = true;
            sendHeartbeat(node.get());
        }
    }

    private void recordReturn() {
        if (hasRegistered) {
            world.recordReturn();
        }
    }

    private void sendHeartbeat(SimNode node) {
        var beat = new HeartbeatRequest(instance.address(), Optional.of(instance));
        var _ = node.service().heartbeat(caller(), role.service(), beat);
    }

    private void keepConnected(long now) {
        boolean isReached = connection != null && world.reaches(this, connection.node);
        if (isReached && connection.isOpen()) {
            if (now >= redoMillis) {
                redoMillis = Long.MAX_VALUE;
                recordReturn();
                hasRegistered = true;
                var _ =
                        connection
                                .node
                                .service()
                                .register(
                                        caller(), role.service(), connection.id, List.of(instance));
            }
            if (connection.silentMillis() >= INTERVAL_MILLIS) {
                connection.hear();
                contactMillis = now;
            }
        }
        mustReconnect |=
                connection == null
                        || (!connection.isOpen() && world.noticesClose(this, connection.node))
                        || connection.silentMillis() > CLIENT_TIMEOUT_MILLIS;
        if (mustReconnect && now >= nextMillis) {
            attempts++;
            long longestMillis =
                    Math.clamp(1_000L << Math.min(attempts, 6), INTERVAL_MILLIS, sdk.pauseMillis);
            nextMillis = now + random.nextLong(longestMillis);
            world.route(this, random, false).ifPresent(node -> reconnect(node, now));
        }
    }

    private void reconnect(SimNode node, long now) {
        if (connection != null && world.reaches(this, connection.node)) {
            connection.close(ConnectionEnd.REPLACED, true);
        }
        path = role.route().path(instance.ip(), random);
        connection = world.connect(this, node, path);
        contactMillis = now;
        redoMillis = now + (hasRegistered ? random.nextLong(sdk.redoMillis) : 0);
        mustReconnect = false;
        attempts = 0;
    }

    private Caller caller() {
        return new Caller(path, sdk.agent, "", "");
    }

    @Override
    public String toString() {
        return "%s of %s (%s, %s, room %d, %s)"
                .formatted(
                        instance.ip(), role.service().name(), sdk, role.route(), role.room(), life);
    }
}
