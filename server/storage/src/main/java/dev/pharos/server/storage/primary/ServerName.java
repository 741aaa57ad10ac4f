package dev.pharos.server.storage.primary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies a server across its restarts. All members of a Galera cluster or of a replication
 * group have the same name, because their data cannot diverge.
 *
 * @param hash is never 0
 */
record ServerName(long hash, boolean isGroup) {
    /** Reads the name, and may end the transaction. */
    static ServerName of(Session session) throws SQLException {
        for (String query : session.dialect().groupNames()) {
            Optional<String> group = find(session, query);
            if (group.isPresent()) {
                return new ServerName(hash(group.get()), true);
            }
        }
        for (String query : session.dialect().serverNames()) {
            Optional<String> name = find(session, query);
            if (name.isPresent()) {
                return new ServerName(hash(name.get()), false);
            }
        }
        throw new SQLException("the server does not tell its name");
    }

    /** Returns the second column, or empty if the server lacks the value or refuses the query. */
    static Optional<String> find(Session session, String query) throws SQLException {
        try {
            return session.find(query, row -> row.text(2)).filter(value -> !value.isEmpty());
        } catch (SQLException e) {
            if (!SqlErrors.isRefusedQuery(e)) {
                throw e;
            }
            session.rollback();
            return Optional.empty();
        }
    }

    static long hash(String text) {
        // A UUID has its version in these bits, so they are never 0.
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getMostSignificantBits();
    }
}
