package dev.pharos.server.storage.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.DatabaseUrls;
import java.net.URLDecoder;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates a JDBC URL that was written for MySQL's driver into a URL for the MariaDB driver that
 * Pharos ships.
 *
 * @param url the URL without its parameters
 * @param parameters the parameters that the MariaDB driver understands
 * @param zone the time zone that Nacos would use for times with this URL, or empty for the
 *     database's zone
 * @param ignored the names of the parameters that Pharos ignores
 * @param mentionsTls whether the URL has any TLS parameter
 */
public record MysqlUrl(
        String url,
        Properties parameters,
        Optional<ZoneId> zone,
        List<String> ignored,
        boolean mentionsTls) {
    /**
     * The name of the parameter that sets the TLS mode. It is missing from {@link #parameters} if
     * the URL has no mode, or has the mode {@code PREFERRED}.
     */
    static final String SSL_MODE = "sslMode";

    private static final String PREFIX = "jdbc:mysql://";
    private static final String PRESENT_PREFIX = "jdbc:mariadb://";
    private static final Pattern SEVERAL_SERVERS =
            Pattern.compile(
                    "jdbc:(mysql|mariadb):(loadbalance|replication|sequential|failover)://");
    private static final Pattern LOCAL =
            Pattern.compile(PRESENT_PREFIX + "(localhost|127\\.[0-9.]+|\\[::1])?(:\\d+)?/.*");

    /** The default parameters, which the operator's URL can override. */
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "connectTimeout", "1000",
                    "socketTimeout", "3000",
                    // Without this parameter, the first login to MySQL 8 works only over TLS.
                    "allowPublicKeyRetrieval", "true");

    /** Maps the parameter names of MySQL's driver to the names of the MariaDB driver. */
    private static final Map<String, String> NAMES =
            Map.ofEntries(
                    entry("allowPublicKeyRetrieval", "allowPublicKeyRetrieval"),
                    entry("connectTimeout", "connectTimeout"),
                    entry("connectionAttributes", "connectionAttributes"),
                    entry("localSocketAddress", "localSocketAddress"),
                    entry("serverRSAPublicKeyFile", "serverRsaPublicKeyFile"),
                    entry("sessionVariables", "sessionVariables"),
                    entry("socketTimeout", "socketTimeout"),
                    entry("tcpKeepAlive", "tcpKeepAlive"),
                    entry("useCompression", "useCompression"));

    /** One parameter of a host in the form {@code address=(host=db)(requireSSL=true)}. */
    private static final Pattern OF_HOST = Pattern.compile("\\(\\s*(\\w+)\\s*=([^)]*)\\)");

    /** The older and the newer name of the parameter for the time zone. */
    private static final List<String> ZONES = List.of("serverTimezone", "connectionTimeZone");

    /**
     * The URL parameters that Pharos silently ignores. They control behavior that cannot be
     * configured in Pharos.
     */
    private static final Set<String> GIVEN =
            Set.of(
                    "autoReconnect", // A lost connection is always reopened.
                    "characterEncoding", // All texts are sent as utf8mb4.
                    "characterSetResults",
                    "connectionCollation",
                    "failOverReadOnly",
                    "nullCatalogMeansCurrent",
                    "rewriteBatchedStatements",
                    "useJDBCCompliantTimezoneShift",
                    "useLegacyDatetimeCode",
                    "useUnicode",
                    "zeroDateTimeBehavior");

    /**
     * Translates a URL. Throws {@code IllegalArgumentException} if it is not the URL of a single
     * MySQL or MariaDB server.
     */
    public static MysqlUrl of(String text) {
        String given = text.strip();
        if (SEVERAL_SERVERS.matcher(given).lookingAt()) {
            throw new InvalidUrlException(
                    new Phrase(
                                    "{url} (expected: one URL that begins with {prefix} for each"
                                            + " server. For two servers, set db.url.0, db.url.1 and"
                                            + " db.num=2. The node uses the server that is"
                                            + " writable)")
                            .with("url", given.replaceFirst("(?s)//.*", "//…"))
                            .with("prefix", PREFIX));
        }
        if (!given.startsWith(PREFIX) && !given.startsWith(PRESENT_PREFIX)) {
            // The message shows only the scheme, because the rest may contain a password.
            throw new InvalidUrlException(
                    new Phrase("{url} (expected: a URL that begins with {prefix})")
                            .with("url", DatabaseUrls.scheme(given))
                            .with("prefix", PREFIX));
        }
        int end = given.indexOf('?');
        String base = end < 0 ? given : given.substring(0, end);
        Map<String, String> written = new LinkedHashMap<>();
        for (String parameter : (end < 0 ? "" : given.substring(end + 1)).split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (!parameter.isBlank()) {
                written.put(
                        spelling(parts[0].strip()),
                        parts.length == 1 ? "" : decoded(parts[1].strip()));
            }
        }
        Properties parameters = new Properties();
        parameters.putAll(DEFAULTS);
        List<String> ignored = new ArrayList<>();
        base = takeTlsOfHost(base, written, ignored);
        Optional<ZoneId> zone = Optional.empty();
        for (Map.Entry<String, String> parameter : written.entrySet()) {
            String name = parameter.getKey();
            if (NAMES.containsKey(name)) {
                parameters.setProperty(NAMES.get(name), parameter.getValue());
            } else if (ZONES.contains(name)) {
                try {
                    zone = zone(parameter.getValue().strip());
                } catch (DateTimeException _) {
                    ignored.add(name + "=" + DatabaseUrls.masked(parameter.getValue()));
                }
            } else if (!GIVEN.contains(name) && !MysqlTls.NAMES.contains(name)) {
                ignored.add(name);
            }
        }
        parameters.putAll(new MysqlTls(written, ignored::add).translate());
        return new MysqlUrl(
                PRESENT_PREFIX + base.substring(base.indexOf("//") + 2),
                parameters,
                zone,
                ignored,
                MysqlTls.NAMES.stream().anyMatch(written::containsKey));
    }

    /**
     * Moves the TLS parameters of a single host to {@code written}, and returns the URL without
     * them. With several hosts, the MariaDB driver supports only a mode for each host.
     */
    private static String takeTlsOfHost(
            String base, Map<String, String> written, List<String> ignored) {
        boolean isSingle = !OF_HOST.matcher(base).replaceAll("").contains(",");
        String rest = base;
        for (MatchResult found : OF_HOST.matcher(base).results().toList()) {
            String name = spelling(found.group(1));
            if (isSingle && MysqlTls.NAMES.contains(name)) {
                written.put(name, decoded(found.group(2).strip()));
                rest = rest.replace(found.group(), "");
            } else if (MysqlTls.NAMES.contains(name) && !name.equals(SSL_MODE)) {
                ignored.add(name);
            }
        }
        return rest;
    }

    /** Returns the standard spelling of a parameter name. Pharos ignores the case of names. */
    private static String spelling(String name) {
        return Stream.of(NAMES.keySet(), MysqlTls.NAMES, ZONES, GIVEN)
                .flatMap(Collection::stream)
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElse(name);
    }

    /**
     * Decodes {@code %XX} escapes. A plus sign is kept, as in {@code GMT+8}. A value with invalid
     * escapes is returned unchanged.
     */
    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException _) {
            return value;
        }
    }

    /**
     * Parses a zone name. Returns empty for the server's zone, and throws {@code DateTimeException}
     * for an unknown zone.
     */
    private static Optional<ZoneId> zone(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "", "SERVER" -> Optional.empty();
            case "LOCAL" -> Optional.of(ZoneId.systemDefault());
            // Adds a leading zero to the hour, because Java accepts GMT+08:00 but not GMT+8:00.
            default ->
                    Optional.of(
                            ZoneId.of(
                                    name.replaceFirst("([+-])(\\d:)", "$10$2"), ZoneId.SHORT_IDS));
        };
    }

    /** Returns whether the server is on this machine. */
    boolean isLocal() {
        return LOCAL.matcher(url).matches();
    }

    /** Returns the address and the name of the database, for use in messages. */
    String place() {
        return DatabaseUrls.masked(url).replace(PRESENT_PREFIX, "");
    }
}
