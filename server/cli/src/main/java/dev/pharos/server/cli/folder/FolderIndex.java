package dev.pharos.server.cli.folder;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextLines;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The metadata of a folder that {@code config pull} has written. It records the namespace and the
 * few facts that file names cannot express, such as an unusual type. It also records the version of
 * each configuration that the pull has read. Only a pull changes this metadata.
 */
public final class FolderIndex {
    /** The name of the index file, which is directly in the pulled folder. */
    public static final String FILE = ".pharos";

    private static final String VERSION = "1";
    private static final String PULLED = "pulled/";

    private final Properties entries = new Properties();

    /**
     * The version of a configuration that a pull has read.
     *
     * @param syncVersion the version of the sync record at the time of the pull
     */
    record Pulled(String md5, long syncVersion) {}

    private FolderIndex() {}

    /** Creates an index that records only the namespace. */
    static FolderIndex of(Namespace namespace) {
        FolderIndex index = new FolderIndex();
        index.entries.setProperty("format", VERSION);
        index.entries.setProperty("namespace", namespace.id());
        return index;
    }

    /** Reads the index of a folder. Returns an empty index if the folder has no index file. */
    static FolderIndex read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        FolderIndex index = new FolderIndex();
        if (!Files.exists(file, NOFOLLOW_LINKS)) {
            return index;
        }
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            throw new PhrasedException(
                    new Phrase("{file} is a link or a folder (expected: a file)")
                            .with("file", file));
        }
        byte[] bytes = Files.readAllBytes(file);
        String text = TextLines.of(bytes).text();
        try {
            index.entries.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new PhrasedException(
                    ConfigFolder.UNREADABLE.with("file", file).with("reason", Phrase.messageOf(e)),
                    e);
        }
        if (index.entries.containsKey("<<<<<<<")) {
            throw new PhrasedException(
                    new Phrase("{file} contains merge conflict markers (resolve the conflict)")
                            .with("file", file));
        }
        if (!index.entries.getProperty("format", VERSION).strip().equals(VERSION)) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} was written by a later version of pharos (upgrade"
                                            + " pharos)")
                            .with("file", file));
        }
        return index;
    }

    public Optional<Namespace> namespace() {
        return entry("namespace").map(Namespace::of);
    }

    /** Returns the type to give a configuration that does not exist in the namespace yet. */
    String typeOfNew(ConfigKey key) {
        return entry("type/" + Words.name(key))
                .or(() -> ConfigTypes.ofName(key.dataId()))
                .orElse("text");
    }

    Optional<Pulled> pulled(ConfigKey key) {
        return entry(PULLED + Words.name(key))
                .filter(_ -> namespace().equals(Optional.of(key.namespace())))
                .filter(text -> text.matches("\\w*/\\d{1,18}"))
                .map(text -> text.split("/", -1))
                .map(parts -> new Pulled(parts[0], Long.parseLong(parts[1])));
    }

    void addPulled(ConfigKey key, Pulled version) {
        entries.setProperty(PULLED + Words.name(key), version.md5() + "/" + version.syncVersion());
    }

    boolean isEncrypted(ConfigKey key) {
        return entry("encrypted/" + Words.name(key)).isPresent();
    }

    /** Converts a file name to its data ID, or a folder name to its group. */
    String nameOf(String file) {
        return entry("name/" + Normalizer.normalize(file, Normalizer.Form.NFC))
                .orElseGet(() -> FileNames.nameOf(file));
    }

    /**
     * Adds a configuration to the index. For a configuration that clients have encrypted, the index
     * records that it is encrypted, but not its encrypted data key. That key must not be stored in
     * Git.
     */
    void add(ConfigKey key, String type, boolean isEncrypted, Path file) {
        if (!type.equals(ConfigTypes.ofName(key.dataId()).orElse("text"))) {
            entries.setProperty("type/" + Words.name(key), type);
        }
        if (isEncrypted) {
            entries.setProperty("encrypted/" + Words.name(key), "true");
        }
        addName(file.getName(file.getNameCount() - 2).toString(), key.group());
        addName(file.getName(file.getNameCount() - 1).toString(), key.dataId());
    }

    /** Returns the text of the index file. The entries are sorted, and there is no timestamp. */
    String text() throws IOException {
        StringWriter text = new StringWriter();
        entries.store(text, null);
        String header = "# Written by pharos config pull, read by pharos config sync. Commit it.\n";
        return text.toString()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining("\n", header, "\n"));
    }

    private void addName(String file, String name) {
        if (FileNames.isShortened(file)) {
            entries.setProperty("name/" + Normalizer.normalize(file, Normalizer.Form.NFC), name);
        }
    }

    private Optional<String> entry(String name) {
        return Optional.ofNullable(entries.getProperty(name))
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }
}
