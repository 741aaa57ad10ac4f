package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.primary.ServerChoice;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Detects that the database address now leads to a different writable server. After a failover, a
 * proxy or a DNS name directs new connections to the new master, but existing connections stay with
 * the old master. Without this check, the node would use the old master for as long as that server
 * runs. The check also notices a server that has lost its role.
 *
 * <p>Each check opens a new connection. So the checks also notice a database that refuses new
 * connections while it keeps the open ones, for example after a change of the password.
 *
 * <p>Thread-safe. The checks run as blocking background tasks.
 */
final class NewConnectionCheck implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** The number of failed checks in a row that the operator is told about. */
    private static final int FAILURES_NEEDED = 2;

    private final NodeRuntime runtime;
    private final BooleanSupplier isWorking;
    private final Connector connector;
    private final ServerChoice choice;

    /**
     * The database server that {@link DatabaseWorker} is connected to. Its name and read-only state
     * were read when the connection was opened.
     */
    private volatile Optional<Server> connected = Optional.empty();

    private volatile boolean hasSwitched;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile Optional<Finding> refusal = Optional.empty();
    private final RepeatingTimer timer = new RepeatingTimer();

    /**
     * Creates a watch for the database address of this connector.
     *
     * @param isWorking tells whether the open connection of {@link DatabaseWorker} works
     */
    NewConnectionCheck(
            NodeRuntime runtime,
            Connector connector,
            BooleanSupplier isWorking,
            ServerChoice choice) {
        this.choice = choice;
        this.isWorking = isWorking;
        this.runtime = runtime;
        this.connector = connector;
    }

    /** Records which database server a new connection of {@link DatabaseWorker} leads to. */
    void connected(Session session) throws SQLException {
        connected = Optional.of(Server.of(session));
        hasSwitched = false;
        forgetFailures();
    }

    /** Records that {@link DatabaseWorker} has closed its connection. */
    void disconnected() {
        connected = Optional.empty();
    }

    /**
     * Returns whether the address now leads to another server, so that {@link DatabaseWorker}
     * should reconnect.
     */
    boolean hasSwitched() {
        return hasSwitched;
    }

    /** Returns the problem to report while the database refuses new connections. */
    Optional<Finding> finding() {
        return refusal;
    }

    /** Starts the periodic checks. */
    void start() {
        timer.start(runtime, INTERVAL, runtime.tasks(), () -> connected.ifPresent(this::check));
    }

    private void check(Server before) {
        choice.askPeers();
        try (Session session = connector.open()) {
            Server now = Server.of(session);
            if (now.isWritable() && !now.equals(before)) {
                hasSwitched = true;
            } else if (now.equals(before)) {
                choice.checkRole(session);
            }
            forgetFailures();
        } catch (SQLException e) {
            if (!isWorking.getAsBoolean()) {
                // DatabaseWorker reports the outage of its own connection.
                forgetFailures();
            } else if (failures.incrementAndGet() >= FAILURES_NEEDED) {
                refusal = Optional.of(findingOf(e));
            }
        }
    }

    private void forgetFailures() {
        failures.set(0);
        refusal = Optional.empty();
    }

    private Finding findingOf(SQLException failure) {
        FindingKind kind =
                switch (SqlErrors.findingOf(failure)) {
                    case DATABASE_DENIED -> FindingKind.NEW_CONNECTIONS_DENIED;
                    case CONNECTIONS_EXHAUSTED -> FindingKind.NEW_CONNECTIONS_EXHAUSTED;
                    default -> FindingKind.NEW_CONNECTIONS_FAIL;
                };
        Phrase reason =
                new Phrase("{place}: {message}")
                        .with("place", connector.place())
                        .with("message", SqlErrors.phrase(failure));
        return kind.at(DatabaseStatus.PLACE).with("reason", reason);
    }

    @Override
    public void close() {
        timer.close();
    }
}
