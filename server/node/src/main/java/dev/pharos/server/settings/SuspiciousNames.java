package dev.pharos.server.settings;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Recognizes unknown keys that look like database or login settings. Such a key may be misspelled,
 * or may come from a newer Nacos. Ignoring it silently could make the node run without its data or
 * without logins.
 */
final class SuspiciousNames {
    private static final Pattern OF_DATABASE_OR_LOGIN =
            Pattern.compile(
                    "db\\..*|spring\\.(datasource|sql)\\..*"
                            + "|nacos.*\\.(db|datasource|auth|ldap)\\..*");

    /**
     * Matches Nacos keys that are safe to ignore. They either only tune Nacos, or belong to an
     * unsupported feature that the log already reports.
     */
    private static final Pattern HARMLESS =
            Pattern.compile(
                    String.join(
                            "|",
                            ".*cach(e|ing)\\.enabled?",
                            ".*user\\.?agent\\.?auth\\.?white.*",
                            ".*\\.anonymous\\.ai\\.enabled",
                            ".*\\.ignore\\.partial\\.result\\.exception",
                            ".*\\.ldap\\.userdn",
                            ".*\\.oidc\\.(jwks\\.cache|token\\.validation|auto\\.create).*",
                            ".*\\.oidc\\.authorization\\.timeout\\.ms",
                            ".*\\.datasource\\.log\\.enabled",
                            ".*db\\.query\\.timeout"));

    private SuspiciousNames() {}

    /**
     * Returns whether the operator should be warned about an ignored setting, because it looks like
     * a database or login setting.
     */
    static boolean includes(String written, String value) {
        String name = written.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
        return !value.isBlank()
                && !DatabaseKeys.isNamed(written)
                && !HARMLESS.matcher(name).matches()
                && (OF_DATABASE_OR_LOGIN.matcher(name).matches() || value.startsWith("jdbc:"));
    }
}
