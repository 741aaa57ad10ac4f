package dev.pharos.server.cli.admin;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.change.TimeArgument;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.account.AuditService;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code audit}: shows who has changed what. */
@Command(
        name = "audit",
        description = "Show who has changed what, newest first.",
        footer = {
            "  pharos audit",
            "  pharos audit --since 10:00 --until 10:30",
            "  pharos audit --last 500 --json"
        })
public final class AuditCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Option(
            names = "--last",
            defaultValue = "50",
            paramLabel = "N",
            description = "The number of changes to show (default: 50).")
    private int last;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Only the changes at this time and later. Give a time of today such"
                            + " as 10:00, an age such as 30m, or ISO 8601.")
    private Optional<String> since = Optional.empty();

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Only the changes at this time and earlier.")
    private Optional<String> until = Optional.empty();

    @Override
    public Integer call() throws IOException {
        var period = new AuditService.Period(time("--since", since), time("--until", until));
        Map<String, String> query =
                new TreeMap<>(Map.of("pageNo", "1", "pageSize", String.valueOf(last)));
        period.since().ifPresent(time -> query.put("since", time.toString()));
        period.until().ifPresent(time -> query.put("until", time.toString()));
        Optional<JsonObject> page = command.node().object("/v3/auth/audit", query).object("data");
        List<JsonObject> changes =
                page.stream().flatMap(data -> data.objects("pageItems").stream()).toList();
        if (!changes.stream()
                .allMatch(one -> period.contains(Instant.ofEpochMilli(one.number("time", 0))))) {
            throw new PhrasedException(
                    new Phrase(
                                    "{node} is too old for --since and --until (upgrade"
                                            + " the node, or leave these options out)")
                            .with("node", command.node().base()));
        }
        command.result(json -> json.objects("changes", changes, JsonWriter::members));
        command.listing(changes)
                .column(new Phrase("TIME"), one -> Words.time(one.number("time", 0)))
                .column(new Phrase("USER"), one -> BuiltInUsers.describe(one.text("user", "")))
                .column(new Phrase("ADDRESS"), AuditCli::address)
                .column(Phrase.inContext("stored change", "CHANGE"), one -> one.phrase("change"))
                .print();
        long total = page.map(data -> data.number("totalCount", 0)).orElse(0L);
        if (total > changes.size() && !period.equals(AuditService.Period.ALWAYS)) {
            command.note(
                    new Phrase(
                                    "pharos: older changes in this period are not"
                                            + " shown; add --last {count}")
                            .with("count", total));
        }
        return 0;
    }

    private static Optional<Instant> time(String option, Optional<String> text) throws IOException {
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(TimeArgument.parse(option, text.get()));
    }

    private static Object address(JsonObject change) {
        String ip = change.text("ip", "");
        String connection = change.text("connectionIp", ip);
        return connection.equals(ip)
                ? ip
                : new Phrase("{ip} via {connection}").with("ip", ip).with("connection", connection);
    }
}
