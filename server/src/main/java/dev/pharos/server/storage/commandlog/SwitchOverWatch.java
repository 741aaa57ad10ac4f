package dev.pharos.server.storage.commandlog;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects that the database address now leads to a different writable server. After a failover, a
 * proxy or a DNS name directs new connections to the new master, but existing connections stay with
 * the old master. Without this check, the node would use the old master for as long as that server
 * runs.
 *
 * <p>Thread-safe. The checks run as blocking background tasks.
 */
final class SwitchOverWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final NodeRuntime runtime;
    private final Connector connector;

    /**
     * The database server that {@link DatabaseLog} is connected to. Its name and read-only state
     * were read when the connection was opened.
     */
    private volatile Optional<Server> connected = Optional.empty();

    private volatile boolean hasSwitched;
    private final RepeatingTimer timer = new RepeatingTimer();

    private record Server(String name, boolean isWritable) {
        static Server of(Session session) throws SQLException {
            return session.query(
                            session.dialect().describeServer(),
                            row -> new Server(row.text(1), row.number(2) != 0))
                    .getFirst();
        }
    }

    /** Creates a watch for the database address of this connector. */
    SwitchOverWatch(NodeRuntime runtime, Connector connector) {
        this.runtime = runtime;
        this.connector = connector;
    }

    /** Records which database server a new connection of {@link DatabaseLog} leads to. */
    void connected(Session session) throws SQLException {
        connected = Optional.of(Server.of(session));
        hasSwitched = false;
    }

    /** Records that {@link DatabaseLog} has closed its connection. */
    void disconnected() {
        connected = Optional.empty();
    }

    /**
     * Returns whether the address now leads to another server, so that {@link DatabaseLog} should
     * reconnect.
     */
    boolean hasSwitched() {
        return hasSwitched;
    }

    /** Starts the periodic checks. */
    void start() {
        timer.start(runtime, INTERVAL, runtime.tasks(), () -> connected.ifPresent(this::check));
    }

    private void check(Server before) {
        try (Session session = connector.open()) {
            Server now = Server.of(session);
            if (now.isWritable() && !now.equals(before)) {
                hasSwitched = true;
            }
        } catch (SQLException _) {
            // A failed check is ignored. If the database is really down, DatabaseLog notices it on
            // its own connection and reports it.
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
