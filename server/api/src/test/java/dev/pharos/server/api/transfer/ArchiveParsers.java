package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.fixtures.Parser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Parsers of the zip files that are imported. */
public final class ArchiveParsers {
    private static final int CONTENT_MAX_BYTES = 1 << 16;

    /** Limit of the metadata in the heap of a test, which is unpacked at its declared size. */
    private static final int UNPACKED_MAX_BYTES = 40 << 20;

    private static final String METADATA =
            """
            metadata:
            - dataId: a.yml
              group: 'g'
              type: yaml # comment
              configTags: [x, "\\u4e2d"]
              desc: |
                two
                lines
            - {dataId: &b b, group: !!str g, appName: ~}
            """;

    private ArchiveParsers() {}

    public static List<Parser> all() throws IOException {
        byte[] text = "a: 中".getBytes(UTF_8);
        return Stream.of(
                        Parser.of(
                                        "zip",
                                        ArchiveParsers::read,
                                        List.of(
                                                zip(
                                                        ArchiveMetadata.FILE,
                                                        METADATA.getBytes(UTF_8),
                                                        "g/a.yml",
                                                        text),
                                                zip(
                                                        ConfigArchive.APPLICATIONS,
                                                        "g.a~yml.app=shop".getBytes(UTF_8),
                                                        "top/g/%2F中.yml",
                                                        text)))
                                .allocatingUpTo(length -> 10_000 * length + UNPACKED_MAX_BYTES),
                        // The next two are packed after the change, which passes Deflate and the
                        // checksum.
                        Parser.of(
                                "zip-metadata",
                                input -> read(zip(ArchiveMetadata.FILE, input, "g/a.yml", text)),
                                Parser.utf8(METADATA)),
                        Parser.of(
                                "zip-content",
                                input ->
                                        read(
                                                zip(
                                                        ConfigArchive.APPLICATIONS,
                                                        input,
                                                        "g/a.yml",
                                                        input)),
                                List.of(
                                        text,
                                        "g.a~yml.app=中文".getBytes(StandardCharsets.UTF_8),
                                        "a=文本".getBytes(StandardCharsets.UTF_16))))
                .map(parser -> parser.refusingWith(FaultException.class))
                .toList();
    }

    private static void read(byte[] zip) {
        var _ = ArchiveReader.read(zip, CONTENT_MAX_BYTES);
    }

    private static byte[] zip(String name, byte[] content, String otherName, byte[] other)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            add(zip, name, content);
            add(zip, otherName, other);
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(
                LocalDateTime.of(2025, 1, 1, 0, 0)); // a seed gives the same bytes each time
        zip.putNextEntry(entry);
        zip.write(content);
    }
}
