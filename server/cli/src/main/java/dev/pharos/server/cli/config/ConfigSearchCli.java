package dev.pharos.server.cli.config;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.search.TextSearchService.TextHit;
import dev.pharos.server.service.config.search.TextSearchService.TextSearch;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.LineSearch.MatchingLine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code config search}: finds a text or a key in all namespaces. */
@Command(
        name = "search",
        description = {
            "Find a text, or a key such as server.port, in all configurations that you may read."
                    + " The search ignores case.",
            "The exit code is 1 when nothing is found."
        },
        footer = {
            "  pharos config search db.example.com",
            "  pharos config search spring.datasource.url --namespace prod"
        })
final class ConfigSearchCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(paramLabel = "TEXT", description = "The text to find in contents and data IDs.")
    private String text = "";

    @Option(names = "--namespace", paramLabel = "ID", description = "Search only this namespace.")
    private Optional<String> namespace = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The maximum number of configurations to show (default: 100).")
    private int limit = 100;

    @Override
    public Integer call() throws IOException {
        if (limit < 1 || limit == Integer.MAX_VALUE) {
            throw new PhrasedException(
                    new Phrase("--limit: {value} (expected: a positive number)")
                            .with("value", limit));
        }
        Map<String, String> search = new TreeMap<>(Map.of("text", text));
        namespace.ifPresent(id -> search.put("namespaceId", Namespace.of(id).id()));
        OpsClient ops = command.ops();
        AtomicLong encrypted = new AtomicLong();
        List<TextHit> found =
                NodeClient.pages(
                        search,
                        limit + 1,
                        query -> {
                            TextSearch page =
                                    ops.read("/config/search", query).as(TextSearch.class);
                            encrypted.set(page.encryptedCount());
                            return page.pageItems();
                        });
        List<TextHit> hits = found.stream().limit(limit).toList();
        for (TextHit hit : hits) {
            String name =
                    hit.key().namespace().id()
                            + "/"
                            + Words.name(hit.key())
                            + hit.gray().map(gray -> "@" + gray).orElse("");
            if (hit.lines().isEmpty()) {
                command.line(new Phrase("{name}: found in the data ID").with("name", name));
            }
            for (MatchingLine line : hit.lines()) {
                command.line(name + ":" + line.number() + ": " + line.text());
            }
            int more = hit.lineCount() - hit.lines().size();
            if (more > 0) {
                command.line(
                        new Phrase("{name}: and {count} more {count:line|lines}")
                                .with("name", name)
                                .with("count", more));
            }
        }
        command.result(
                json ->
                        json.message("configs", hits)
                                .flag("hasMore", found.size() > limit)
                                .number("encryptedCount", encrypted.get()));
        if (found.size() > limit) {
            command.note(
                    new Phrase(
                                    "more configurations match; to see them, set --limit higher"
                                            + " than {limit}")
                            .with("limit", limit));
        }
        if (encrypted.get() > 0) {
            command.note(
                    new Phrase(
                                    "the search has left out the contents of {count}"
                                            + " secret or encrypted"
                                            + " {count:configuration|configurations}")
                            .with("count", encrypted.get()));
        }
        if (hits.isEmpty()) {
            command.note(
                    new Phrase("pharos: no configuration that you may read contains {text}")
                            .with("text", text));
        }
        return hits.isEmpty() ? ExitCodes.NEGATIVE : 0;
    }
}
