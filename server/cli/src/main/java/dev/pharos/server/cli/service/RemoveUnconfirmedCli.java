package dev.pharos.server.cli.service;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.service.naming.UnconfirmedService.RemovalReport;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code service remove-unconfirmed}. */
@Command(
        name = "remove-unconfirmed",
        description =
                "Remove the instances that stay listed although the contact with their"
                        + " clients is lost. Use this only if you know that they are dead.",
        footer = {
            "  pharos service remove-unconfirmed",
            "  pharos service remove-unconfirmed orders --group shop"
        })
final class RemoveUnconfirmedCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "The name of the service (default: all services of all namespaces).")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "The group (default: DEFAULT_GROUP).")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "The namespace (default: public).")
    private Optional<String> namespace = Optional.empty();

    @Override
    public Integer call() throws IOException {
        Map<String, String> query = parameters();
        JsonObject answer = command.ops().call("DELETE", "/instance/unconfirmed", query, "doctor");
        RemovalReport report = answer.as(RemovalReport.class);
        command.result(json -> json.members(answer));
        command.line(
                new Phrase("removed {count} unconfirmed {count:instance|instances}")
                        .with("count", report.removed()));
        return report.silentNodes().isEmpty()
                ? 0
                : command.negative(
                        new Phrase(
                                        "pharos: these nodes did not answer, so they"
                                                + " may still list unconfirmed instances:"
                                                + " {nodes}. If they are running, repeat the"
                                                + " command on them")
                                .with("nodes", Phrase.list(report.silentNodes())));
    }

    private Map<String, String> parameters() throws PhrasedException {
        Map<String, String> query = new HashMap<>();
        name.ifPresent(value -> query.put("serviceName", value));
        group.ifPresent(value -> query.put("groupName", value));
        namespace.ifPresent(value -> query.put("namespaceId", value));
        if (name.isEmpty() && !query.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                            "--group and --namespace need a SERVICE; omit them to"
                                    + " select all services of all namespaces"));
        }
        return query;
    }
}
