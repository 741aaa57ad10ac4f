package dev.pharos.testkit.simulation;

import static dev.pharos.testkit.simulation.SimClient.CALLER;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ConnectionEnd;
import dev.pharos.core.naming.HealthCheckState.Result;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.service.naming.HeartbeatRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A provider behind a proxy, with the timing of the official Java client 1.4 or 2.5. */
final class SimProvider {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final long INTERVAL_MILLIS = 5_000;

    /** After this silence, three health checks have failed, and the client reconnects. */
    private static final long CLIENT_TIMEOUT_MILLIS = 14_000;

    /** After these silences, the gRPC server reports the connection, and closes it. */
    private static final long UNUSUAL_MILLIS = 7_000;

    private static final long SERVER_TIMEOUT_MILLIS = 25_000;

    /** The state of the provider's process, with the result of a connection to its port. */
    enum Life {
        ALIVE(Result.ALIVE),
        FROZEN(Result.ALIVE),
        KILLED(Result.REFUSED),
        MACHINE_DEAD(Result.NO_RESPONSE);

        final Result port;

        Life(Result port) {
            this.port = port;
        }
    }

    final ServiceName service;
    final Instance instance;
    final boolean sendsHeartbeats;
    private final OutageRun run;
    private final VirtualTime time;
    private Life life = Life.ALIVE;
    private SimNode node;
    private ClientId connection;
    private int connections;
    private long heardMillis;
    private long nextMillis;
    private long redoMillis = Long.MAX_VALUE;
    private boolean hasGivenUp;

    SimProvider(OutageRun run, VirtualTime time, ServiceName service, String ip, boolean beats) {
        this.run = run;
        this.time = time;
        this.service = service;
        this.instance = Instance.at(service, ip, 80);
        this.sendsHeartbeats = beats;
        time.after(time.between(Duration.ZERO, Duration.ofSeconds(5)), this::tick);
    }

    Life life() {
        return life;
    }

    ClientId connection() {
        return connection;
    }

    boolean isConnectedTo(SimNode at) {
        return connection != null && node == at;
    }

    Optional<Duration> unusualSilence() {
        return Optional.of(Duration.ofMillis(time.millis() - heardMillis))
                .filter(silence -> silence.toMillis() > UNUSUAL_MILLIS);
    }

    /** Changes the state of the process. A killed process loses its connection. */
    void become(Life next) {
        life = next;
        if (next == Life.KILLED) {
            close(ConnectionEnd.BROKEN);
        }
    }

    /** Deregisters at a node over a new connection, and ends. The port stays open. */
    void deregisterAt(SimNode at) {
        life = Life.FROZEN;
        if (sendsHeartbeats) {
            at.service().deregister(CALLER, service, instance.ip(), instance.port(), true);
        } else {
            at.service().deregister(CALLER, service, nextConnection(), List.of(instance.address()));
        }
    }

    /** Ends the connection, if the provider has a connection. */
    void close(ConnectionEnd end) {
        if (connection != null) {
            if (node.isAlive()) {
                node.service().disconnect(connection, end);
            }
            connection = null;
            nextMillis = time.millis();
        }
    }

    private void tick() {
        time.after(TICK, this::tick);
        long now = time.millis();
        if (connection != null && !node.isAlive()) {
            close(ConnectionEnd.BROKEN);
        }
        if (life == Life.ALIVE && sendsHeartbeats) {
            beat(now);
        } else if (life == Life.ALIVE) {
            keepConnected(now);
        }
        if (connection != null && !node.isPaused() && now - heardMillis >= SERVER_TIMEOUT_MILLIS) {
            close(ConnectionEnd.TIMED_OUT);
        }
    }

    private void beat(long now) {
        if (now >= nextMillis) {
            nextMillis = now + INTERVAL_MILLIS;
            var beat = new HeartbeatRequest(instance.address(), Optional.of(instance));
            run.route(this).ifPresent(at -> at.service().heartbeat(CALLER, service, beat));
        }
    }

    private void keepConnected(long now) {
        hasGivenUp |= connection == null || now - heardMillis > CLIENT_TIMEOUT_MILLIS;
        if (connection != null && run.isOpen(this) && !node.isPaused()) {
            if (now >= redoMillis) {
                redoMillis = Long.MAX_VALUE;
                node.service().register(CALLER, service, connection, List.of(instance));
            }
            if (now - heardMillis >= INTERVAL_MILLIS) {
                heardMillis = now;
            }
        }
        if (hasGivenUp && now >= nextMillis) {
            nextMillis = now + time.random().nextLong(INTERVAL_MILLIS);
            run.route(this).ifPresent(at -> reconnect(at, now));
        }
    }

    private void reconnect(SimNode at, long now) {
        close(ConnectionEnd.REPLACED);
        node = at;
        connection = nextConnection();
        heardMillis = now;
        redoMillis = now + time.random().nextLong(3_000);
        hasGivenUp = false;
    }

    private ClientId nextConnection() {
        return ClientId.connection(instance.ip() + "-" + ++connections);
    }
}
