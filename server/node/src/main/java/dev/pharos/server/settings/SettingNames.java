package dev.pharos.server.settings;

import dev.pharos.server.settings.SettingGroup.Declaration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Finds the setting that a name refers to. As in Nacos, case, dashes and underscores are ignored.
 * For environment variables, dots are ignored too.
 */
final class SettingNames {
    /**
     * The prefixes of Nacos' settings. An undeclared name with such a prefix has no effect in
     * Pharos.
     */
    private static final List<String> NACOS =
            List.of("nacos.", "spring.", "db.", "management.", "server.", "address.server.");

    private static final List<String> NACOS_WHOLE =
            List.of(
                    "isManageCapacity",
                    "isCapacityLimitCheck",
                    "defaultClusterQuota",
                    "defaultGroupQuota",
                    "defaultTenantQuota",
                    "defaultMaxSize",
                    "defaultMaxAggrCount",
                    "defaultMaxAggrSize",
                    "correctUsageDelay",
                    "initialExpansionPercent",
                    "notifyConnectTimeout",
                    "notifySocketTimeout",
                    "isHealthCheck",
                    "maxHealthCheckFailCount",
                    "useAddressServer",
                    "embeddedStorage",
                    "QUERYTIMEOUT");

    /**
     * Name prefixes of the environment variables that work in Nacos' container image, but have no
     * effect in Pharos. MODE and JVM_XMX, for example, are not in this list, because Pharos' start
     * script reads them.
     */
    static final List<String> IMAGE =
            List.of(
                    "FUNCTION_MODE",
                    "IGNORED_INTERFACES",
                    "NACOS_AUTH_",
                    "PREFERRED_NETWORKS",
                    "PREFER_HOST_MODE",
                    "TOMCAT_ACCESSLOG_",
                    "USE_ONLY_SITE_INTERFACES",
                    "address_server_",
                    "naming_self_service_cluster_ips");

    /**
     * Real Nacos settings that Pharos ignores. Their names resemble Pharos settings, so they are
     * listed here to avoid reporting them as typos.
     */
    private static final Set<String> SIMILAR =
            Set.of(
                    "nacos.core.auth.caching.enabled",
                    "nacos.remote.server.grpc.cluster.max-inbound-message-size");

    private static final int DISTANCE_MAX = 6;

    /**
     * The settings that turn on logins and TLS. A typo in their names causes a warning, because it
     * would silently leave the node unprotected.
     */
    private static final List<SettingKey<?>> PROTECTIONS =
            List.of(
                    SettingKeys.AUTH_CLIENTS,
                    SettingKeys.GRPC_TLS,
                    SettingKeys.HTTP_TLS,
                    SettingKeys.PEER_TLS);

    private static final int SLIP_MAX = 3;

    private final Map<String, SettingKey<?>> dotted = new HashMap<>();
    private final Map<String, SettingKey<?>> bare = new HashMap<>();

    SettingNames() {
        for (Declaration one : SettingKeys.declarations()) {
            add(one.key().name(), one.key());
            one.otherNames().forEach(name -> add(name, one.key()));
        }
    }

    Optional<SettingKey<?>> find(String written, SettingSource.Kind kind) {
        return Optional.ofNullable(
                switch (kind) {
                    case SYSTEM_PROPERTIES, FILE, COMMAND_LINE, SCRIPT ->
                            dotted.get(plain(written));
                    case ENVIRONMENT -> bare.get(withoutSeparators(written));
                });
    }

    /**
     * Returns whether a name starts with {@code nacos.plugin}. Nacos 3.3 renamed some settings to
     * this prefix. If both names of a setting are used, the new name wins.
     */
    static boolean isRenamed(String written) {
        return withoutSeparators(written).startsWith("nacosplugin");
    }

    /** Returns whether only Nacos 3.3 and newer have this name of a login or database setting. */
    static boolean isOfNacos33(String written) {
        return withoutSeparators(written).matches("nacosplugin(auth|datasource(db|dialect)).*");
    }

    /** Returns whether the name looks like a Nacos setting, based on its prefix. */
    boolean isOfNacos(String written, SettingSource.Kind kind) {
        return switch (kind) {
            case SYSTEM_PROPERTIES, FILE, COMMAND_LINE, SCRIPT ->
                    NACOS.stream().anyMatch(written::startsWith) || NACOS_WHOLE.contains(written);
            case ENVIRONMENT ->
                    IMAGE.stream().anyMatch(written::startsWith)
                            || written.startsWith("NACOS_PLUGIN_")
                            || ImageDatabase.isVariable(written);
        };
    }

    /**
     * Returns the declared name that is most similar to a misspelled name. The result is empty if
     * no name is similar, or if the name is a known Nacos setting.
     */
    Optional<String> nearest(String written) {
        if (SIMILAR.contains(written)) {
            return Optional.empty();
        }
        return nearest(written, SettingNames::plain).or(() -> endingIn(written));
    }

    /**
     * Returns the login or TLS setting that the operator probably meant by an unknown name. Two
     * mistakes are detected: a typo, and an environment variable such as {@code
     * NACOS_CORE_AUTH_ENABLED} that was written into a settings file.
     */
    Optional<String> intendedProtection(String written) {
        Optional<SettingKey<?>> asVariable = find(written, SettingSource.Kind.ENVIRONMENT);
        return PROTECTIONS.stream()
                .filter(
                        key ->
                                asVariable.equals(Optional.of(key))
                                        || distance(plain(written), plain(key.name())) <= SLIP_MAX)
                .map(SettingKey::name)
                .findFirst();
    }

    /** Returns the known environment variable that is most similar to a misspelled variable. */
    Optional<String> nearestVariable(String written) {
        return nearest(written, SettingNames::withoutSeparators)
                .map(name -> name.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT));
    }

    private static Optional<String> nearest(String written, UnaryOperator<String> form) {
        String best = "";
        int least = Math.min(DISTANCE_MAX, written.length() / 5) + 1;
        for (Declaration one : SettingKeys.declarations()) {
            List<String> names = new ArrayList<>(List.of(one.key().name()));
            // Also compares with the former names of the setting, so that a misspelled former name
            // is detected too.
            one.otherNames().stream()
                    .filter(name -> name.startsWith("pharos."))
                    .forEach(names::add);
            for (String name : names) {
                int distance = distance(form.apply(written), form.apply(name));
                if (distance < least) {
                    least = distance;
                    best = one.key().name();
                }
            }
        }
        return best.isEmpty() ? Optional.empty() : Optional.of(best);
    }

    /** Returns the first declared name that ends with the given name. */
    private static Optional<String> endingIn(String written) {
        String end = "." + plain(written);
        return SettingKeys.all().stream()
                .map(SettingKey::name)
                .filter(name -> plain(name).endsWith(end))
                .findFirst();
    }

    private void add(String name, SettingKey<?> key) {
        dotted.put(plain(name), key);
        bare.put(withoutSeparators(name), key);
    }

    private static String plain(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    private static String withoutSeparators(String name) {
        return plain(name).replace(".", "");
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int change = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(change, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
