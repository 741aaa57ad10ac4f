package dev.pharos.server.cli.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.files.Platform;
import dev.pharos.server.text.TextEncoding;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes the configurations of a namespace into a folder.
 *
 * @param missing the files that do not exist yet
 * @param different the files whose content differs from their configuration
 * @param stale the files that have no matching configuration
 */
public record FolderPull(
        ConfigFolder folder,
        SortedMap<ConfigKey, ConfigContent> stored,
        Map<ConfigKey, Path> missing,
        Map<ConfigKey, Path> different,
        Map<ConfigKey, Path> stale) {
    /** Determines which files must be written. It does not write anything yet. */
    public static FolderPull plan(ConfigFolder folder, SortedMap<ConfigKey, ConfigContent> stored)
            throws IOException {
        Map<ConfigKey, Path> missing = new TreeMap<>();
        Map<ConfigKey, Path> different = new TreeMap<>();
        Map<String, Path> groups = new HashMap<>(folder.groups());
        Map<Path, Set<String>> taken = new HashMap<>();
        for (Map.Entry<ConfigKey, ConfigContent> one : stored.entrySet()) {
            ConfigKey key = one.getKey();
            Path file = folder.files().get(key);
            if (file == null) {
                Path group = groups.get(key.group());
                if (group == null) {
                    group = free(folder.root(), key.group(), taken);
                    groups.put(key.group(), group);
                }
                missing.put(key, free(group, key.dataId(), taken));
            } else if (!has(ConfigFolder.read(file), one.getValue().text())) {
                different.put(key, file);
            }
        }
        Map<ConfigKey, Path> stale = new TreeMap<>(folder.files());
        stale.keySet().removeAll(stored.keySet());
        return new FolderPull(folder, stored, missing, different, stale);
    }

    /** Writes the index, creates the missing files, and overwrites the files that differ. */
    public void write(boolean removesStale, LastSync last, Progress progress) throws IOException {
        SortedMap<ConfigKey, Path> written = new TreeMap<>(missing);
        written.putAll(different);
        try {
            OwnerOnly.createFolder(folder.root());
            if (removesStale) {
                for (Path file : stale.values()) {
                    Files.delete(file);
                }
            }
            // Write the index first. A file with a long data ID has a shortened name, and only the
            // index has the full data ID. If the pull is interrupted, such a file must already be
            // in the index.
            replace(folder.root().resolve(FolderIndex.FILE), index(removesStale, last).text());
            progress.of(new Phrase("writing {folder}").with("folder", folder.root()));
            int done = 0;
            for (Map.Entry<ConfigKey, ConfigContent> one : stored.entrySet()) {
                Path file = written.get(one.getKey());
                if (file != null) {
                    Path group = file.resolveSibling("");
                    if (!Files.isDirectory(group, NOFOLLOW_LINKS)) {
                        Files.createDirectory(group);
                    }
                    replace(file, one.getValue().text());
                    progress.show(++done, written.size());
                }
            }
        } catch (FileSystemException e) {
            throw ConfigFolder.failure(ConfigFolder.UNWRITABLE, e);
        }
    }

    private FolderIndex index(boolean removesStale, LastSync last) {
        FolderIndex index = FolderIndex.of(folder.namespace());
        Map<ConfigKey, Path> files = new TreeMap<>(folder.files());
        files.putAll(missing);
        FolderIndex old = folder.index();
        files.forEach(
                (key, file) -> {
                    ConfigContent content = stored.get(key);
                    if (content != null) {
                        String md5 = LastSync.md5(key, Optional.of(content));
                        index.addPulled(key, new FolderIndex.Pulled(md5, last.of(key).version()));
                        index.add(key, content.type(), !content.encryptedKey().isEmpty(), file);
                    } else if (!removesStale) {
                        // The deletion has not reached the folder, so it remains drift.
                        old.pulled(key).ifPresent(pulled -> index.addPulled(key, pulled));
                        index.add(key, old.typeOfNew(key), old.isEncrypted(key), file);
                    }
                });
        return index;
    }

    /**
     * Returns a path for a data ID or group that does not collide with an existing file, even if
     * case is ignored.
     *
     * @param taken the names that are in use in each folder, normalized by {@link FileNames#folded}
     */
    private static Path free(Path parent, String name, Map<Path, Set<String>> taken)
            throws IOException {
        Set<String> names = taken.get(parent);
        if (names == null) {
            names = new HashSet<>();
            for (Path entry :
                    Files.isDirectory(parent) ? ConfigFolder.list(parent) : List.<Path>of()) {
                names.add(FileNames.folded(String.valueOf(entry.getFileName())));
            }
            taken.put(parent, names);
        }
        return parent.resolve(FileNames.fileOf(name, names));
    }

    private static boolean has(byte[] bytes, String content) {
        return Arrays.equals(bytes, content.getBytes(UTF_8))
                || TextEncoding.ofFile(bytes)
                        .filter(text -> EditorText.isSame(text, content))
                        .isPresent();
    }

    /**
     * Replaces a file by writing a temporary file and renaming it. Readers never see a half-written
     * file. A symbolic link is replaced, not followed. Only the owner can read a new file, and an
     * existing file keeps its mode.
     */
    private static void replace(Path file, String text) throws IOException {
        AtomicFile.replace(
                file,
                file.resolveSibling(".pharos.tmp"),
                next -> {
                    Files.writeString(next, text, NOFOLLOW_LINKS);
                    if (!Platform.IS_WINDOWS && Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                        Files.setPosixFilePermissions(next, Files.getPosixFilePermissions(file));
                    }
                });
    }
}
