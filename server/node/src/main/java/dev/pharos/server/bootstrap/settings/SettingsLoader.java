package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.PropertiesFile;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.SettingSource;
import dev.pharos.server.settings.SettingSource.Kind;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.text.TextLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Loads the settings of a node from files, the environment and the command line.
 *
 * @param start the parsed command line
 * @param home the folder that contains {@code conf} and {@code logs}, or empty for the current
 *     folder
 */
public record SettingsLoader(Arguments.Start start, Path home) {
    private static final Path USUAL_FILE = Path.of("conf", "application.properties");

    /** The file for custom settings in Nacos' container image. */
    private static final Path IMAGE_FILE = Path.of("init.d", "custom.properties");

    /** Nacos' Helm chart and each of its Compose files set at least one of these variables. */
    private static final List<String> OF_MANIFESTS =
            List.of("PREFER_HOST_MODE", "NACOS_AUTH_TOKEN");

    private static final int NACOS_CONSOLE_PORT = 8080;
    private static final String MODE = "MODE";
    private static final String SERVERS = "NACOS_SERVERS";
    private static final List<SettingKey<String>> PATHS =
            List.of(SettingKeys.CLUSTER_FILE, SettingKeys.LOGS_FOLDER);

    /**
     * Loads and validates all settings.
     *
     * @throws SettingException if the node cannot start with these settings
     */
    public LoadedSettings read() throws SettingException {
        List<SettingSource> sources = new ArrayList<>();
        if (start.script().isPresent()) {
            sources.add(standalone(new Phrase("by startup.sh"), false, Kind.SCRIPT));
        }
        if (!home.toString().isEmpty()) {
            sources.add(folders());
        }
        Path usual = home.resolve(USUAL_FILE);
        if (start.file().isPresent()) {
            sources.add(PropertiesFile.read(Path.of(start.file().get())));
        } else if (Files.exists(usual)) {
            sources.add(PropertiesFile.read(usual));
        }
        if (Files.exists(home.resolve(IMAGE_FILE))) {
            sources.add(PropertiesFile.read(home.resolve(IMAGE_FILE)));
        }
        Map<String, String> environment = System.getenv();
        sources.add(
                new SettingSource(new Phrase("in the environment"), environment, Kind.ENVIRONMENT));
        if (start.script().isPresent()) {
            sources.addAll(ofImage(environment));
        }
        sources.add(
                new SettingSource(
                        new Phrase("by -D of the JVM"),
                        properties(System.getProperties()),
                        Kind.SYSTEM_PROPERTIES));
        sources.add(
                new SettingSource(
                        new Phrase("on the command line"), start.set(), Kind.COMMAND_LINE));
        if (start.mode().isPresent()) {
            sources.add(mode(start.mode().get(), new Phrase("by -m"), Kind.COMMAND_LINE));
        }
        LoadedSettings loaded = LoadedSettings.of(sources);
        Settings settings = start.script().isPresent() ? atHome(loaded) : loaded.settings();
        settings = withConsolePort(settings, environment);
        Path nodes = Path.of(settings.of(SettingKeys.CLUSTER_FILE));
        if (settings.of(SettingKeys.STANDALONE)) {
            return loaded.with(settings, unread(nodes));
        }
        if (settings.of(SettingKeys.MEMBER_LIST).isEmpty() && nodes.toFile().length() == 0) {
            Optional<String> service = headlessService(environment);
            if (service.isPresent()) {
                return loaded.with(
                        settings.with(SettingKeys.MEMBER_LIST, service.get()), List.of());
            }
            // Standalone mode would turn each member of that cluster into a separate registry.
            if (loaded.addressServerNote().isPresent()) {
                throw new SettingException(loaded.addressServerNote().get());
            }
            Phrase remedy =
                    start.script().isPresent()
                            ? new Phrase("type {script} -m standalone")
                                    .with("script", start.script().get())
                            : new Phrase("remove {setting}=false")
                                    .with("setting", SettingKeys.STANDALONE);
            throw new SettingException(
                    new Phrase(
                                    "the mode is cluster, but the node list {file} is missing or"
                                            + " empty. To run one node alone, {remedy}")
                            .with("file", nodes)
                            .with("remedy", remedy));
        }
        return loaded.with(settings, List.of());
    }

    /**
     * Returns settings from the environment variables that the start script of Nacos' container
     * image supports.
     */
    private static List<SettingSource> ofImage(Map<String, String> environment)
            throws SettingException {
        List<SettingSource> sources = new ArrayList<>();
        Phrase place = new Phrase("by {variable} in the environment");
        String servers = environment.getOrDefault(SERVERS, "");
        if (!servers.isBlank()) {
            Map<String, String> list = Map.of(SettingKeys.MEMBER_LIST.name(), servers);
            sources.add(new SettingSource(place.with("variable", SERVERS), list, Kind.ENVIRONMENT));
        }
        String mode = environment.getOrDefault(MODE, "");
        if (!mode.isBlank()) {
            sources.add(mode(mode, place.with("variable", MODE), Kind.ENVIRONMENT));
        }
        return sources;
    }

    /**
     * Opens the console port of Nacos 3 in a container that a manifest for Nacos has started. Those
     * manifests probe and publish the port without setting it. Other containers do not open it,
     * because another process of their pod or host may need it.
     */
    private static Settings withConsolePort(Settings settings, Map<String, String> environment) {
        boolean replacesNacos =
                "container".equals(environment.get("JOURNAL_STREAM"))
                        && OF_MANIFESTS.stream().anyMatch(environment::containsKey);
        return replacesNacos
                        && !settings.isGiven(SettingKeys.CONSOLE_PORT)
                        && settings.of(SettingKeys.PORT) != NACOS_CONSOLE_PORT
                ? settings.with(SettingKeys.CONSOLE_PORT, NACOS_CONSOLE_PORT)
                : settings;
    }

    /** Returns the DNS name of all pods, from the variables that Nacos' Helm chart sets. */
    private static Optional<String> headlessService(Map<String, String> environment) {
        String service = environment.getOrDefault("SERVICE_NAME", "");
        String namespace = environment.getOrDefault("POD_NAMESPACE", "");
        String domain = environment.getOrDefault("DOMAIN_NAME", "");
        if (service.isBlank() || namespace.isBlank()) {
            return Optional.empty();
        }
        String suffix = domain.isBlank() ? "cluster.local" : domain;
        return Optional.of("%s.%s.svc.%s".formatted(service, namespace, suffix));
    }

    private static SettingSource mode(String mode, Phrase place, Kind kind)
            throws SettingException {
        return switch (mode.strip()) {
            case "standalone" -> standalone(place, true, kind);
            case "cluster" -> standalone(place, false, kind);
            default ->
                    throw new SettingException(
                            new Phrase(
                                            "mode {mode} (expected: standalone or cluster; check"
                                                    + " the flag -m and the environment variable"
                                                    + " MODE)")
                                    .with("mode", mode));
        };
    }

    private static SettingSource standalone(Phrase place, boolean value, Kind kind) {
        Map<String, String> set = Map.of(SettingKeys.STANDALONE.name(), String.valueOf(value));
        return new SettingSource(place, set, kind);
    }

    /**
     * Resolves relative paths in the settings against the home folder. The working directory cannot
     * be used, because a command that only checks the settings may run in any folder.
     */
    private Settings atHome(LoadedSettings loaded) {
        Settings settings = loaded.settings();
        for (SettingKey<String> key : PATHS) {
            String path = settings.of(key);
            if (!path.isEmpty()) {
                settings = settings.with(key, home.resolve(path).toString());
            }
        }
        return settings;
    }

    /** Returns a warning if a standalone node has a node list, because the list is ignored. */
    private static List<Phrase> unread(Path nodes) throws SettingException {
        try {
            boolean lists =
                    Files.exists(nodes)
                            && TextLines.of(Files.readAllBytes(nodes)).lines().stream()
                                    .anyMatch(line -> line.matches("\\s*[^#\\s].*"));
            Phrase note =
                    new Phrase(
                            "{file} lists nodes but is ignored, because this node"
                                    + " runs standalone (to join them, use"
                                    + " startup.sh -m cluster, or set"
                                    + " nacos.standalone=false)");
            return lists ? List.of(note.with("file", nodes)) : List.of();
        } catch (IOException e) {
            throw new SettingException(
                    new Phrase("{file} cannot be read: {reason}")
                            .with("file", nodes)
                            .with("reason", PropertiesFile.reason(e)));
        }
    }

    private SettingSource folders() {
        Map<String, String> folders = new HashMap<>();
        folders.put(
                SettingKeys.CLUSTER_FILE.name(),
                home.resolve(SettingKeys.CLUSTER_FILE.standard()).toString());
        if (start.script().isPresent()) {
            folders.put(SettingKeys.LOGS_FOLDER.name(), home.resolve("logs").toString());
        }
        return new SettingSource(
                new Phrase("by -D{property}").with("property", LoadedSettings.HOME),
                folders,
                Kind.SCRIPT);
    }

    private static Map<String, String> properties(Properties properties) {
        Map<String, String> entries = new HashMap<>();
        for (String name : properties.stringPropertyNames()) {
            entries.put(name, properties.getProperty(name));
        }
        return entries;
    }
}
