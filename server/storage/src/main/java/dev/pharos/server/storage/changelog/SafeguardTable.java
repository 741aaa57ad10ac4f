package dev.pharos.server.storage.changelog;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.spi.store.SafeguardStore;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The table {@code pharos_safeguard}, which records the namespaces that are protected or have a
 * syntax check.
 *
 * <p>The table is created when its first row is written. Until then, the database account does not
 * need the right to create it.
 *
 * @param refusal supplies the reason why this node may not use the database now, if there is one
 */
public record SafeguardTable(Connector connector, Supplier<Optional<Fault>> refusal)
        implements SafeguardStore {

    /**
     * Creates the table. Its only unique key is a random id. So loading a SQL dump cannot fail with
     * a duplicate key, even if a node adds a row at the same time.
     */
    private static final String CREATE =
            "CREATE TABLE IF NOT EXISTS pharos_safeguard (id bigint NOT NULL PRIMARY KEY, kind"
                    + " varchar(32) NOT NULL, namespace_id varchar(128) NOT NULL)";

    static String creation(Dialect dialect) {
        return CREATE + dialect.textTableOptions();
    }

    @Override
    public Set<Safeguard> read() {
        return inSession(SafeguardTable::readAll);
    }

    private static Set<Safeguard> readAll(Session session) throws SQLException {
        Set<Safeguard> found = new HashSet<>();
        if (exists(session)) {
            session.each(
                    "SELECT kind, namespace_id FROM pharos_safeguard", row -> collect(row, found));
        }
        return found;
    }

    /**
     * Adds the {@link Safeguard} from a row to the set. Ignores rows of an unknown kind, which a
     * later release may have written.
     */
    private static void collect(ResultRow row, Set<Safeguard> found) throws SQLException {
        for (Safeguard.Kind kind : Safeguard.Kind.values()) {
            if (kind.name().equals(row.text(1))) {
                found.add(new Safeguard(kind, Namespace.of(row.text(2))));
            }
        }
    }

    @Override
    public void add(Safeguard safeguard) {
        inSession(
                session -> {
                    session.requireWritable();
                    if (!exists(session)) {
                        session.update(creation(session.dialect()));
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
        String delete = "DELETE FROM pharos_safeguard WHERE kind = ? AND namespace_id = ?";
        String kind = safeguard.kind().name();
        String namespace = safeguard.namespace().id();
        inSession(
                session -> {
                    session.requireWritable();
                    return exists(session) ? session.update(delete, kind, namespace) : 0;
                });
    }

    private static boolean exists(Session session) throws SQLException {
        return session.hasRows(session.dialect().findTable("pharos_safeguard"));
    }

    private <T> T inSession(Session.Task<T> work) {
        FaultException.throwIfPresent(refusal.get());
        try (Session session = connector.open()) {
            T result = work.run(session);
            session.commit();
            return result;
        } catch (SQLException e) {
            Phrase reason = SqlErrors.phrase(e);
            if (SqlErrors.DENIED.match(e)) {
                throw FaultException.denied(
                        new Phrase("use"),
                        new Phrase("the table pharos_safeguard: {reason}").with("reason", reason));
            }
            throw FaultException.unavailable(
                    new Phrase("the database {place} failed: {reason}")
                            .with("place", connector.place())
                            .with("reason", reason),
                    new Phrase("try again when the database is available"));
        }
    }
}
