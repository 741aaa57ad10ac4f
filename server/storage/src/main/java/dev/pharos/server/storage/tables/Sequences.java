package dev.pharos.server.storage.tables;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and advances the PostgreSQL sequences that are behind the highest id in their tables. This
 * happens after rows were imported with their ids. New rows would then get ids that are in use, or
 * would be sorted before older rows in the history.
 */
public final class Sequences {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Set<String> TABLES =
            Set.of(
                    "config_info",
                    "config_info_gray",
                    "config_info_beta",
                    "config_info_tag",
                    "config_tags_relation",
                    "his_config_info",
                    "tenant_info",
                    "group_capacity",
                    "tenant_capacity");

    /**
     * Up to this distance, a sequence is advanced by taking values from it. That is slower than
     * setting its value, but needs no extra privilege.
     */
    private static final long SKIPPED_MAX = 500_000;

    /**
     * A query for the last value of the sequence that its parameter names. A new or restarted
     * sequence gives null.
     */
    private static final String LAST_VALUE = "SELECT pg_sequence_last_value(?::regclass)";

    /** A query that takes a number of values from a sequence. It needs only the privilege USAGE. */
    private static final String SKIP_VALUES =
            "SELECT MAX(nextval(?::regclass)) FROM generate_series(1, ?)";

    /**
     * A query that takes a sequence and a privilege. The result is 1 if the account has that
     * privilege.
     */
    private static final String HAS_PRIVILEGE = "SELECT has_sequence_privilege(?, ?)::int";

    /** A query for the statement that grants a privilege on a sequence to the account. */
    private static final String GRANT =
            "SELECT format('GRANT %s ON SEQUENCE %s.%I TO %I;', ?, relnamespace::regnamespace,"
                    + " relname, current_user) FROM pg_class WHERE oid = ?::regclass";

    /** A query that sets the last value of a sequence. It needs the privilege UPDATE. */
    private static final String SET_VALUE = "SELECT setval(?::regclass, ?)";

    private record Sequence(String table, String column, String name) {}

    /** A sequence whose last value is lower than the highest id in its table. */
    record Lagging(String name, long last, long highestId) {}

    private Sequences() {}

    private static List<Sequence> all(Session session) throws SQLException {
        Optional<String> query = session.dialect().sequences();
        if (query.isEmpty()) {
            return List.of();
        }
        return session
                .query(query.get(), row -> new Sequence(row.text(1), row.text(2), row.text(3)))
                .stream()
                .filter(one -> TABLES.contains(one.table()))
                .filter(one -> one.column().equals(TableColumns.idColumn(one.table())))
                .toList();
    }

    private static boolean may(Session session, String privilege, String name) throws SQLException {
        return session.number(HAS_PRIVILEGE, name, privilege) == 1;
    }

    /**
     * Returns a message with the GRANT statements that the account needs before it can insert rows,
     * if it needs any.
     */
    static Optional<Phrase> missingPrivileges(Session session) throws SQLException {
        List<String> grants = new ArrayList<>();
        for (Sequence sequence : all(session)) {
            if (!may(session, "USAGE", sequence.name())) {
                grants.add(grant(session, "USAGE", sequence.name()));
            }
        }
        for (Lagging sequence : lagging(session)) {
            boolean isKnown = sequence.last() > 0 || may(session, "SELECT", sequence.name());
            if (isKnown
                    && sequence.highestId() - sequence.last() > SKIPPED_MAX
                    && !may(session, "UPDATE", sequence.name())) {
                grants.add(grant(session, "UPDATE", sequence.name()));
            }
        }
        return grants.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Phrase(
                                        "the account lacks privileges on sequences (have an"
                                                + " administrator run: {statements})")
                                .with("statements", String.join(" ", grants)));
    }

    /**
     * Fails if the account lacks privileges on the sequences, and otherwise ends the transaction.
     */
    public static void requirePrivileges(Session session) throws SQLException {
        Optional<Phrase> missing = missingPrivileges(session);
        if (missing.isPresent()) {
            throw SqlErrors.denied(missing.get());
        }
        session.rollback();
    }

    private static String grant(Session session, String privilege, String name)
            throws SQLException {
        return session.query(GRANT, row -> row.text(1), privilege, name).getFirst();
    }

    /** Returns the sequences that are behind. Changes nothing. */
    static List<Lagging> lagging(Session session) throws SQLException {
        List<Lagging> lagging = new ArrayList<>();
        for (Sequence sequence : all(session)) {
            if (may(session, "USAGE", sequence.name())) {
                long highestId =
                        session.number(
                                "SELECT MAX(" + sequence.column() + ") FROM " + sequence.table());
                long last = lastValue(session, sequence.name());
                if (last < highestId) {
                    lagging.add(new Lagging(sequence.name(), last, highestId));
                }
            }
        }
        return lagging;
    }

    /** Returns the value before the next value of a sequence, or 0 if that value is unknown. */
    private static long lastValue(Session session, String name) throws SQLException {
        long last = session.number(LAST_VALUE, name);
        return last == 0 && may(session, "SELECT", name)
                ? session.number("SELECT last_value - 1 FROM " + name)
                : last;
    }

    /** Advances each sequence that is behind. A rollback does not undo this. */
    public static void advance(Session session) throws SQLException {
        for (Lagging sequence : lagging(session)) {
            // Takes one value first, because the position of a restarted sequence may be unknown.
            long next = session.number(SKIP_VALUES, sequence.name(), 1);
            long distance = sequence.highestId() - next;
            if (distance > SKIPPED_MAX) {
                session.number(SET_VALUE, sequence.name(), sequence.highestId());
            } else if (distance > 0) {
                session.number(SKIP_VALUES, sequence.name(), distance);
            }
            if (distance >= 0) {
                LOG.info(
                        "advanced the sequence {} to {}, the highest id in its table",
                        sequence.name(),
                        sequence.highestId());
            }
        }
    }
}
