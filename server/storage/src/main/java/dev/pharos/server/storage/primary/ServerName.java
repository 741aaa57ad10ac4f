package dev.pharos.server.storage.primary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies a server across its restarts. All working members of a Galera cluster or of a
 * replication group have the same name, because their data cannot diverge.
 */
final class ServerName {
    private ServerName() {}

    /** Returns a hash of the name, which is never 0. May end the transaction. */
    static long of(Session session, Role role) throws SQLException {
        List<String> queries =
                role == Role.MEMBER
                        ? List.of(Role.GALERA, Role.GROUP)
                        : session.dialect().serverNames();
        for (String query : queries) {
            Optional<String> name = find(session, query);
            if (name.isPresent()) {
                return hash(name.get());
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
