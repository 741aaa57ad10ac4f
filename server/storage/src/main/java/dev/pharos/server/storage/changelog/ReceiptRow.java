package dev.pharos.server.storage.changelog;

import dev.pharos.core.config.PublicationReceipt;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.List;

/**
 * The row of {@code pharos_state} that records the last attempt to publish a change request. See
 * {@link PublicationReceipt}. Earlier releases ignore this row.
 */
public final class ReceiptRow {

    private static final int ID = 6;

    private ReceiptRow() {}

    /**
     * Reads the number of the last attempt to publish a change request, and whether that attempt
     * was applied. Call this only while the change log is locked.
     */
    public static PublicationReceipt read(Session session) throws SQLException {
        String sql = "SELECT revision, script FROM pharos_state WHERE id = " + ID;
        return session.find(sql, row -> new PublicationReceipt(row.number(1), row.number(2) != 0))
                .orElse(PublicationReceipt.NONE);
    }

    public static void write(WriteBatch batch, PublicationReceipt receipt) {
        batch.add(
                "INSERT INTO pharos_state (id, revision, script) VALUES (?, ?, ?)"
                        + batch.dialect().replacing(List.of("revision", "script")),
                ID,
                receipt.number(),
                receipt.isApplied() ? 1 : 0);
    }
}
