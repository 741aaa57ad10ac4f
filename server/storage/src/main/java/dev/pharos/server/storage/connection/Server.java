package dev.pharos.server.storage.connection;

import java.sql.SQLException;

/**
 * The server process that a connection leads to.
 *
 * @param process a text that differs between two running servers
 */
public record Server(String process, boolean isWritable) {
    public static Server of(Session session) throws SQLException {
        return session.query(
                        session.dialect().describeServer(),
                        row -> new Server(row.text(1), row.number(2) != 0))
                .getFirst();
    }
}
