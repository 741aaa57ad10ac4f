package dev.pharos.server.cli.node;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.TextTable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code status}: prints the status of a node and of its cluster. */
@Command(
        name = "status",
        description = "Print the status of a node and its view of the cluster.",
        footer = {
            "",
            "Examples:",
            "  pharos status",
            "  pharos status --server 10.0.0.7:8848 --json"
        })
public final class StatusCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Option(
            names = "--durable",
            description =
                    "Also exit with 1 when the node refuses durable writes, such as changes of"
                            + " configurations or persistent instances.")
    private boolean durable;

    @Override
    public Integer call() throws IOException {
        NodeClient node = command.node();
        boolean ready = node.find("/v1/console/health/readiness", Map.of()).isSuccess();
        JsonObject state = node.object("/v1/console/server/state", Map.of());
        JsonObject counts = node.object("/v1/ns/operator/metrics", Map.of("onlyStatus", "false"));
        String up = ready ? "up" : "not ready";
        Optional<JsonObject> refusal = refusal(node);
        Optional<String> refused = refusal.flatMap(details -> details.text("cause"));
        Optional<String> only = refusal.flatMap(details -> details.text("only"));
        boolean isUnused = state.text("auth_unused", "").equals("true");
        String mode = state.text("standalone_mode", "");
        List<JsonObject> findings = findings(node);
        List<JsonObject> members = node.object("/v1/core/cluster/nodes", Map.of()).objects("data");
        if (command.json()) {
            command.print(
                    json ->
                            json.text("address", node.base())
                                    .text("status", up)
                                    .text("durableWrites", refused.isEmpty() ? "taken" : "refused")
                                    .text("cause", refused.orElse(""))
                                    .text("refusedOnly", only.orElse(""))
                                    .text("mode", mode)
                                    .flag("loginUnused", isUnused)
                                    .text("wire", state.text("version", ""))
                                    .number("services", counts.number("serviceCount", 0))
                                    .number("instances", counts.number("instanceCount", 0))
                                    .number("clients", counts.number("clientCount", 0))
                                    .objects("nodes", members, StatusCli::member)
                                    .objects("findings", findings, StatusCli::finding));
        } else {
            String taken = only.isPresent() ? "some" : "no";
            String writes = only.map(part -> "writes of " + part).orElse("durable writes");
            node(List.of(node.base(), up, refused.isEmpty() ? "yes" : taken, mode), state, counts)
                    .print(command.out(), command.language());
            refused.ifPresent(reason -> command.out().println(writes + " are refused: " + reason));
            command.out().println();
            members(members).print(command.out(), command.language());
            if (isUnused) {
                command.out()
                        .println(
                                "login: nobody has logged in yet; pharos user reset nacos prints a"
                                        + " password");
            }
            findings.forEach(finding -> command.out().println(findingLine(finding)));
        }
        boolean good = ready && (refused.isEmpty() || !durable);
        return good ? 0 : ExitCodes.NEGATIVE;
    }

    /**
     * Returns the table that describes the node.
     *
     * @param members the values of the first four columns
     */
    private static TextTable node(List<String> members, JsonObject state, JsonObject counts) {
        TextTable table =
                new TextTable(
                        "NODE",
                        "STATUS",
                        "WRITES",
                        "MODE",
                        "WIRE",
                        "SERVICES",
                        "INSTANCES",
                        "CLIENTS");
        List<String> row = new ArrayList<>(members);
        row.add(state.text("version", ""));
        row.add(counts.text("serviceCount", "0"));
        row.add(counts.text("instanceCount", "0"));
        row.add(counts.text("clientCount", "0"));
        table.row(row.toArray());
        return table;
    }

    /**
     * Returns which durable writes the node refuses, and why. The result is empty if the node
     * accepts all writes.
     */
    private static Optional<JsonObject> refusal(NodeClient node) throws IOException {
        NodeClient.Response response = node.find("/actuator/health/durable", Map.of());
        if (response.isSuccess() || response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            // A 404 comes from an older version of Pharos that does not have this endpoint.
            return Optional.empty();
        }
        return Json.parse(response.body()).object("details");
    }

    /** Returns the problems that the node reports to the operator. */
    private static List<JsonObject> findings(NodeClient node) throws IOException {
        NodeClient.Response response = node.find("/actuator/health", Map.of());
        return !response.isSuccess() ? List.of() : findings(Json.parse(response.body()));
    }

    static List<JsonObject> findings(JsonObject health) {
        return health.object("components")
                .flatMap(parts -> parts.object("findings"))
                .flatMap(part -> part.object("details"))
                .map(details -> details.objects("findings"))
                .orElse(List.of());
    }

    private static String findingLine(JsonObject finding) {
        return "finding: %s (%s): %s; %s"
                .formatted(
                        finding.text("name", ""),
                        finding.text("place", ""),
                        finding.text("cause", ""),
                        finding.text("remedy", ""));
    }

    private static void finding(JsonWriter json, JsonObject finding) {
        for (String member : List.of("name", "place", "cause", "remedy", "since")) {
            json.text(member, finding.text(member, ""));
        }
    }

    private static TextTable members(List<JsonObject> members) {
        TextTable table =
                new TextTable("MEMBER", "STATE", "ROLE", "TERM", "APPLIED", "ID", "PROBLEM");
        for (JsonObject member : members) {
            JsonObject extendInfo = extendInfo(member);
            table.row(
                    member.text("address", ""),
                    member.text("state", ""),
                    extendInfo.text("role", "-"),
                    extendInfo.scalar("term").orElse("-"),
                    extendInfo.scalar("applied").orElse("-"),
                    extendInfo.text("nodeId", "-"),
                    extendInfo.text("problem", ""));
        }
        return table;
    }

    private static void member(JsonWriter json, JsonObject member) {
        JsonObject extendInfo = extendInfo(member);
        json.text("address", member.text("address", ""))
                .text("state", member.text("state", ""))
                .text("role", extendInfo.text("role", ""))
                .number("term", extendInfo.number("term", 0))
                .number("applied", extendInfo.number("applied", 0))
                .text("id", extendInfo.text("nodeId", ""))
                .text("problem", extendInfo.text("problem", ""));
    }

    private static JsonObject extendInfo(JsonObject member) {
        return member.object("extendInfo").orElseThrow();
    }
}
