package dev.pharos.server.cli.admin;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code audit}: shows who has changed what. */
@Command(
        name = "audit",
        description = "Show who has changed what, newest first.",
        footer = {"  pharos audit", "  pharos audit --last 500 --json"})
public final class AuditCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Option(
            names = "--last",
            defaultValue = "50",
            paramLabel = "N",
            description = "The number of changes to show (default: 50).")
    private int last;

    @Override
    public Integer call() throws IOException {
        Map<String, String> page = Map.of("pageNo", "1", "pageSize", String.valueOf(last));
        List<JsonObject> changes =
                command.node().object("/v3/auth/audit", page).object("data").stream()
                        .flatMap(data -> data.objects("pageItems").stream())
                        .toList();
        command.result(json -> json.objects("changes", changes, JsonWriter::members));
        command.listing(changes)
                .column(new Phrase("TIME"), one -> Words.time(one.number("time", 0)))
                .column(new Phrase("USER"), one -> BuiltInUsers.describe(one.text("user", "")))
                .column(new Phrase("ADDRESS"), one -> one.text("ip", ""))
                .column(Phrase.inContext("stored change", "CHANGE"), one -> one.phrase("change"))
                .print();
        return 0;
    }
}
