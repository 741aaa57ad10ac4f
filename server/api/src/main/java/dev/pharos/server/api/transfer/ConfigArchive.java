package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a zip file of configurations, which {@link ArchiveReader} can read.
 *
 * <p>Nacos has two export formats. In the first format, {@code .meta.yml} holds only the
 * application names. In the second format, {@code .metadata.yml} holds all metadata. Pharos adds
 * some metadata fields, which Nacos ignores.
 *
 * @param leftOut the gray releases of the selected configurations. An archive cannot hold gray
 *     releases, so it only lists their names in a comment
 * @param isSecondForm whether to write {@code .metadata.yml}
 */
public record ConfigArchive(
        List<Configuration> configs, List<GrayName> leftOut, boolean isSecondForm) {
    /**
     * The zip comment of the metadata file in an export of Pharos. Nacos exports no tags, so an
     * absent field means nothing in other exports.
     */
    static final String COMPLETE = "An absent field is empty.";

    static final String APPLICATIONS = ".meta.yml";

    /**
     * The name of a metadata field that tells the import to keep a byte-order mark at the start of
     * the content. By default, the import removes the mark, because editors often add it.
     */
    static final String HAS_MARK = "byteOrderMark";

    /**
     * The maximum number of gray releases to list in the zip file's comment. The comment names the
     * gray releases that were not exported, and can hold only 65,535 bytes.
     */
    private static final int COMMENT_LINES_MAX = 50;

    /** Writes an archive of these configurations, without a list of omitted gray releases. */
    public static void write(OutputStream out, List<Configuration> configs, boolean isSecondForm)
            throws IOException {
        new ConfigArchive(configs, List.of(), isSecondForm).writeTo(out);
    }

    void writeTo(OutputStream out) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(out, UTF_8)) {
            if (!leftOut.isEmpty()) {
                zip.setComment(comment(COMMENT_LINES_MAX));
            }
            for (Configuration config : configs) {
                String name = new EntryName(config.key().group(), config.key().dataId()).toString();
                add(zip, name, config.content().text());
            }
            if (isSecondForm) {
                ZipEntry list = new ZipEntry(ArchiveMetadata.FILE);
                list.setComment(COMPLETE);
                zip.putNextEntry(list);
                String head = comment(leftOut.size()) + ArchiveMetadata.head(configs.size());
                zip.write(head.getBytes(UTF_8));
                for (Configuration config : configs) {
                    zip.write(ArchiveMetadata.item(members(config)).getBytes(UTF_8));
                }
            } else if (!applications().isEmpty()) {
                add(zip, APPLICATIONS, applications());
            }
        }
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(UTF_8));
    }

    private String comment(int linesMax) {
        if (leftOut.isEmpty()) {
            return "";
        }
        StringBuilder text =
                new StringBuilder("# gray releases left out: " + leftOut.size() + "\n");
        for (GrayName gray : leftOut.subList(0, Math.min(linesMax, leftOut.size()))) {
            EntryName name = new EntryName(gray.group(), gray.dataId());
            text.append("#   " + name + " (" + gray.name() + ")\n");
        }
        return text.toString();
    }

    private String applications() {
        StringBuilder lines = new StringBuilder();
        for (Configuration config : configs) {
            String app = config.metadata().app().orElse("");
            if (!app.isEmpty()) {
                lines.append(applicationKey(config.key().group(), config.key().dataId()));
                lines.append('=').append(app).append("\r\n");
            }
        }
        return lines.toString();
    }

    /**
     * Returns the key of a configuration's application name in {@code .meta.yml}. The last dot of
     * the data id is replaced by {@code ~}.
     */
    static String applicationKey(String group, String dataId) {
        int dot = dataId.lastIndexOf('.');
        String name = dot < 0 ? dataId : dataId.substring(0, dot) + "~" + dataId.substring(dot + 1);
        return group + "." + name + ".app";
    }

    private static Map<String, String> members(Configuration config) {
        ConfigMetadata metadata = config.metadata();
        Map<String, String> members = new TreeMap<>();
        members.put("group", config.key().group());
        members.put("dataId", config.key().dataId());
        members.put("type", config.content().type());
        members.put("appName", metadata.app().orElse(""));
        // An empty field would clear the tags of the target on import.
        metadata.tags()
                .filter(tags -> !tags.isEmpty())
                .ifPresent(tags -> members.put("configTags", String.join(",", tags)));
        metadata.desc().ifPresent(desc -> members.put("desc", desc));
        metadata.use().ifPresent(use -> members.put("use", use));
        metadata.effect().ifPresent(effect -> members.put("effect", effect));
        metadata.schema().ifPresent(schema -> members.put("schema", schema));
        if (!config.content().encryptedKey().isEmpty()) {
            members.put("encryptedDataKey", config.content().encryptedKey());
        }
        if (config.content().text().startsWith("\uFEFF")) {
            members.put(HAS_MARK, "kept");
        }
        return members;
    }
}
