package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Detects settings that turn on a Nacos feature which Pharos does not support.
 *
 * @param placeholders the names and values from all sources of settings
 */
record UnsupportedFeatures(Placeholders placeholders) {
    private static final List<String> FUNCTION_MODE =
            List.of("nacos.functionMode", "FUNCTION_MODE");

    private static final List<String> DEPLOYMENT_TYPE =
            List.of("nacos.deployment.type", "NACOS_DEPLOYMENT_TYPE");

    private static final String LOGIN_TYPE = "nacos(core)?authsystemtype|nacospluginauthtype";
    static final Phrase ADDRESS_SERVER =
            new Phrase(
                    "{name} has no effect: Pharos does not support an address server. List the"
                            + " nodes of the cluster in conf/cluster.conf or in"
                            + " nacos.member.list");

    /**
     * The settings that turn on unsupported features. They cause only a warning, because the node
     * can serve its clients without these features.
     */
    private static final List<Switch> SWITCHES =
            List.of(
                    Switch.of(
                            LOGIN_TYPE,
                            "(?!(nacos|ldap|oidc|ldap, *oidc|oidc, *ldap)$).+",
                            new Phrase("plugins; only local accounts can log in")),
                    Switch.of("nacoscoreconfigplugin.+enabled", "true", new Phrase("plugins")),
                    Switch.of(
                            "nacos(istiomcpserver|extensionnamingistio)enabled",
                            "true",
                            new Phrase("Istio")),
                    Switch.of("nacosnamingdnsforwardenabled", "true", new Phrase("DNS forwarding")),
                    Switch.of(
                            "nacosai(mcp)?registryenabled",
                            "true",
                            new Phrase("the MCP registry protocol")),
                    new Switch(
                            "nacoscorememberlookuptype",
                            "address-server",
                            name -> ADDRESS_SERVER.with("name", name)),
                    new Switch(
                            "addressserver(domain|url)",
                            ".+",
                            name -> ADDRESS_SERVER.with("name", name)),
                    Switch.of("nacosaiardenabled", "true", new Phrase("the ARD protocol")),
                    Switch.of("nacosextplugindirs", ".+", new Phrase("plugins")));

    /**
     * A setting that turns on a feature.
     *
     * @param names a pattern for the names of the setting, in lower case and without separators, so
     *     that it also matches environment variables
     * @param values a pattern for the lower-case values that turn on the feature
     * @param warning returns the warning for a name of the setting
     */
    private record Switch(String names, String values, Function<String, Phrase> warning) {
        static Switch of(String names, String values, Phrase feature) {
            return new Switch(
                    names,
                    values,
                    name ->
                            new Phrase("{name} has no effect: Pharos does not support {feature}")
                                    .with("name", name)
                                    .with("feature", feature));
        }
    }

    /**
     * Returns a warning for each unsupported feature that is turned on.
     *
     * @param ignored the names of the settings that have no effect. Names that get a warning are
     *     removed from this set.
     * @throws SettingException if {@code nacos.functionMode} has an unknown value, or if only a
     *     console should start
     */
    List<Phrase> notes(Set<String> ignored) throws SettingException {
        if (first(DEPLOYMENT_TYPE).equalsIgnoreCase("console")) {
            throw new SettingException(
                    new Phrase(
                            "the deployment type console is not supported, because it would start a"
                                    + " second, empty server. Every Pharos node serves"
                                    + " the console, so"
                                    + " remove this deployment. Check -d,"
                                    + " -Dnacos.deployment.type and"
                                    + " NACOS_DEPLOYMENT_TYPE"));
        }
        List<Phrase> notes = new ArrayList<>();
        functionMode(notes);
        ignored.removeAll(FUNCTION_MODE);
        for (String name : placeholders.sources().keySet()) {
            Optional<Phrase> warning = requestedBy(name);
            if (warning.isPresent()) {
                notes.add(warning.get());
                ignored.remove(name);
            }
        }
        return notes;
    }

    private Optional<Phrase> requestedBy(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!lower.startsWith("nacos") && !lower.startsWith("address")) {
            // Skips the regular expressions for unrelated variables, which speeds up the start.
            return Optional.empty();
        }
        String bare = lower.replaceAll("[-_.]", "");
        String value = first(List.of(name)).toLowerCase(Locale.ROOT);
        return SWITCHES.stream()
                .filter(one -> bare.matches(one.names()) && value.matches(one.values()))
                .map(one -> one.warning().apply(name))
                .findFirst();
    }

    private void functionMode(List<Phrase> notes) throws SettingException {
        String mode = first(FUNCTION_MODE);
        switch (mode) {
            case "", "all" -> {}
            case "config", "naming", "microservice", "ai" ->
                    notes.add(
                            new Phrase(
                                            "function mode {mode} has no effect: this node always"
                                                    + " serves configurations and services")
                                    .with("mode", mode));
            default ->
                    throw new SettingException(
                            new Phrase(
                                            "function mode {mode} is not valid (expected: all,"
                                                    + " config, naming, microservice or"
                                                    + " ai). Check -f,"
                                                    + " -Dnacos.functionMode and FUNCTION_MODE")
                                    .with("mode", mode));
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
