package dev.pharos.server.api.asset;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.transfer.ZipReader;
import dev.pharos.server.api.transfer.ZipReader.PackedFile;
import dev.pharos.server.service.asset.AssetFile;
import dev.pharos.server.service.asset.SkillFiles;
import dev.pharos.server.service.asset.VersionNumbers;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextEncoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The content of an uploaded zip file. This class also writes the zip files that clients get. */
record SkillArchive(SkillHeader header, List<AssetFile> files) {
    private static final int ENTRIES_MAX = 1_000;

    /** In Base64, this many bytes still fit into one configuration and into one log entry. */
    private static final int UNPACKED_MAX_BYTES = 6 << 20;

    /** Matches the files that macOS adds to a zip file. */
    private static final Pattern ADDED = Pattern.compile("(^|/)(__MACOSX/|\\._|\\.DS_Store$)");

    /** A fixed time for all entries, so that every node writes the same bytes. */
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    /**
     * Reads an archive whose files lie at its root or in one folder. Fails with {@code TooLarge}
     * before it unpacks anything, and with {@code Invalid} if any file cannot be stored.
     */
    static SkillArchive read(byte[] archive) {
        ZipReader zip = new ZipReader(archive, ENTRIES_MAX, UNPACKED_MAX_BYTES);
        List<PackedFile> packed =
                zip.files().stream().filter(one -> !ADDED.matcher(one.name()).find()).toList();
        String main =
                packed.stream()
                        .map(PackedFile::name)
                        .filter(name -> ("/" + name).endsWith("/" + SkillFiles.MAIN))
                        .min(Comparator.comparingInt(String::length))
                        .orElseThrow(
                                () ->
                                        Field.invalid(
                                                SkillFiles.MAIN,
                                                "",
                                                new Phrase("this file in the zip")));
        String folder = main.substring(0, main.length() - SkillFiles.MAIN.length());
        Map<String, AssetFile> files = new TreeMap<>();
        for (PackedFile file : packed) {
            try {
                if (!file.name().startsWith(folder)) {
                    throw new PhrasedException(
                            new Phrase("it is outside the skill's folder {folder}")
                                    .with("folder", folder));
                }
                if (packed.stream().anyMatch(other -> other.name().startsWith(file.name() + "/"))) {
                    throw new PhrasedException(new Phrase("a file and a folder have this name"));
                }
                String path = file.name().substring(folder.length());
                if (files.put(path, AssetFile.of(path, zip.unpack(file, UNPACKED_MAX_BYTES)))
                        != null) {
                    throw new PhrasedException(new Phrase("it is in the zip more than once"));
                }
            } catch (PhrasedException e) {
                throw Field.invalid(
                        "file",
                        file.name(),
                        new Phrase("a file of the skill, but {reason}")
                                .with("reason", Phrase.messageOf(e)));
            }
        }
        return new SkillArchive(
                SkillHeader.of(Objects.requireNonNull(files.get(SkillFiles.MAIN)).bytes()),
                List.copyOf(files.values()));
    }

    /** Returns the version that the front matter or the file {@code _meta.json} names. */
    Optional<String> version() {
        return header.version().or(this::versionInMetaFile);
    }

    private Optional<String> versionInMetaFile() {
        return files.stream()
                .filter(file -> file.path().equals("_meta.json"))
                .findFirst()
                .flatMap(file -> Json.read(TextEncoding.withoutMark(file.stored())))
                .flatMap(json -> json.scalar("version"))
                .filter(VersionNumbers::isValid);
    }

    /** Returns a zip file without compression, because compressors differ between Java releases. */
    static byte[] write(String folder, SkillFiles skill) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setMethod(ZipOutputStream.STORED);
            for (AssetFile file : skill.files()) {
                byte[] content = file.bytes();
                CRC32 checksum = new CRC32();
                checksum.update(content);
                ZipEntry entry = new ZipEntry(AssetFile.requireInside(folder + file.path()));
                entry.setTimeLocal(TIME);
                entry.setSize(content.length);
                entry.setCrc(checksum.getValue());
                zip.putNextEntry(entry);
                zip.write(content);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }
}
