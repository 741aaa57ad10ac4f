package dev.pharos.server.bootstrap.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.transfer.ConfigArchive;
import dev.pharos.server.files.FileUtils;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Versions that a node has stopped serving although the database no longer has them. Each occasion
 * has a folder with one export file for each namespace, so an import brings them back.
 */
record SetAsideFolder(Path path) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** As long as the history is kept by default. */
    private static final Duration KEPT = Duration.ofDays(30);

    /** Writes the versions, and returns their folder. Durable on return. */
    Path add(List<ConfigView> views, Instant now) throws IOException {
        Files.createDirectories(path);
        deleteOlderThan(now.minus(KEPT));
        Map<String, List<Configuration>> files = new TreeMap<>();
        for (ConfigView view : views) {
            String name = URLEncoder.encode(view.key().namespace().toString(), UTF_8);
            view.formal()
                    .ifPresent(
                            one ->
                                    files.computeIfAbsent(name + ".zip", _ -> new ArrayList<>())
                                            .add(one));
            for (GrayRelease gray : view.grays()) {
                files.computeIfAbsent(name + ".gray.zip", _ -> new ArrayList<>())
                        .add(asConfiguration(view.key(), gray));
            }
        }
        Path folder = Files.createDirectory(path.resolve(TIME.format(now)));
        try {
            for (Map.Entry<String, List<Configuration>> file : files.entrySet()) {
                write(unused(folder, file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            FileUtils.delete(folder); // the caller tries again
            throw e;
        }
        FileUtils.sync(folder);
        FileUtils.sync(path);
        return folder;
    }

    /** On Windows and macOS, namespaces that differ only in case would share a file. */
    private static Path unused(Path folder, String name) {
        Path file = folder.resolve(name);
        for (int number = 2; Files.exists(file); number++) {
            file = folder.resolve(number + "." + name);
        }
        return file;
    }

    private static void write(Path file, List<Configuration> configs) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            ConfigArchive.write(out, configs, true);
        }
        FileUtils.sync(file);
    }

    /** An export has no place for gray releases, so each gets a name of its own. */
    private static Configuration asConfiguration(ConfigKey key, GrayRelease gray) {
        String readers =
                switch (gray.rule()) {
                    case GrayRelease.AddressRule(String ips) -> "addresses " + ips;
                    case GrayRelease.TagRule(String tag) -> "tag " + tag;
                };
        return new Configuration(
                new ConfigKey(
                        key.namespace(), key.group(), key.dataId() + "." + gray.rule().name()),
                gray.id(),
                gray.content(),
                new ConfigMetadata(
                        Optional.of(gray.app()),
                        Optional.empty(),
                        Optional.of("gray release for the " + readers),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                gray.created(),
                gray.modified());
    }

    private void deleteOlderThan(Instant limit) throws IOException {
        try (Stream<Path> folders = Files.list(path)) {
            for (Path folder : folders.toList()) {
                String name = folder.getFileName().toString();
                if (name.matches("\\d{8}-\\d{6}-\\d{3}")
                        && name.compareTo(TIME.format(limit)) < 0) {
                    FileUtils.delete(folder);
                }
            }
        }
    }
}
