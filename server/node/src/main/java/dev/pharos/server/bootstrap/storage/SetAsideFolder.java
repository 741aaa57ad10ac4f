package dev.pharos.server.bootstrap.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.transfer.ConfigArchive;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.text.ShellWords;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Saves the configurations that the database has lost but this node still has. This happens before
 * the node stops serving them.
 *
 * <p>Each call of {@link #add} creates a folder with zip files that can be imported. Gray releases
 * go into a subfolder, because an import cannot publish them.
 */
record SetAsideFolder(Path path) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /**
     * How long the saved configurations are kept. This equals the default retention time of the
     * configuration history.
     */
    private static final Duration KEPT = Duration.ofDays(30);

    /**
     * The maximum number of configurations in one zip file. Together with {@link #FILE_BYTES_MAX},
     * it ensures that a zip file fits into one change request. Both limits are low, because a
     * change request also stores the contents that it overwrites.
     */
    private static final int FILE_CONFIGS_MAX = 2_000;

    private static final long FILE_BYTES_MAX = 3 << 20;

    /**
     * Writes the given configurations to a new folder, syncs the files to disk, and returns the
     * folder.
     */
    Path add(List<ConfigView> views, Instant now) throws IOException {
        OwnerOnly.createFolder(path);
        deleteOlderThan(now.minus(KEPT));
        Path folder = Files.createDirectory(path.resolve(TIME.format(now)));
        try {
            writeFormal(folder, views);
            for (ConfigView view : views) {
                writeGrays(folder.resolve("gray"), view);
            }
        } catch (IOException e) {
            FileUtils.delete(folder); // The caller retries with a new folder.
            throw e;
        }
        FileUtils.sync(folder);
        FileUtils.sync(path);
        return folder;
    }

    private static void writeFormal(Path folder, List<ConfigView> views) throws IOException {
        Map<Namespace, List<Configuration>> byNamespace = new TreeMap<>();
        for (ConfigView view : views) {
            if (view.formal().isPresent()) {
                byNamespace
                        .computeIfAbsent(view.key().namespace(), _ -> new ArrayList<>())
                        .add(view.formal().get());
            }
        }
        for (Map.Entry<Namespace, List<Configuration>> namespace : byNamespace.entrySet()) {
            for (List<Configuration> part : parts(namespace.getValue())) {
                Path file = unused(folder, namespace.getKey().id(), ".zip");
                try (OutputStream out = Files.newOutputStream(file)) {
                    ConfigArchive.write(out, part, true);
                }
                FileUtils.sync(file);
            }
        }
    }

    private static List<List<Configuration>> parts(List<Configuration> configs) {
        List<List<Configuration>> parts = new ArrayList<>();
        long bytes = 0;
        for (Configuration config : configs) {
            if (parts.isEmpty()
                    || parts.getLast().size() == FILE_CONFIGS_MAX
                    || bytes + config.bytes() > FILE_BYTES_MAX) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.getLast().add(config);
            bytes += config.bytes();
        }
        return parts;
    }

    /**
     * Writes the content of each gray release to a file. For each file, a line in {@code index.txt}
     * names the configuration and the clients of the gray release.
     */
    private static void writeGrays(Path folder, ConfigView view) throws IOException {
        for (GrayRelease gray : view.grays()) {
            Files.createDirectories(folder);
            Path file =
                    Files.writeString(
                            unused(folder, Long.toString(gray.id()), ".txt"),
                            gray.content().text());
            String clients =
                    switch (gray.rule()) {
                        case GrayRelease.AddressRule rule -> "clients " + options(rule);
                        case GrayRelease.TagRule(String tag) -> "tag " + tag;
                    };
            String dataKey = gray.content().encryptedKey();
            String ending =
                    dataKey.isEmpty() ? "\n" : ", with the encryptedDataKey " + dataKey + "\n";
            String line =
                    file.getFileName() + ": gray release of " + view.key() + " for the " + clients;
            Path index = folder.resolve("index.txt");
            Files.writeString(
                    index, line + ending, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            FileUtils.sync(file);
            FileUtils.sync(index);
            FileUtils.sync(folder);
        }
    }

    /**
     * Returns the options for the command {@code pharos config gray} that select the same clients
     * as this rule.
     */
    private static String options(GrayRelease.AddressRule rule) {
        List<String> options = new ArrayList<>();
        for (String entry : rule.ips().split(",", -1)) {
            if (!entry.isEmpty() && !entry.equals(rule.percent() + "%")) {
                options.add("--address " + ShellWords.quoted(entry));
            }
        }
        if (rule.percent() > 0) {
            options.add("--percent " + rule.percent());
        }
        return String.join(" ", options);
    }

    /**
     * Returns a path for a new file, and appends a number to the name if the file already exists.
     * This can happen on Windows and macOS, where names that differ only in case refer to the same
     * file.
     */
    private static Path unused(Path folder, String name, String extension) {
        String encoded = URLEncoder.encode(name, UTF_8);
        Path file = folder.resolve(encoded + extension);
        for (int number = 2; Files.exists(file); number++) {
            file = folder.resolve(encoded + "+" + number + extension);
        }
        return file;
    }

    private void deleteOlderThan(Instant limit) throws IOException {
        for (String name : FileUtils.names(path)) {
            if (name.matches("\\d{8}-\\d{6}-\\d{3}") && name.compareTo(TIME.format(limit)) < 0) {
                FileUtils.delete(path.resolve(name));
            }
        }
    }
}
