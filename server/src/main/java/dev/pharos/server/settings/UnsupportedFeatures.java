package dev.pharos.server.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Detects settings that turn on a Nacos feature which Pharos does not support.
 *
 * @param placeholders the names and values from all sources of settings
 */
record UnsupportedFeatures(Placeholders placeholders) {
    private static final List<String> FUNCTION_MODE =
            List.of("nacos.functionMode", "FUNCTION_MODE");

    private static final String LOGIN_TYPE = "nacos(core)?authsystemtype|nacospluginauthtype";
    private static final String OWN_ACCOUNTS = "only local accounts can log in";

    /**
     * The settings that turn on unsupported features. They cause only a warning, because the node
     * can serve its clients without these features.
     */
    private static final List<Switch> SWITCHES =
            List.of(
                    new Switch(
                            LOGIN_TYPE,
                            "(?!(nacos|ldap|oidc|ldap, *oidc|oidc, *ldap)$).+",
                            "plugins; " + OWN_ACCOUNTS),
                    new Switch("nacoscoreconfigplugin.+enabled", "true", "plugins"),
                    new Switch(
                            "nacos(istiomcpserver|extensionnamingistio)enabled", "true", "Istio"),
                    new Switch("nacosnamingdnsforwardenabled", "true", "DNS forwarding"),
                    new Switch("nacosaimcpregistryenabled", "true", "the MCP registry protocol"));

    /**
     * A setting that turns on a feature.
     *
     * @param names a pattern for the names of the setting, in lower case and without separators, so
     *     that it also matches environment variables
     * @param values a pattern for the lower-case values that turn on the feature
     */
    private record Switch(String names, String values, String feature) {}

    /**
     * Returns a warning for each unsupported feature that is turned on.
     *
     * @param ignored the names of the settings that have no effect. Names that get a warning are
     *     removed from this set.
     * @throws SettingException if {@code nacos.functionMode} has an unknown value
     */
    List<String> notes(Set<String> ignored) throws SettingException {
        List<String> notes = new ArrayList<>();
        functionMode(notes);
        ignored.removeAll(FUNCTION_MODE);
        for (String name : placeholders.sources().keySet()) {
            Optional<String> feature = requestedBy(name);
            if (feature.isPresent()) {
                notes.add(name + " has no effect: Pharos does not support " + feature.get());
                ignored.remove(name);
            }
        }
        return notes;
    }

    private Optional<String> requestedBy(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!lower.startsWith("nacos")) {
            // Skips the regular expressions for unrelated variables, which speeds up the start.
            return Optional.empty();
        }
        String bare = lower.replaceAll("[-_.]", "");
        String value = first(List.of(name)).toLowerCase(Locale.ROOT);
        return SWITCHES.stream()
                .filter(one -> bare.matches(one.names()) && value.matches(one.values()))
                .map(Switch::feature)
                .findFirst();
    }

    private void functionMode(List<String> notes) throws SettingException {
        String mode = first(FUNCTION_MODE);
        switch (mode) {
            case "", "all" -> {}
            case "config", "naming" ->
                    notes.add(
                            "function mode "
                                    + mode
                                    + " has no effect: this node always serves configurations and"
                                    + " services");
            default ->
                    throw new SettingException(
                            "function mode "
                                    + mode
                                    + " is not valid (expected: all, config or naming). Check -f,"
                                    + " -Dnacos.functionMode and FUNCTION_MODE");
        }
    }

    /** Returns the value of the first of these settings that is not empty. */
    private String first(List<String> names) {
        return names.stream()
                .map(name -> placeholders.sources().getOrDefault(name, ""))
                .map(value -> placeholders.fill(value).strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }
}
