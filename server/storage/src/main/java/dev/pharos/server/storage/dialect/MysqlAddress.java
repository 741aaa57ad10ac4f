package dev.pharos.server.storage.dialect;

import static dev.pharos.server.storage.dialect.MysqlTls.ENCRYPTED;
import static dev.pharos.server.storage.dialect.MysqlTls.PLAIN;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.StorageSettings;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An address of MySQL or MariaDB.
 *
 * <p>The URL can set the encryption mode. By default, connections are encrypted if the server
 * supports that, as with MySQL's own driver. If the URL has no TLS parameter, connections to a
 * server on this machine are encrypted only if the server requires that, because encryption triples
 * the time of a short query.
 */
final class MysqlAddress {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    private final MysqlUrl url;
    private final Properties properties = new Properties();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** The encryption modes to try. The mode that worked most recently comes first. */
    private volatile List<String> modes;

    MysqlAddress(StorageSettings.Database database) {
        this.url = MysqlUrl.of(database.url());
        properties.putAll(url.parameters());
        properties.setProperty("allowMultiQueries", "true");
        properties.setProperty("tlsSocketType", StrictTlsPlugin.TYPE);
        properties.setProperty("user", database.user());
        properties.setProperty("password", database.password());
        String mode = properties.getProperty(MysqlUrl.SSL_MODE);
        if (mode != null) {
            modes = List.of(mode);
        } else {
            modes = url.isLocal() ? List.of(PLAIN, ENCRYPTED) : List.of(ENCRYPTED, PLAIN);
        }
    }

    DatabaseAddress address() {
        return new DatabaseAddress(
                Dialect.MYSQL,
                url.place(),
                List.of(),
                url.zone(),
                url.ignored(),
                () -> connectInAnyMode(url.url()));
    }

    private Connection connectInAnyMode(String target) throws SQLException {
        if (url.mentionsTls() && !properties.containsKey(MysqlUrl.SSL_MODE)) {
            return connectPreferringTls(target);
        }
        List<String> now = modes;
        try {
            return connect(target, now.getFirst());
        } catch (SQLException e) {
            if (now.size() == 1 || !isOfEncryption(e, now.getFirst())) {
                throw e;
            }
            try {
                Connection connection = connect(target, now.getLast());
                modes = now.reversed();
                return connection;
            } catch (SQLException second) {
                // Both modes have failed. If the first attempt failed only because the server has
                // no TLS, report the second error.
                throw SqlErrors.isEncryptionMissing(e)
                        ? second
                        : SqlErrors.mostUseful(List.of(e, second));
            }
        }
    }

    /**
     * Connects without TLS only if the server does not offer it. A failed handshake is an error.
     */
    private Connection connectPreferringTls(String target) throws SQLException {
        try {
            return connect(target, ENCRYPTED);
        } catch (SQLException e) {
            if (!SqlErrors.offersNoTls(e)) {
                throw e;
            }
        }
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "{}",
                    new Phrase(
                                    "the database {place} does not offer TLS, so the"
                                            + " connection is not encrypted; to forbid this, add"
                                            + " sslMode=REQUIRED to its URL")
                            .with("place", url.place()));
        }
        return connect(target, PLAIN);
    }

    private Connection connect(String target, String mode) throws SQLException {
        Properties all = new Properties();
        all.putAll(properties);
        all.setProperty(MysqlUrl.SSL_MODE, mode);
        try {
            return DriverManager.getConnection(target, all);
        } catch (SQLException e) {
            throw SqlErrors.explainLogin(e);
        }
    }

    private static boolean isOfEncryption(SQLException e, String mode) {
        return mode.equals(PLAIN)
                ? SqlErrors.mayDemandEncryption(e)
                : SqlErrors.isEncryptionMissing(e);
    }
}
