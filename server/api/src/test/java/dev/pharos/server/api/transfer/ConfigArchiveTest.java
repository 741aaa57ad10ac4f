package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.transfer.ConfigImportService.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigArchiveTest {
    @Test
    void readsWhatItHasWritten() throws Exception {
        List<Configuration> configs =
                List.of(
                        config("GE", "app.yaml", "a: 1", "yaml", "it's: \"quoted\"\n# 100%"),
                        config("..", "...", "dots", "text", ""),
                        config("G", "数据:1", "汉字\r\n", "properties", "yes"));
        for (boolean isSecondForm : new boolean[] {true, false}) {
            ArchiveReader.Contents contents = read(write(configs, isSecondForm));
            assertThat(contents.remarks()).isEmpty();
            assertThat(contents.entries())
                    .extracting(Entry::group, Entry::dataId, Entry::text)
                    .containsExactly(
                            tuple("GE", "app.yaml", "a: 1"),
                            tuple("..", "...", "dots"),
                            tuple("G", "数据:1", "汉字\r\n"));
        }
    }

    @Test
    void secondFormKeepsTypeApplicationAndDescription() throws Exception {
        Configuration config = config("G", "d", "x", "toml", "it's: \"quoted\"\n# 100%");
        Entry read = read(write(List.of(config), true)).entries().getFirst();
        assertThat(read.type()).isEqualTo("toml");
        assertThat(read.metadata().app()).contains("shop");
        assertThat(read.metadata().desc()).contains("it's: \"quoted\"\n# 100%");
    }

    @Test
    void omitsAnEmptyListOfTags() throws Exception {
        Configuration config = config("G", "d", "x", "text", "");
        assertThat(config.metadata().tags()).contains(List.of());
        assertThat(read(write(List.of(config), true)).entries().getFirst().metadata().tags())
                .isEmpty();
    }

    /** A name may consist of dots, and an archive may be unpacked into a folder. */
    @Test
    void keepsFileNamesInsideTheFolder() throws Exception {
        byte[] archive = write(List.of(config("..", "..", "x", "text", "")), true);
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path folder = Path.of("/folder");
                assertThat(folder.resolve(entry.getName()).normalize()).startsWithRaw(folder);
                assertThat(entry.getName()).doesNotContain("..");
            }
        }
    }

    @Test
    void readsMetadataThatOtherLibrariesWrite() throws Exception {
        String yaml =
                """
                # exported
                metadata:
                  - dataId: a.properties
                    group: 'G'
                    type: properties
                    desc: a long description that a
                      library has folded
                    appName: ~
                  -
                    dataId: "b\\u002Ejson"
                    group: G
                    type: json   # a comment
                    desc: |-
                      two
                      lines
                """
                        .replace("  -\n    dataId", "  - dataId");
        ArchiveReader.Contents contents =
                read(zip(Map.of("G/a.properties", "a=1", "G/b.json", "{}", ".metadata.yml", yaml)));
        assertThat(contents.entries())
                .extracting(Entry::dataId, Entry::type, entry -> entry.metadata().desc().orElse(""))
                .containsExactly(
                        tuple(
                                "a.properties",
                                "properties",
                                "a long description that a library has folded"),
                        tuple("b.json", "json", "two\nlines"));
        assertThat(contents.entries().getFirst().metadata().app()).isEmpty();
    }

    @Test
    void namesFilesThatAreNoConfigurations() throws Exception {
        ArchiveReader.Contents contents =
                read(zip(Map.of("root", "x", "G/a", "a", "G/deep/b", "b")));
        assertThat(contents.entries()).extracting(Entry::dataId).containsExactly("a");
        assertThat(contents.remarks())
                .extracting(FileRemark::name)
                .containsExactlyInAnyOrder("root", "G/deep/b");
    }

    @Test
    void refusesBrokenMetadataWithItsPlace() throws Exception {
        byte[] archive = zip(Map.of("G/a", "a", ".metadata.yml", "metadata:\n- group: G\n  {"));
        assertThatThrownBy(() -> read(archive))
                .hasMessageStartingWith(".metadata.yml: unreadable")
                .hasMessageContaining("line 3");
    }

    /** A small file can unpack to any length. */
    @Test
    void stopsUnpackingAtTheLimit() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("G/zeros"));
            byte[] zeros = new byte[1 << 20];
            long limit = Math.min(Runtime.getRuntime().maxMemory() / 6, 1 << 30);
            for (long written = 0; written <= Math.max(limit, 16L << 20); written += zeros.length) {
                zip.write(zeros);
            }
        }
        assertThatThrownBy(() -> read(bytes.toByteArray()))
                .hasMessageStartingWith("unpacked size of the archive in bytes: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " a ",
                "null",
                "~",
                "007",
                "1e3",
                "- x",
                "a: b #c",
                "---",
                "...",
                "--- a",
                "[",
                "'\"",
                "${HOME}",
                "\n a\r\n\t",
                "\u0085\u2028\u00a0",
                "\uFEFFa"
            })
    void keepsAnyDescription(String desc) throws Exception {
        byte[] archive = write(List.of(config("007", "true", "\uFEFFx\r\n", "text", desc)), true);
        Entry read = read(archive).entries().getFirst();
        assertThat(read.metadata().desc()).contains(desc);
        assertThat(List.of(read.group(), read.dataId(), read.text()))
                .containsExactly("007", "true", "\uFEFFx\r\n");
    }

    /** The parser reads in blocks, which end inside some of these characters. */
    @Test
    void keepsCharactersOfTwoCodeUnits() throws Exception {
        String desc = "a🚀".repeat(3000);
        byte[] archive = write(List.of(config("G", "d", "x", "text", desc)), true);
        assertThat(read(archive).entries().getFirst().metadata().desc()).contains(desc);
    }

    @ParameterizedTest
    @CsvSource({"订单, ''", "größe, export/", "订单, 导出/", "系统, ./", "größe, a\\b\\"})
    void readsNamesAndFoldersAsSystemsWriteThem(String dataId, String folder) throws Exception {
        for (boolean isListed : new boolean[] {true, false}) {
            Map<String, byte[]> files = new LinkedHashMap<>();
            String separator = folder.contains("\\") ? "\\" : "/";
            // ISO 8859-1 writes the bytes as they are, and does not mark the name as UTF-8.
            UnaryOperator<String> raw = name -> new String(bytes(folder + name), ISO_8859_1);
            String written = Normalizer.normalize(dataId, Normalizer.Form.NFD);
            files.put(raw.apply("G" + separator), new byte[0]);
            files.put(raw.apply("G" + separator + written), bytes("x"));
            files.put(raw.apply(".DS_Store"), new byte[] {0, 0, -1});
            files.put(raw.apply("G" + separator + "Thumbs.db"), bytes("x"));
            files.put("__MACOSX/._G", bytes("x"));
            if (isListed) {
                String yaml =
                        "\uFEFF---\r\nmetadata:\r\n  - {group: G, dataId: " + dataId + "}\r\n";
                files.put(raw.apply(".metadata.yml"), yaml.getBytes(UTF_16LE));
            }
            ArchiveReader.Contents contents = read(zip(files, ISO_8859_1));
            assertThat(contents.entries())
                    .extracting(Entry::group, Entry::dataId, Entry::text)
                    .containsExactly(tuple("G", dataId, "x"));
            assertThat(contents.remarks())
                    .hasSize(3)
                    .allMatch(remark -> remark.kind() == FileRemark.Kind.IGNORED);
        }
    }

    @ParameterizedTest
    @CsvSource({"GBK, 订单", "IBM850, größe"})
    void refusesNamesInACodePage(String encoding, String dataId) throws Exception {
        byte[] archive = zip(Map.of("G/" + dataId, bytes("x")), Charset.forName(encoding));

        assertThatThrownBy(() -> read(archive))
                .isInstanceOf(FaultException.class)
                .hasMessageStartingWith("name of a file in the zip: G/")
                .hasMessageContaining("create the zip again with UTF-8 names");
    }

    /** The bytes of this Armenian name are also valid GBK for common Chinese characters. */
    @Test
    void readsAnUnmarkedNameAsUtf8() throws Exception {
        String raw = new String(bytes("G/հայ"), ISO_8859_1);

        assertThat(read(zip(Map.of(raw, bytes("x")), ISO_8859_1)).entries())
                .extracting(Entry::dataId)
                .containsExactly("հայ");
    }

    @Test
    void readsANameInACodePageFromItsUnicodePathField() throws Exception {
        Charset gbk = Charset.forName("GBK");
        ZipEntry entry = new ZipEntry("G/订单");
        byte[] name = bytes(entry.getName());
        CRC32 checksum = new CRC32();
        checksum.update(entry.getName().getBytes(gbk));
        ByteBuffer field = ByteBuffer.allocate(9 + name.length).order(ByteOrder.LITTLE_ENDIAN);
        field.putShort((short) 0x7075).putShort((short) (5 + name.length));
        entry.setExtra(field.put((byte) 1).putInt((int) checksum.getValue()).put(name).array());
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive, gbk)) {
            zip.putNextEntry(entry);
            zip.write('x');
        }

        assertThat(read(archive.toByteArray()).entries())
                .extracting(Entry::dataId)
                .containsExactly("订单");
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, true, 名称: 订单服务",
        "UTF-16LE, true, 名称: 订单服务",
        "UTF-16BE, true, name: orders"
    })
    void convertsContentsAndSaysSo(String encoding, boolean hasMark, String text) throws Exception {
        byte[] saved =
                ((hasMark ? "\uFEFF" : "") + text + "\r\n").getBytes(Charset.forName(encoding));
        ArchiveReader.Contents contents = read(zip(Map.of("G/a", saved), UTF_8));
        assertThat(contents.entries()).extracting(Entry::text).containsExactly(text + "\r\n");
        assertThat(contents.remarks())
                .extracting(FileRemark::kind)
                .containsExactly(FileRemark.Kind.CONVERTED);
    }

    @Test
    void findsListedFilesThatWindowsHasRenamedAndNamesTheRest() throws Exception {
        String yaml =
                """
                metadata:
                - {group: dev, dataId: 'a:1', type: YML, configTags: [eu, ' shop']}
                - {group: DEV, dataId: missing}
                - {group: DEV, dataId: picture}
                """;
        Map<String, byte[]> files =
                Map.of(
                        ".metadata.yml",
                        bytes(yaml),
                        "DEV/a_1",
                        bytes("x"),
                        "DEV/new",
                        bytes("x"),
                        "DEV/picture",
                        new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, 0, 0, 13, 1});
        ArchiveReader.Contents contents = read(zip(files, UTF_8));
        assertThat(contents.entries())
                .extracting(
                        Entry::group, Entry::dataId, Entry::type, entry -> entry.metadata().tags())
                .containsExactly(tuple("dev", "a:1", "yaml", Optional.of(List.of("eu", "shop"))));
        assertThat(contents.remarks())
                .extracting(FileRemark::name, one -> one.reason().english())
                .containsExactly(
                        tuple(
                                "DEV/missing",
                                "it is listed in .metadata.yml, but the zip has no file for it"),
                        tuple("DEV/picture", "it is not valid UTF-8 text; save it as UTF-8"),
                        tuple("DEV/new", "it is not listed in .metadata.yml"));
    }

    @Test
    void namesAnUnknownType() throws Exception {
        String yaml = "metadata: [{group: G, dataId: a, type: yamel}]";
        assertThat(read(zip(Map.of("G/a", "a", ".metadata.yml", yaml))).remarks())
                .extracting(FileRemark::reason)
                .containsExactly(
                        new Phrase(
                                "its type yamel is unknown, so it is treated as text",
                                "无法识别其类型 yamel，已按纯文本处理"));
    }

    /** Whatever is cut off or changed, no other content comes out, and nothing is lost unnamed. */
    @Test
    void noticesDamage() throws Exception {
        byte[] whole = zip(Map.of("G/a", "some text", "G/b", "some text"));
        for (int at = 0; at < whole.length; at++) {
            byte[] cut = Arrays.copyOf(whole, at);
            assertThatThrownBy(() -> read(cut)).hasMessageContaining("truncated");
            byte[] changed = whole.clone();
            changed[at] ^= (byte) 0xFF;
            try {
                ArchiveReader.Contents contents = read(changed);
                assertThat(contents.entries()).allMatch(entry -> entry.text().equals("some text"));
                assertThat(contents.entries().size() + contents.remarks().size()).isEqualTo(2);
            } catch (FaultException refused) {
                assertThat(refused.fault())
                        .isInstanceOfAny(Fault.Invalid.class, Fault.TooLarge.class);
            }
        }
    }

    /** Decoding a large file would take several times its size. */
    @Test
    void doesNotUnpackAFileThatIsTooLargeForAContent() throws Exception {
        ArchiveReader.Contents contents =
                ArchiveReader.read(zip(Map.of("G/a", "123", "G/b", "1234")), 3);
        assertThat(contents.entries()).extracting(Entry::dataId).containsExactly("a");
        assertThat(contents.remarks())
                .extracting(FileRemark::name, one -> one.reason().english())
                .containsExactly(tuple("G/b", "its size in bytes: 4 (expected: at most 3)"));
    }

    private static ArchiveReader.Contents read(byte[] archive) {
        return ArchiveReader.read(archive, 1 << 20);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] zip(Map<String, byte[]> files, Charset names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, names)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        Map<String, byte[]> encoded = new LinkedHashMap<>();
        files.forEach((name, text) -> encoded.put(name, bytes(text)));
        return zip(encoded, UTF_8);
    }

    private static Configuration config(
            String group, String dataId, String text, String type, String desc) {
        AuditStamp stamp = new AuditStamp(new Author("", "127.0.0.1"), 0);
        ConfigMetadata metadata =
                new ConfigMetadata(
                        Optional.of("shop"),
                        Optional.of(List.of()),
                        Optional.of(desc),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return new Configuration(
                new ConfigKey(Namespace.PUBLIC, group, dataId),
                1,
                ConfigContent.of(text, type, ""),
                metadata,
                stamp,
                stamp);
    }

    private static byte[] write(List<Configuration> configs, boolean isSecondForm)
            throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        ConfigArchive.write(archive, configs, isSecondForm);
        return archive.toByteArray();
    }
}
