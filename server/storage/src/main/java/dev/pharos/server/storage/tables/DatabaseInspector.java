package dev.pharos.server.storage.tables;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.DatabaseReport;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Examines the tables that a node would use, and changes nothing. */
public record DatabaseInspector(
        Session session, TableColumns columns, Nacos33Tables newest, boolean isOpenByDefault) {
    private static final String CONFIGS = "config_info";

    /**
     * The timeout for one query. It is long because InnoDB counts rows by reading them, which is
     * slow for a large history.
     */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(10);

    private static final int IPV6_LENGTH = 50;

    private static final List<String> TABLES =
            List.of(
                    CONFIGS,
                    "config_info_gray",
                    "config_info_beta",
                    "config_info_tag",
                    "his_config_info",
                    "tenant_info",
                    "users",
                    "roles",
                    "permissions");

    /**
     * Examines the database. Blocks the caller.
     *
     * @throws IOException with a one-line message that says why the database cannot be read
     */
    public static DatabaseReport inspect(StorageSettings settings) throws IOException {
        Connector connector = new Connector(settings.databases());
        Map<SQLException, String> places = new LinkedHashMap<>();
        while (places.size() < connector.size()) {
            try (Session session = connector.open()) {
                session.waitAtMost(ANSWER_MAX);
                session.set(SessionOption.WAIT_FOR_TABLES);
                session.set(SessionOption.READ_ONLY);
                TableColumns columns = TableColumns.read(session);
                Nacos33Tables newest = new Nacos33Tables(session, columns);
                return new DatabaseInspector(session, columns, newest, settings.isOpenByDefault())
                        .report(connector.place());
            } catch (SQLException e) {
                places.put(e, connector.place());
                connector.use((connector.index() + 1) % connector.size());
            }
        }
        SQLException failure = SqlErrors.mostUseful(places.keySet());
        throw new PhrasedException(
                new Phrase("{database} cannot be read: {reason}")
                        .with("database", places.getOrDefault(failure, ""))
                        .with("reason", SqlErrors.phrase(failure)),
                failure);
    }

    private DatabaseReport report(String place) throws SQLException {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (String table : TABLES) {
            if (columns.has(table)) {
                counts.put(table, session.number("SELECT COUNT(*) FROM " + table));
            }
        }
        String server = session.query(session.dialect().version(), row -> row.text(1)).getFirst();
        List<Phrase> obstacles = obstacles();
        return new DatabaseReport(
                place,
                server,
                newest.sign().isPresent() ? Phrase.of("Nacos 3.3") : schema(),
                counts,
                new OddRowSearch(session, columns).findAll(newest),
                columns.has("users") && columns.has("roles")
                        ? AccountTables.users(session)
                        : List.of(),
                obstacles,
                obstacles.isEmpty() ? steps() : List.of());
    }

    /**
     * Returns a note if the time zone in the JDBC URL differs from the database's time zone. The
     * note says which zone the node will use.
     */
    private Optional<Phrase> ofZones() throws SQLException {
        if (columns.urlZone().zone().isEmpty()) {
            return Optional.empty();
        }
        String offset =
                session.dialect().secondsInUtc("NOW()")
                        + " - "
                        + session.dialect().seconds("NOW()");
        ZoneOffset own = ZoneOffset.ofTotalSeconds((int) session.number("SELECT " + offset));
        Instant now =
                Instant.ofEpochSecond(session.number("SELECT " + session.dialect().nowSeconds()));
        boolean isForConfigs = columns.configZone().zone().isPresent();
        ZoneId zone = columns.urlZone().zone().get();
        if (zone.getRules().getOffset(now).equals(own)) {
            return Optional.empty();
        }
        Phrase rows =
                isForConfigs
                        ? new Phrase("configurations and their history")
                        : new Phrase("the history");
        Phrase note =
                new Phrase(
                        "writes the times of {rows} in the time zone {zone} from the JDBC URL, as"
                                + " Nacos does; the database itself uses {own}");
        return Optional.of(
                note.with("rows", rows)
                        .with("zone", zone)
                        .with("own", ZoneId.ofOffset("UTC", own)));
    }

    /**
     * Returns the range of Nacos versions that could have created these tables. It checks the
     * columns and tables that differ between the versions.
     */
    private Phrase schema() {
        if (!columns.has(CONFIGS)) {
            return new Phrase("none");
        }
        return switch (columns.dialect()) {
            case MYSQL -> mysqlSchema();
            case POSTGRESQL -> postgresqlSchema();
        };
    }

    private Phrase postgresqlSchema() {
        if (!columns.has("config_info_gray")) {
            return new Phrase("a PostgreSQL plugin for Nacos 2.4 or older");
        }
        return columns.has("config_info_beta")
                ? new Phrase("a PostgreSQL plugin for Nacos 2.5 to 3.1")
                : Phrase.of("Nacos 3.2");
    }

    private Phrase mysqlSchema() {
        if (Nacos33Tables.hasAiResources(columns)) {
            return Phrase.of("Nacos 3.2");
        }
        if (columns.has("config_info_gray")) {
            return columns.has("config_info_beta")
                    ? Phrase.of("Nacos 2.5.0")
                    : new Phrase("Nacos 2.5.1 to 3.0");
        }
        long key = columns.length(CONFIGS, "encrypted_data_key");
        if (key > 0) {
            return key == TableColumns.KEY_LENGTH
                    ? Phrase.of("Nacos 2.4")
                    : new Phrase("Nacos 2.1 to 2.3");
        }
        if (columns.length(CONFIGS, "src_ip") >= IPV6_LENGTH) {
            return new Phrase("Nacos 1.4.1 to 2.0");
        }
        return columns.has("permissions")
                ? new Phrase("Nacos 1.2 to 1.4.0")
                : Phrase.of("Nacos 1.1");
    }

    /** Returns the reasons why a node would stop, or would refuse all changes. */
    private List<Phrase> obstacles() throws SQLException {
        if (!columns.has(CONFIGS) || !columns.has("his_config_info")) {
            return List.of(
                    new Phrase("stops, because Nacos' tables are missing; {remedy}")
                            .with("remedy", session.dialect().missingTablesRemedy()));
        }
        if (columns.lack().isPresent()) {
            return List.of(
                    new Phrase("stops, because the database {lack}")
                            .with("lack", columns.lack().get()));
        }
        List<Phrase> obstacles = new ArrayList<>();
        Phrase stop = new Phrase("stops, because {problem}");
        List<Finding> problems = new ArrayList<>(newest.obstacles());
        newest.undecidedLogins(isOpenByDefault).ifPresent(problems::addFirst);
        for (Finding one : problems) {
            obstacles.add(stop.with("problem", new FindingException(one).phrase()));
        }
        if (!OwnTables.exist(session, columns)
                && session.hasRows(session.dialect().refusesCreation())) {
            obstacles.add(
                    new Phrase(
                                    "stops, because the account may not create tables. Have an"
                                            + " administrator run: {sql}")
                            .with("sql", OwnTables.forAdministrator(session)));
        }
        Phrase refusal = new Phrase("refuses changes, because {reason}");
        Sequences.missingPrivileges(session)
                .map(reason -> refusal.with("reason", reason))
                .ifPresent(obstacles::add);
        return obstacles;
    }

    private List<Phrase> steps() throws SQLException {
        List<Phrase> steps = new ArrayList<>();
        steps.add(ofOwnTables());
        Phrase warning = new Phrase("warns that {problem}");
        for (Finding one : newest.findings()) {
            steps.add(warning.with("problem", new FindingException(one).phrase()));
        }
        if (isOpenByDefault) {
            steps.add(
                    new Phrase(
                            "serves clients without a login. If your Nacos requires logins, set"
                                    + " nacos.core.auth.enabled to true; otherwise set it to"
                                    + " false"));
        }
        ofZones().ifPresent(steps::add);
        Phrase refusal = new Phrase("refuses configurations with {characters}");
        session.each(
                session.dialect().refusedCharacters(),
                row -> steps.add(refusal.with("characters", row.text(1))));
        return steps;
    }

    private Phrase ofOwnTables() throws SQLException {
        if (OwnTables.exist(session, columns)) {
            return new Phrase("uses the tables pharos_state and pharos_change as they are");
        }
        return new Phrase("adds the tables pharos_state and pharos_change, and changes no others");
    }
}
