package dev.pharos.server.cli.config;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.zip.ZipFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code config export}, which writes the zip file that {@code config import} reads.
 */
@Command(
        name = "export",
        description =
                "Export configurations to a new zip file, which Pharos and Nacos can"
                        + " import. Gray releases are not exported.",
        footer = {
            "  pharos config export export.zip --namespace test",
            "  pharos config export shop.zip --group 'shop*'"
        })
final class ConfigExportCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(paramLabel = "ZIP", description = "The exported file.")
    private Path file = Path.of("");

    @Option(
            names = "--data-id",
            paramLabel = "NAME",
            description = "Only these data IDs; * is a wildcard.")
    private String dataId = "";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Only these groups; * is a wildcard.")
    private String group = "";

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "The namespace (default: public).")
    private String namespace = "";

    @Override
    public Integer call() throws IOException {
        if (Files.exists(file)) {
            throw new PhrasedException(
                    new Phrase("{file} exists already (remove it, or choose another name)")
                            .with("file", file));
        }
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (!Files.isDirectory(folder)) {
            throw new PhrasedException(
                    new Phrase("the folder of {file} does not exist").with("file", file));
        }
        NodeClient node = command.node();
        Map<String, String> search = Map.of("tenant", namespace, "group", group, "dataId", dataId);
        Map<String, String> first = new TreeMap<>(search);
        first.putAll(Map.of("search", "blur", "pageNo", "1", "pageSize", "1"));
        int grays = command.ops().grays(Forms.with(search, "search", "blur")).size();
        if (grays > 0) {
            command.note(
                    new Phrase(
                                    "pharos: note: the export leaves out the gray"
                                            + " releases of {count}"
                                            + " {count:configuration|configurations}")
                            .with("count", grays));
        }
        if (node.object(StoredConfigs.CONFIGS, first).objects("pageItems").isEmpty()) {
            new StoredConfigs(command.ops()).requireKnown(Namespace.of(namespace));
            throw new NotFoundException(
                    new Phrase("nothing was exported: no configuration was found"));
        }
        // A broken download must not leave half a zip file.
        Path part = OwnerOnly.createFile(folder.resolve("export-" + UUID.randomUUID() + ".part"));
        try {
            String query = Forms.encode(Forms.with(search, "exportV2", true));
            node.download("GET", StoredConfigs.CONFIGS + "?" + query, part);
            Files.move(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
        long count = countExported();
        command.line(
                new Phrase("exported {count} {count:configuration|configurations} to {file}")
                        .with("count", count)
                        .with("file", file));
        command.result(json -> json.text("file", file.toString()).number("count", count));
        return 0;
    }

    /** Counts the entries GROUP/DATA_ID. The file with the metadata is in no folder. */
    private long countExported() throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream()
                    .filter(one -> !one.isDirectory() && one.getName().contains("/"))
                    .count();
        }
    }
}
