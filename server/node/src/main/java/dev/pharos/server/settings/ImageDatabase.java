package dev.pharos.server.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the database settings from the environment variables of Nacos' container image.
 *
 * <p>The variables are defined in {@code build/conf/application.properties} of nacos-docker. Images
 * up to 1.1.3 have separate variables for a master and a slave.
 */
final class ImageDatabase {
    private static final String USUAL = "MYSQL_SERVICE_";
    private static final String MASTER = "MYSQL_MASTER_SERVICE_";
    private static final String SLAVE = "MYSQL_SLAVE_SERVICE_";
    private static final String COUNT = "MYSQL_DATABASE_NUM";
    private static final String POOL_TIMEOUT = "DB_POOL_CONNECTION_TIMEOUT";
    private static final String PARAMETERS = "connectTimeout=1000&socketTimeout=3000";

    private final Map<String, String> variables = new HashMap<>();
    private final String prefix;

    ImageDatabase(List<SettingSource> sources) {
        for (SettingSource source : sources) {
            for (SettingSource.Entry entry : source.entries()) {
                // Skips values such as MYSQL_SERVICE_PORT=tcp://..., which Kubernetes sets for a
                // service named mysql-service.
                if (isVariable(entry.name())
                        && !entry.value().isBlank()
                        && !entry.value().startsWith("tcp://")) {
                    variables.put(entry.name(), entry.value().strip());
                }
            }
        }
        prefix = !hasAccountOrName(USUAL) && hasAccountOrName(MASTER) ? MASTER : USUAL;
    }

    static boolean isVariable(String name) {
        return name.matches(
                        "MYSQL_(MASTER_|SLAVE_)?SERVICE_(HOST|PORT|DB_NAME|DB_PARAM|USER|PASSWORD)")
                || List.of(COUNT, POOL_TIMEOUT).contains(name);
    }

    /**
     * Returns whether an operator has configured MySQL, which is assumed if a database name, a user
     * or a password is set. The host and the port alone are not enough. Kubernetes sets those two
     * variables automatically if a service is named {@code mysql}.
     */
    boolean isMeant() {
        return hasAccountOrName(prefix);
    }

    private boolean hasAccountOrName(String start) {
        return Stream.of("DB_NAME", "USER", "PASSWORD")
                .anyMatch(end -> variables.containsKey(start + end));
    }

    String hostVariable() {
        return prefix + "HOST";
    }

    /** Returns the name of the first required variable that is not set. */
    Optional<String> missing() {
        return Stream.of(hostVariable(), prefix + "DB_NAME")
                .filter(name -> !variables.containsKey(name))
                .findFirst();
    }

    List<String> urls() {
        List<String> urls = new ArrayList<>(List.of(url(prefix)));
        if (variables.containsKey(SLAVE + "HOST") && !value(COUNT, "2").equals("1")) {
            urls.add(url(SLAVE));
        }
        return urls;
    }

    String user() {
        return value(prefix + "USER", "");
    }

    String password() {
        return value(prefix + "PASSWORD", "");
    }

    Optional<String> poolTimeout() {
        return Optional.ofNullable(variables.get(POOL_TIMEOUT));
    }

    private String url(String server) {
        return "jdbc:mysql://%s:%s/%s?%s"
                .formatted(
                        value(server + "HOST", ""),
                        value(server + "PORT", "3306"),
                        value(prefix + "DB_NAME", ""),
                        value(prefix + "DB_PARAM", PARAMETERS));
    }

    private String value(String name, String fallback) {
        return variables.getOrDefault(name, fallback);
    }
}
