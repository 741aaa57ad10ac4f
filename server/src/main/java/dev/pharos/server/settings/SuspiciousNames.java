package dev.pharos.server.settings;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Recognizes unknown keys that look like settings of the database or of logins. Such a key may be
 * misspelt, or come from a later Nacos, and the node would then run without its data or its logins.
 */
final class SuspiciousNames {
    private static final Pattern OF_DATABASE_OR_LOGIN =
            Pattern.compile(
                    "db\\..*|spring\\.(datasource|sql)\\..*"
                            + "|nacos.*\\.(db|datasource|auth|ldap)\\..*");

    /** Keys of Nacos that only tune it, or that belong to a feature which the log reports. */
    private static final Pattern HARMLESS =
            Pattern.compile(
                    String.join(
                            "|",
                            ".*cach(e|ing)\\.enabled?",
                            ".*user\\.?agent\\.?auth\\.?white.*",
                            ".*\\.anonymous\\.ai\\.enabled",
                            ".*\\.ignore\\.partial\\.result\\.exception",
                            ".*\\.ldap\\.userdn",
                            ".*\\.oidc\\..*",
                            ".*\\.datasource\\.log\\.enabled",
                            ".*db\\.query\\.timeout"));

    private SuspiciousNames() {}

    /** Returns whether an entry without effect deserves a finding. */
    static boolean includes(String written, String value) {
        String name = written.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
        return !value.isBlank()
                && !DatabaseSettings.isNamed(written)
                && !HARMLESS.matcher(name).matches()
                && (OF_DATABASE_OR_LOGIN.matcher(name).matches() || value.startsWith("jdbc:"));
    }
}
