package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.transfer.FileRemark.Kind;
import dev.pharos.server.api.transfer.ZipReader.PackedFile;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.service.config.transfer.ConfigImportService.Entry;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextEncoding;
import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a {@link ConfigArchive} in either of Nacos' two export formats. It also accepts an archive
 * that was unpacked, edited and zipped again on Windows or macOS.
 *
 * <p>Each file in the archive becomes a configuration, or gets a remark that explains why the file
 * was left out.
 */
final class ArchiveReader {
    static final int FILES_MAX = 100_000;

    /** An unpacked archive may use at most 1/n of the heap. */
    private static final int HEAP_SHARE = 6;

    private static final int BYTES_MIN = 16 << 20;
    private static final int BYTES_MAX = 1 << 30;

    /**
     * Matches junk files of operating systems and editors, such as {@code .DS_Store}. Such a file
     * is imported only if {@code .metadata.yml} lists it.
     */
    private static final Pattern ADDED =
            Pattern.compile(
                    "(^|/)((__MACOSX|\\.git|\\.svn|\\.idea|\\.vscode|\\.vs)/"
                            + "|\\._|~\\$|(\\.DS_Store|Thumbs\\.db|desktop\\.ini|Icon\r)$)"
                            + "|(~|\\.sw[op])$",
                    Pattern.CASE_INSENSITIVE);

    /**
     * A metadata file may be at most 1/n of the size limit of the unpacked archive. Its limit is
     * lower because parsing needs several times as much memory as the text.
     */
    private static final int METADATA_SHARE = 4;

    private final ZipReader zip;
    private final int unpackedMaxBytes;
    private final int contentMaxBytes;

    /**
     * The files of the archive that are not processed yet, by name. The values are lists, because a
     * zip can contain several files with the same name.
     */
    private final Map<String, List<PackedFile>> files = new LinkedHashMap<>();

    private final List<Entry> entries = new ArrayList<>();
    private final List<FileRemark> remarks = new ArrayList<>();

    /** The configurations in an archive, and the remarks about its files. */
    record Contents(List<Entry> entries, List<FileRemark> remarks) {}

    private ArchiveReader(byte[] archive, int contentMaxBytes) {
        this.unpackedMaxBytes =
                Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_SHARE, BYTES_MIN, BYTES_MAX);
        this.contentMaxBytes = contentMaxBytes;
        this.zip = new ZipReader(archive, FILES_MAX, unpackedMaxBytes);
        for (PackedFile file : zip.files()) {
            files.computeIfAbsent(file.name(), _ -> new ArrayList<>()).add(file);
        }
    }

    /**
     * Reads an archive. A file larger than {@code contentMaxBytes} is not unpacked.
     *
     * <p>Fails with {@code TooLarge}, before unpacking anything, if the archive exceeds a limit.
     * Fails with {@code Invalid} if the zip is damaged, if a file name is not UTF-8, or if the
     * metadata cannot be read.
     */
    static Contents read(byte[] archive, int contentMaxBytes) {
        return new ArchiveReader(archive, contentMaxBytes).contents();
    }

    private Contents contents() {
        Optional<String> second = outermost(ArchiveMetadata.FILE);
        if (second.isPresent()) {
            boolean isComplete =
                    files.getOrDefault(second.get(), List.of()).stream()
                            .map(zip::comment)
                            .anyMatch(ConfigArchive.COMPLETE::equals);
            readListed(
                    folder(second.get()),
                    ArchiveMetadata.read(takeMetadata(second.get())),
                    isComplete);
            outermost(ConfigArchive.APPLICATIONS).ifPresent(files::remove);
            ignoreAdded();
            for (String name : files.keySet()) {
                remark(
                        Kind.UNRECOGNIZED,
                        name,
                        new Phrase("it is not listed in {file}").with("file", second.get()));
            }
        } else {
            ignoreAdded();
            Optional<String> first = outermost(ConfigArchive.APPLICATIONS);
            Map<String, String> applications =
                    applications(first.map(this::takeMetadata).orElse(""));
            readUnlisted(
                    first.map(ArchiveReader::folder).orElseGet(this::wrappingFolder), applications);
        }
        return new Contents(entries, remarks);
    }

    private Optional<String> outermost(String file) {
        return files.keySet().stream()
                .filter(name -> name.equals(file) || name.endsWith("/" + file))
                .min(Comparator.comparingInt(String::length));
    }

    /** Returns the folder part of a name, including the last slash. */
    private static String folder(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /**
     * Returns the outer folder that contains all group folders, or an empty string if there is
     * none. For {@code export/group/dataId}, this is {@code export/}.
     *
     * <p>A zip with only one entry never has an outer folder, as in Nacos.
     */
    private String wrappingFolder() {
        List<String> folders =
                files.keySet().stream()
                        .map(ArchiveReader::folder)
                        .filter(group -> !group.isEmpty())
                        .map(group -> folder(group.substring(0, group.length() - 1)))
                        .distinct()
                        .toList();
        return folders.size() == 1 && zip.entryCount() > 1 ? folders.getFirst() : "";
    }

    private List<PackedFile> take(String name) {
        return Optional.ofNullable(files.remove(name)).orElse(List.of());
    }

    private String takeMetadata(String name) {
        List<PackedFile> found = take(name);
        try {
            if (found.size() > 1) {
                throw new PhrasedException(new Phrase("it is in the zip more than once"));
            }
            byte[] bytes = zip.unpack(found.getFirst(), unpackedMaxBytes / METADATA_SHARE);
            return TextEncoding.ofFile(bytes).orElseThrow(ArchiveReader::noText);
        } catch (PhrasedException e) {
            throw FaultException.invalid(
                    name,
                    new Phrase("unreadable"),
                    new Phrase("a readable text file; {reason}").with("reason", e.phrase()));
        }
    }

    private void ignoreAdded() {
        for (String name : List.copyOf(files.keySet())) {
            if (ADDED.matcher(name).find()) {
                files.remove(name);
                remark(
                        Kind.IGNORED,
                        name,
                        new Phrase("it was created by an operating system or an editor"));
            }
        }
    }

    private void readListed(String folder, List<Map<String, String>> items, boolean isComplete) {
        // Match all exact file names first, and only then similar names. Otherwise the
        // configuration A.yaml could take the file a.yaml, which belongs to the configuration
        // a.yaml.
        List<List<PackedFile>> exact =
                items.stream().map(item -> take(folder + name(item))).toList();
        Map<String, List<String>> renamed =
                files.keySet().stream().collect(Collectors.groupingBy(ArchiveReader::portable));
        for (int i = 0; i < items.size(); i++) {
            Map<String, String> item = items.get(i);
            String name = folder + name(item);
            List<String> similar = renamed.getOrDefault(portable(name), List.of());
            List<PackedFile> found =
                    exact.get(i).isEmpty() && similar.size() == 1
                            ? take(similar.getFirst())
                            : exact.get(i);
            if (found.isEmpty()) {
                remark(
                        Kind.UNRECOGNIZED,
                        name,
                        new Phrase("it is listed in {file}, but the zip has no file for it")
                                .with("file", ArchiveMetadata.FILE));
            }
            found.forEach(file -> add(file, item, isComplete));
        }
    }

    private static EntryName name(Map<String, String> item) {
        return new EntryName(item.getOrDefault("group", ""), item.getOrDefault("dataId", ""));
    }

    /**
     * Normalizes a file name, so that it still matches the name in the metadata after Windows or
     * macOS has changed it. These systems merge folders that differ only in case, replace colons,
     * drop trailing dots, and decompose accented letters.
     */
    private static String portable(String name) {
        return composed(name)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[:\\x{F03A}\\x{F022}]", "_")
                .replaceAll("\\.(?=/|$)", "");
    }

    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    private static Map<String, String> applications(String lines) {
        Map<String, String> applications = new HashMap<>();
        for (String line : lines.lines().filter(one -> !one.isBlank()).limit(FILES_MAX).toList()) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                applications.put(
                        line.substring(0, equals).strip(), line.substring(equals + 1).strip());
            }
        }
        return applications;
    }

    private void readUnlisted(String folder, Map<String, String> applications) {
        for (PackedFile file : files.values().stream().flatMap(List::stream).toList()) {
            Optional<EntryName> name =
                    file.name().startsWith(folder)
                            ? EntryName.parse(composed(file.name().substring(folder.length())))
                            : Optional.empty();
            if (name.isEmpty()) {
                remark(
                        Kind.UNRECOGNIZED,
                        file.name(),
                        new Phrase("its name is not {folder}GROUP/DATA_ID").with("folder", folder));
                continue;
            }
            String group = name.get().group();
            String dataId = name.get().dataId();
            String app = applications.getOrDefault(ConfigArchive.applicationKey(group, dataId), "");
            add(file, Map.of("group", group, "dataId", dataId, "appName", app), false);
        }
    }

    private void add(PackedFile file, Map<String, String> item, boolean isComplete) {
        try {
            String word = item.getOrDefault("type", "");
            entries.add(
                    new Entry(
                            name(item).group(),
                            name(item).dataId(),
                            text(file, item.containsKey(ConfigArchive.HAS_MARK), isComplete),
                            ConfigTypes.ofWord(word).orElse(word.strip()),
                            item.getOrDefault("encryptedDataKey", ""),
                            metadata(name -> Optional.ofNullable(item.get(name))),
                            isComplete));
            if (!word.isBlank() && ConfigTypes.ofWord(word).isEmpty()) {
                remark(
                        Kind.CONVERTED,
                        file.name(),
                        new Phrase("its type {type} is unknown, so it is treated as text")
                                .with("type", word));
            }
        } catch (PhrasedException e) {
            remark(Kind.UNRECOGNIZED, file.name(), Phrase.messageOf(e));
        }
    }

    private static ConfigMetadata metadata(Function<String, Optional<String>> field) {
        return new ConfigMetadata(
                // An export writes an empty application name if none is set. Ignore that name, so
                // that the stored name is kept.
                field.apply("appName").filter(app -> !app.isEmpty()),
                field.apply("configTags").map(CommaList::parse),
                field.apply("desc"),
                field.apply("use"),
                field.apply("effect"),
                field.apply("schema"));
    }

    /**
     * Decodes the text of a file. Line endings are not converted, because they may be intentional.
     */
    private String text(PackedFile file, boolean keepsMark, boolean isExported)
            throws PhrasedException {
        byte[] bytes = zip.unpack(file, contentMaxBytes);
        Charset encoding = TextEncoding.marked(bytes, UTF_8);
        // An export of Pharos is in UTF-8, so a NUL belongs to the stored content.
        String decoded =
                (isExported
                                ? TextEncoding.decode(bytes, encoding)
                                : TextEncoding.text(bytes, encoding))
                        .orElseThrow(ArchiveReader::noText);
        String text = keepsMark ? decoded : TextEncoding.withoutMark(decoded);
        if (!encoding.equals(UTF_8)) {
            remark(
                    Kind.CONVERTED,
                    file.name(),
                    new Phrase("it was read as {encoding}").with("encoding", encoding));
        } else if (text.length() < decoded.length()) {
            remark(Kind.CONVERTED, file.name(), new Phrase("its byte-order mark was removed"));
        }
        return text;
    }

    private static PhrasedException noText() {
        return new PhrasedException(new Phrase("it is not valid UTF-8 text; save it as UTF-8"));
    }

    private void remark(Kind kind, String name, Phrase reason) {
        remarks.add(new FileRemark(kind, name, reason));
    }
}
