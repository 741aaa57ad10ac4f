package dev.pharos.server.cli.config;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.LineDiff;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code config diff}: compares a configuration with an older version or a file. */
@Command(
        name = "diff",
        description = {
            "Compare a configuration with its version before the last change, with a version from"
                    + " the history, or with a file.",
            "The exit code is 0 when they are equal and 1 when they differ."
        },
        footer = {
            "  pharos config diff app.yaml --group shop             show the last change",
            "  pharos config diff app.yaml --group shop --with 17   compare with version 17",
            "  pharos config diff app.yaml app.yaml --group shop    compare with a file"
        })
final class ConfigDiffCli implements Callable<Integer> {
    private static final int PAGE = 20;

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private ContentFile content = new ContentFile();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to compare with. Use - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--with",
            paramLabel = "ID",
            description =
                    "Compare with the version that has this ID. Run config history to see the IDs.")
    private Optional<String> version = Optional.empty();

    @Override
    public Integer call() throws IOException {
        OpsClient ops = command.ops();
        String now =
                new StoredConfigs(ops)
                        .detail(options)
                        .map(one -> one.text("content", ""))
                        .orElse("");
        List<Phrase> lines =
                file.toString().isEmpty()
                        ? LineDiff.between(
                                version.isPresent()
                                        ? versionOf(ops.node(), version.get())
                                        : beforeLastChange(ops.node()),
                                now)
                        : LineDiff.between(now, content.read(file));
        command.result(
                json -> json.flag("same", lines.isEmpty()).texts("lines", Words.english(lines)));
        lines.forEach(command::line);
        return lines.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    /**
     * Returns the content that the change with this ID has published, or the content that it has
     * removed. The console shows the same content for that row of the history.
     */
    private String versionOf(NodeClient node, String id) throws IOException {
        Phrase missing =
                new Phrase("the history of {name} has no version {id}")
                        .with("name", options)
                        .with("id", id);
        Map<String, String> query =
                options.toParameters(
                        Map.of("nid", id, "namespaceId", options.key().namespace().id()));
        JsonObject change =
                node.object("/v2/cs/history/detail", query)
                        .object("data")
                        .orElseThrow(() -> new NotFoundException(missing));
        boolean isRemoval = change.text("opType", "").strip().equals("D");
        return change.text(isRemoval ? "originalContent" : "updatedContent")
                .orElseThrow(() -> new NotFoundException(missing));
    }

    private String beforeLastChange(NodeClient node) throws IOException {
        JsonObject change = lastMainChange(node);
        // The row of an insert holds the new content. All other rows hold the previous content.
        if (change.text("opType", "").strip().equals("I")) {
            return "";
        }
        Map<String, String> row = Map.of("nid", change.text("id", ""));
        return node.object(ConfigCli.HISTORY, options.toParameters(row)).text("content", "");
    }

    /** Returns the newest row of the history that does not belong to a gray release. */
    private JsonObject lastMainChange(NodeClient node) throws IOException {
        for (int page = 1; ; page++) {
            Map<String, String> query =
                    Map.of(
                            "search",
                            "accurate",
                            "pageNo",
                            String.valueOf(page),
                            "pageSize",
                            String.valueOf(PAGE));
            List<JsonObject> rows =
                    node.object(ConfigCli.HISTORY, options.toParameters(query))
                            .objects("pageItems");
            for (JsonObject row : rows) {
                if (!row.text("publishType", "").equals("gray")) {
                    return row;
                }
            }
            if (rows.size() < PAGE) {
                throw new NotFoundException(
                        page == 1 && rows.isEmpty()
                                ? ConfigCli.noHistory(options)
                                : new Phrase(
                                                "the history of {name} has only changes"
                                                        + " of gray releases")
                                        .with("name", options));
            }
        }
    }
}
