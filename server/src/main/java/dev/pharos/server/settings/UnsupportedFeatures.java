package dev.pharos.server.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Detects settings that request features which Pharos does not support.
 *
 * @param placeholders all names with their values
 */
record UnsupportedFeatures(Placeholders placeholders) {
    private static final List<String> FUNCTION_MODE =
            List.of("nacos.functionMode", "FUNCTION_MODE");

    private static final String LOGIN_TYPE = "nacos(core)?authsystemtype|nacospluginauthtype";
    private static final String OWN_ACCOUNTS = "only its own accounts can log in";

    /** A node can serve its clients without each of these, so none of them stops the start. */
    private static final List<Switch> SWITCHES =
            List.of(
                    new Switch(LOGIN_TYPE, "oidc", "OIDC; " + OWN_ACCOUNTS),
                    new Switch(LOGIN_TYPE, "(?!(nacos|ldap|oidc)$).+", "plugins; " + OWN_ACCOUNTS),
                    new Switch("nacoscoreconfigplugin.+enabled", "true", "plugins"),
                    new Switch(
                            "nacos(istiomcpserver|extensionnamingistio)enabled", "true", "Istio"),
                    new Switch("nacosnamingdnsforwardenabled", "true", "DNS forwarding"),
                    new Switch("nacosaimcpregistryenabled", "true", "the MCP registry protocol"));

    /**
     * Setting that requests a feature.
     *
     * @param names pattern for its names in lower case and without separators, so that it covers
     *     environment variables too
     * @param values pattern for the values that request the feature, in lower case
     */
    private record Switch(String names, String values, String feature) {}

    /**
     * Returns a warning for each requested feature.
     *
     * @param ignored ignored names; those covered by a warning are removed
     * @throws SettingException when the function mode is unknown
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
            return Optional.empty(); // spares the start a match of each variable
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
                                    + " (expected: all, config or naming; -f,"
                                    + " -Dnacos.functionMode or FUNCTION_MODE)");
        }
    }

    /** Returns the first value that is not empty. */
    private String first(List<String> names) {
        return names.stream()
                .map(
                        name ->
                                placeholders
                                        .fill(placeholders.sources().getOrDefault(name, ""))
                                        .strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }
}
