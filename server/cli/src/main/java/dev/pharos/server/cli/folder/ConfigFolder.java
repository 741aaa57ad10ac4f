package dev.pharos.server.cli.folder;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A local folder that holds configurations as files named {@code GROUP/DATA_ID}.
 *
 * <p>Symbolic links are never followed. Otherwise a link in a Git repository could make a pull
 * write to any path, or make a sync publish any file on this machine.
 *
 * @param groups the subfolder of each group, by group name
 * @param leftOut the ignored files, such as hidden files, with paths relative to the folder
 * @param problems one message for each file that cannot be used as a configuration
 */
public record ConfigFolder(
        Path root,
        FolderIndex index,
        Namespace namespace,
        SortedMap<ConfigKey, Path> files,
        Map<String, Path> groups,
        List<String> leftOut,
        List<Phrase> problems) {
    static final Phrase UNREADABLE = new Phrase("{file} cannot be read: {reason}");
    static final Phrase UNWRITABLE = new Phrase("{file} cannot be written: {reason}");

    private static final int FILE_BYTES_MAX = 100 << 20;

    private ConfigFolder(Path root, FolderIndex index, Namespace namespace) {
        this(
                root,
                index,
                namespace,
                new TreeMap<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    /**
     * Lists the files of a folder. A folder that does not exist counts as empty.
     *
     * @param named the namespace of the files, or empty to use the namespace that is recorded in
     *     the folder
     */
    public static ConfigFolder scan(Path root, Optional<String> named) throws IOException {
        // Refuses empty arguments, which usually come from an unset variable in a script. They
        // would otherwise select the current folder or the public namespace.
        if (root.toString().isEmpty() || named.filter(String::isBlank).isPresent()) {
            throw new PhrasedException(
                    new Phrase(
                            "DIR or --namespace is empty (expected: a name, such as . or public)"));
        }
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new PhrasedException(
                    new Phrase("{path} is a file (expected: a folder)").with("path", root));
        }
        FolderIndex index = FolderIndex.read(root);
        Optional<Namespace> namespace = named.map(Namespace::of).or(index::namespace);
        if (namespace.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{folder} has no file .pharos that names its namespace (add"
                                            + " --namespace ID, such as public)")
                            .with("folder", root));
        }
        ConfigFolder folder = new ConfigFolder(root, index, namespace.get());
        if (Files.exists(root)) {
            for (Path entry : list(root)) {
                folder.scanTop(entry);
            }
        }
        return folder;
    }

    static byte[] read(Path file) throws IOException {
        try (var in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new PhrasedException(
                        new Phrase("{file} is too large for a configuration").with("file", file));
            }
            return in.readAllBytes();
        } catch (FileSystemException e) {
            throw failure(UNREADABLE, e);
        }
    }

    static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (FileSystemException e) {
            throw failure(UNREADABLE, e);
        }
    }

    /**
     * Returns an exception that names the file and the reason. The JDK's own message for a missing
     * permission contains only the file name.
     *
     * @param message {@link #UNREADABLE} or {@link #UNWRITABLE}
     */
    static IOException failure(Phrase message, FileSystemException e) {
        Phrase reason =
                e instanceof AccessDeniedException
                        ? new Phrase("permission denied")
                        : ForeignText.of(
                                Optional.ofNullable(e.getReason())
                                        .orElse(e.getClass().getSimpleName()));
        return new PhrasedException(
                message.with("file", String.valueOf(e.getFile())).with("reason", reason), e);
    }

    private void scanTop(Path entry) throws IOException {
        String name = String.valueOf(entry.getFileName());
        if (name.equals(FolderIndex.FILE)) {
            return;
        }
        if (FileNames.isIgnored(name) || Files.isRegularFile(entry)) {
            leftOut.add(name);
        } else if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
            problems.add(
                    new Phrase(
                                    "{path} is a link or a special file, so Pharos does not read it"
                                            + " (expected: a folder)")
                            .with("path", entry));
        } else {
            String group = index.nameOf(name);
            groups.putIfAbsent(group, entry);
            for (Path file : list(entry)) {
                scanFile(group, file);
            }
        }
    }

    private void scanFile(String group, Path file) {
        String name = String.valueOf(file.getFileName());
        ConfigKey key = new ConfigKey(namespace, group, index.nameOf(name));
        var invalid = new ConfigValidator(FILE_BYTES_MAX).key(key);
        if (FileNames.isIgnored(name) || !Layouts.belongsInFolder(key)) {
            leftOut.add(root.relativize(file).toString());
        } else if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
            problems.add(
                    new Phrase("{folder} is a folder (expected: files in {path})")
                            .with("folder", file)
                            .with("path", root.resolve("GROUP").resolve("DATA_ID")));
        } else if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            problems.add(
                    new Phrase(
                                    "{path} is a link or a special file, so Pharos does not read it"
                                            + " (expected: a regular file)")
                            .with("path", file));
        } else if (invalid.isPresent()) {
            problems.add(
                    new Phrase("{file} has an invalid name: {reason}")
                            .with("file", file)
                            .with("reason", invalid.get().phrase()));
        } else {
            Path other = files.putIfAbsent(key, file);
            if (other != null) {
                problems.add(
                        new Phrase(
                                        "{file} and {other} stand for the same configuration"
                                                + " (remove one of them)")
                                .with("file", file)
                                .with("other", other));
            }
        }
    }
}
