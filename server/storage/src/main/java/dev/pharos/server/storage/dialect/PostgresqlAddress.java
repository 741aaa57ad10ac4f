package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.DatabaseUrls;
import dev.pharos.server.storage.StorageSettings;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;

/**
 * An address of PostgreSQL. Nacos uses the same driver, so the parameters of the URL need no
 * translation.
 */
final class PostgresqlAddress {
    static final String PREFIX = "jdbc:postgresql:";

    /**
     * The logger of the driver. It is turned off, because it would print an invalid URL with its
     * password.
     */
    private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");

    /** The default parameters, which the operator's URL can override. Times are in seconds. */
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "ApplicationName",
                    "Pharos",
                    "connectTimeout",
                    "1",
                    "socketTimeout",
                    "3",
                    "hostRecheckSeconds",
                    "1",
                    "prepareThreshold",
                    "5",
                    // The details of an error can quote a row, and the row can contain a secret.
                    "logServerErrorDetail",
                    "false");

    /** The parameters that Pharos ignores, because they would change how its statements run. */
    private static final Set<String> FIXED =
            Set.of("autosave", "preferQueryMode", "readOnly", "stringtype");

    /**
     * Matches a timeout that was copied from a MySQL URL, which has milliseconds. As a number of
     * seconds, it would delay a failover by many minutes.
     */
    private static final Pattern MILLISECONDS = Pattern.compile("(connect|socket)Timeout=\\d{4,}");

    private static final Pattern MYSQL_TLS = Pattern.compile("(use|require)SSL=true|sslMode=.*");

    /** Matches one name in a list of schemas. The name may be quoted. */
    private static final Pattern SCHEMA = Pattern.compile("\"([^\"]+)\"|[^,\\s]+");

    private final String url;
    private final Properties properties;
    private final List<String> ignored = new ArrayList<>();
    private final List<String> selectSchema;
    private final int prepareThreshold;

    PostgresqlAddress(StorageSettings.Database database) {
        this.url = url(database);
        this.properties = parse(database);
        for (String name : new TreeSet<>(properties.stringPropertyNames())) {
            String parameter = name + "=" + properties.getProperty(name);
            if (MILLISECONDS.matcher(parameter).matches()) {
                ignored.add(parameter + " (which means seconds in PostgreSQL)");
                properties.remove(name);
            } else if (PGProperty.forName(name) == null || FIXED.contains(name)) {
                ignored.add(
                        MYSQL_TLS.matcher(parameter).matches()
                                ? name + " (use sslmode=require to enforce TLS)"
                                : name);
                properties.remove(name);
            }
        }
        DEFAULTS.forEach(properties::putIfAbsent);

        // The driver would send currentSchema as a startup parameter, which PgBouncer refuses.
        // So each transaction sets the schema.
        this.selectSchema = searchPath(Objects.toString(properties.remove("currentSchema"), ""));
        String threshold = String.valueOf(properties.setProperty("prepareThreshold", "0"));
        this.prepareThreshold = threshold.matches("\\d{1,6}") ? Integer.parseInt(threshold) : 0;
    }

    /** Returns the URL without its parameters. */
    private static String url(StorageSettings.Database database) {
        return database.url().strip().replaceFirst("(?s)\\?.*", "");
    }

    private static Properties parse(StorageSettings.Database database) {
        DRIVER_LOG.setLevel(Level.OFF);
        Properties account = new Properties();
        account.setProperty("user", database.user());
        if (!database.password().isEmpty()) {
            account.setProperty("password", database.password());
        }
        Properties parsed = Driver.parseURL(database.url().strip(), account);
        if (parsed == null
                || parsed.getProperty("PGHOST", "").contains("@")
                || url(database).contains("=")) {
            throw new InvalidUrlException(
                    new Phrase(
                                    "the URL of the database {place} is invalid (expected:"
                                            + " jdbc:postgresql://HOST:PORT/DATABASE?NAME=VALUE,"
                                            + " with %25 for each percent sign. Put the account in"
                                            + " db.user and db.password)")
                            .with("place", DatabaseUrls.place(database.url())));
        }
        return parsed;
    }

    /**
     * Returns the statements that select these schemas. A name without quotes is changed to lower
     * case, as in SQL.
     */
    private List<String> searchPath(String schemas) {
        String quoted =
                SCHEMA.matcher(schemas)
                        .results()
                        .map(
                                name ->
                                        Objects.requireNonNullElse(
                                                name.group(1),
                                                name.group().toLowerCase(Locale.ROOT)))
                        .map(Dialect.POSTGRESQL::quote)
                        .collect(Collectors.joining(", "));
        return quoted.isEmpty() ? List.of() : List.of("SET LOCAL search_path = " + quoted);
    }

    /** The address has no time zone, because the driver gives each session the zone of the JVM. */
    DatabaseAddress address() {
        return new DatabaseAddress(
                Dialect.POSTGRESQL,
                DatabaseUrls.place(url),
                selectSchema,
                Optional.empty(),
                List.copyOf(ignored),
                this::connect);
    }

    private Connection connect() throws SQLException {
        Connection connection = DriverManager.getConnection(url, properties);
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT length(''::text) IS NULL, pg_backend_pid()")) {
            row.next();
            if (row.getBoolean(1)) {
                throw new UnsupportedDatabaseException(
                        new Phrase(
                                "it turns empty strings into NULL, so it cannot store the public"
                                        + " namespace (expected: a database in PostgreSQL mode, not"
                                        + " in Oracle mode)"));
            }
            // Lets the server keep prepared statements only on a direct connection. A pooler such
            // as PgBouncer can lose them. At the login, a pooler reports its own process id,
            // which differs from pg_backend_pid().
            PGConnection driver = connection.unwrap(PGConnection.class);
            if (driver.getBackendPID() == row.getLong(2)) {
                driver.setPrepareThreshold(prepareThreshold);
            }
            return connection;
        } catch (SQLException e) {
            connection.abort(Runnable::run);
            throw e;
        }
    }
}
