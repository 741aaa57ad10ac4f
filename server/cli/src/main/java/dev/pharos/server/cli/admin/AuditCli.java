package dev.pharos.server.cli.admin;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.change.TimeArgument;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.account.AuditService;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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
            "  pharos audit --last 500 --json",
            "",
            "Exit codes: 0 the list is complete; 1 changes may be missing from it."
        })
public final class AuditCli implements Callable<Integer> {
    private static final int STANDARD_COUNT = 50;

    @Mixin private NodeCommand command = new NodeCommand();

    @Option(
            names = "--last",
            paramLabel = "N",
            description =
                    "The number of changes to show (default: 50, or all changes with --since).")
    private Optional<Integer> last = Optional.empty();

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
        int count = last.orElse(since.isPresent() ? Integer.MAX_VALUE : STANDARD_COUNT);
        Map<String, String> query =
                new TreeMap<>(Map.of("pageNo", "1", "pageSize", String.valueOf(count)));
        period.since().ifPresent(time -> query.put("since", time.toString()));
        period.until().ifPresent(time -> query.put("until", time.toString()));
        Optional<JsonObject> page = command.node().object("/v3/auth/audit", query).object("data");
        List<JsonObject> changes =
                page.stream().flatMap(data -> data.objects("pageItems").stream()).toList();
        List<Phrase> missing =
                page.stream()
                        .flatMap(data -> data.objects("missing").stream())
                        .map(one -> one.phrase("reason").map(Words::withLocalTimes))
                        .collect(Collectors.toCollection(ArrayList::new));
        long total = page.map(data -> data.number("totalCount", 0)).orElse(0L);
        if (total > changes.size() && since.isPresent()) {
            missing.add(
                    new Phrase("older changes in this period are not shown; add --last {count}")
                            .with("count", total));
        }
        command.result(
                json ->
                        json.objects("changes", changes, JsonWriter::members)
                                .texts("missing", Words.english(missing)));
        command.listing(changes)
                .column(new Phrase("TIME"), one -> Words.time(one.number("time", 0)))
                .column(new Phrase("USER"), one -> BuiltInUsers.describe(one.text("user", "")))
                .column(new Phrase("ADDRESS"), AuditCli::address)
                .column(Phrase.inContext("stored change", "CHANGE"), one -> one.phrase("change"))
                .print();
        missing.forEach(
                reason ->
                        command.note(
                                new Phrase("pharos: the list is incomplete: {reason}")
                                        .with("reason", reason)));
        return missing.isEmpty() ? 0 : ExitCodes.NEGATIVE;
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
