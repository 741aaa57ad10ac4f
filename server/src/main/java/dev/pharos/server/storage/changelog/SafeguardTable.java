package dev.pharos.server.storage.changelog;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.spi.store.SafeguardStore;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.mysql.SqlFailures;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The table {@code pharos_safeguard}. It is created when the first safeguard is stored, so an
 * account that may not create tables needs it only then.
 *
 * @param refusal returns why this node may not use the database now
 */
public record SafeguardTable(Connector connector, Supplier<Optional<Fault>> refusal)
        implements SafeguardStore {

    /**
     * Rows have random ids and no other key, so a row that a node adds while a dump is loaded
     * cannot make that dump fail.
     */
    private static final String CREATE =
            "CREATE TABLE IF NOT EXISTS pharos_safeguard (id bigint NOT NULL PRIMARY KEY, kind"
                    + " varchar(32) NOT NULL, namespace_id varchar(128) NOT NULL) ENGINE=InnoDB"
                    + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";

    private interface Work<T> {
        T run(Session session) throws SQLException;
    }

    @Override
    public Set<Safeguard> read() {
        return inSession(
                session -> {
                    Set<Safeguard> found = new HashSet<>();
                    // Rows of unknown kinds are left out; a later release may write them.
                    if (exists(session)) {
                        session.each(
                                "SELECT kind, namespace_id FROM pharos_safeguard",
                                row -> {
                                    for (Safeguard.Kind kind : Safeguard.Kind.values()) {
                                        if (kind.name().equals(row.text(1))) {
                                            found.add(
                                                    new Safeguard(kind, Namespace.of(row.text(2))));
                                        }
                                    }
                                });
                    }
                    return found;
                });
    }

    @Override
    public void add(Safeguard safeguard) {
        inSession(
                session -> {
                    ChangeLog.requireWritable(session);
                    if (!exists(session)) {
                        session.update(CREATE);
                    }
                    return session.update(
                            "INSERT INTO pharos_safeguard (id, kind, namespace_id) VALUES (?, ?,"
                                    + " ?)",
                            new SecureRandom().nextLong(),
                            safeguard.kind().name(),
                            safeguard.namespace().id());
                });
    }

    @Override
    public void remove(Safeguard safeguard) {
        inSession(
                session -> {
                    ChangeLog.requireWritable(session);
                    return exists(session)
                            ? session.update(
                                    "DELETE FROM pharos_safeguard WHERE kind = ? AND namespace_id ="
                                            + " ?",
                                    safeguard.kind().name(),
                                    safeguard.namespace().id())
                            : 0;
                });
    }

    private static boolean exists(Session session) throws SQLException {
        return !session.query(
                        "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE()"
                                + " AND table_name = 'pharos_safeguard'",
                        row -> row.number(1))
                .isEmpty();
    }

    private <T> T inSession(Work<T> work) {
        Optional<Fault> refused = refusal.get();
        if (refused.isPresent()) {
            throw new FaultException(refused.get());
        }
        try (Session session = connector.open(() -> {})) {
            T result = work.run(session);
            session.commit();
            return result;
        } catch (SQLException e) {
            throw new FaultException(
                    SqlFailures.isDenied(e)
                            ? new Fault.Denied(
                                    "use", "the table pharos_safeguard: " + SqlFailures.message(e))
                            : new Fault.Unavailable(
                                    "the database "
                                            + connector.place()
                                            + " failed: "
                                            + SqlFailures.message(e),
                                    "try again when it works"));
        }
    }
}
