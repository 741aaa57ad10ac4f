package dev.pharos.server.cli.config;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.search.ConfigPair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code config compare}, which lists the configurations that differ between two
 * namespaces or exist in only one of them.
 */
@Command(
        name = "compare",
        description = {
            "Compare the configurations of two namespaces.",
            "MCP servers, agents, skills and prompts are not compared.",
            "The exit code is 0 when they are equal and 1 when they differ."
        },
        footer = {
            "  pharos config compare --from test --to prod",
            "  pharos config compare --from test --to prod --group shop --diff"
        })
final class ConfigCompareCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private NamespacePair namespaces = new NamespacePair();

    @Option(
            names = "--diff",
            description =
                    "Show the lines that differ. Lines marked - are from the --to namespace, and"
                            + " lines marked + are from the --from namespace.")
    private boolean showsLines;

    /** A pair in the output of {@code --json}. It has lines only with {@code --diff}. */
    private record Shown(@JsonUnwrapped ConfigPair pair, Optional<List<String>> lines) {}

    @Override
    public Integer call() throws IOException {
        OpsClient ops = command.ops();
        List<ConfigPair> all = namespaces.compare(ops);
        List<ConfigPair> pairs =
                all.stream().filter(one -> one.state() != ConfigPair.State.SAME).toList();
        List<Shown> shown = new ArrayList<>();
        TextTable table =
                new TextTable(new Phrase("GROUP"), new Phrase("DATA ID"), new Phrase("STATE"));
        for (ConfigPair pair : pairs) {
            table.row(pair.name().groupName(), pair.name().dataId(), namespaces.state(pair));
            Optional<List<String>> diff = Optional.empty();
            if (showsLines) {
                List<Phrase> lines = namespaces.diff(ops, pair);
                diff = Optional.of(Words.english(lines));
                command.line(
                        new Phrase("=== {name}: {state}")
                                .with("name", pair.name())
                                .with("state", namespaces.state(pair)));
                lines.forEach(command::line);
            }
            shown.add(new Shown(pair, diff));
        }
        if (!showsLines && !pairs.isEmpty()) {
            command.table(table);
        }
        command.line(
                new Phrase("{different} different, {equal} equal")
                        .with("different", pairs.size())
                        .with("equal", all.size() - pairs.size()));
        command.noteSome(
                new Phrase("the gray releases of these configurations were not compared: {files}"),
                all.stream()
                        .filter(ConfigPair::hasGray)
                        .map(one -> one.name().toString())
                        .toList());
        if (pairs.stream().anyMatch(one -> one.source().isPresent())) {
            String from = Words.quoted(namespaces.from().id());
            String to = Words.quoted(namespaces.to().id());
            String promote = "config promote --from " + from + " --to " + to + " DATA_ID...";
            command.line(
                    new Phrase("to copy configurations, run: {command}")
                            .with("command", command.suggest(promote)));
        }
        command.result(json -> json.flag("same", pairs.isEmpty()).message("configs", shown));
        return pairs.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }
}
