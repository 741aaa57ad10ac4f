package dev.pharos.server.cli.config;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.LineDiff;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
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
                        ? LineDiff.between(before(ops.node()), now)
                        : LineDiff.between(now, content.read(file));
        command.result(
                json -> json.flag("same", lines.isEmpty()).texts("lines", Words.english(lines)));
        lines.forEach(command::line);
        return lines.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private String before(NodeClient node) throws IOException {
        Optional<String> number = version;
        if (number.isEmpty()) {
            Map<String, String> newest =
                    Map.of("search", "accurate", "pageNo", "1", "pageSize", "1");
            List<JsonObject> rows =
                    node.object(ConfigCli.HISTORY, options.toParameters(newest))
                            .objects("pageItems");
            if (rows.isEmpty()) {
                throw new PhrasedException(
                        new Phrase("there is no history of {name}").with("name", options));
            }
            // "I" (insert) means that the last change created the configuration, so compare with an
            // empty text. Unlike other history rows, an insert row holds the new content and not
            // the previous content.
            if (rows.getFirst().text("opType", "").strip().equals("I")) {
                return "";
            }
            number = rows.getFirst().text("id");
        }
        return node.object(
                        ConfigCli.HISTORY, options.toParameters(Map.of("nid", number.orElse(""))))
                .text("content", "");
    }
}
