package dev.pharos.server.cli.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code status}: prints the status of a node and of its cluster. */
@Command(
        name = "status",
        description = "Print the status of a node and its view of the cluster.",
        footer = {"  pharos status", "  pharos status --server 10.0.0.7:8848 --json"})
public final class StatusCli implements Callable<Integer> {
    private static final List<Phrase> MODES =
            List.of(Phrase.inContext("word of a node", "standalone"), new Phrase("cluster"));
    private static final List<Phrase> ROLES =
            List.of(
                    new Phrase("LEADER"),
                    new Phrase("FOLLOWER"),
                    new Phrase("CANDIDATE"),
                    new Phrase("LEARNER"),
                    new Phrase("NONE"),
                    new Phrase("UNKNOWN"));

    /** The parts of the durable state whose writes a node can refuse separately. */
    private static final List<Phrase> PARTS =
            List.of(
                    new Phrase("configurations and namespaces"),
                    new Phrase("services, persistent instances and accounts"));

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
        Phrase up = ready ? new Phrase("up") : new Phrase("not ready");
        Optional<JsonObject> refusal = refusal(node);
        Optional<Phrase> refused =
                refusal.filter(details -> details.has("cause"))
                        .map(details -> details.phrase("cause"));
        Optional<String> only = refusal.flatMap(details -> details.text("only"));
        boolean isUnused = state.text("auth_unused", "").equals("true");
        String mode = state.text("standalone_mode", "");
        JsonObject health = health(node);
        List<ReportedFinding> findings = ReportedFinding.in(health);
        String self = ReportedFinding.nodeOf(health);
        boolean isDegraded =
                refused.isPresent()
                        || health.text("status", "").equals("DEGRADED")
                        || findings.stream().anyMatch(one -> one.lacksKeyAt(self));
        List<JsonObject> members = node.object("/v1/core/cluster/nodes", Map.of()).objects("data");
        Database database = Database.of(node);
        command.result(
                json ->
                        json.text("address", node.base())
                                .text("status", up.english())
                                .flag("degraded", isDegraded)
                                .text("durableWrites", refused.isEmpty() ? "taken" : "refused")
                                .text("cause", refused.orElse(Phrase.EMPTY).english())
                                .text("refusedOnly", only.orElse(""))
                                .text("mode", mode)
                                .textOrNull("database", database.place())
                                .flag("databaseNeedsLogin", database.needsLogin())
                                .flag("loginUnused", isUnused)
                                .text("wire", state.text("version", ""))
                                .number("services", counts.number("serviceCount", 0))
                                .number("instances", counts.number("instanceCount", 0))
                                .number("clients", counts.number("clientCount", 0))
                                .objects("nodes", members, StatusCli::member)
                                .objects("findings", findings, StatusCli::finding));
        Phrase taken = only.isPresent() ? new Phrase("some") : new Phrase("no");
        Phrase writes = refused.isEmpty() ? new Phrase("yes") : taken;
        command.listing(List.of(counts))
                .column(new Phrase("NODE"), _ -> node.base())
                .column(
                        new Phrase("STATUS"),
                        _ -> ready && isDegraded ? new Phrase("degraded") : up)
                .column(new Phrase("WRITES"), _ -> writes)
                .column(new Phrase("MODE"), _ -> Words.translated(mode, MODES))
                .column(new Phrase("WIRE"), _ -> state.text("version", ""))
                .column(new Phrase("SERVICES"), one -> one.text("serviceCount", "0"))
                .column(new Phrase("INSTANCES"), one -> one.text("instanceCount", "0"))
                .column(new Phrase("CLIENTS"), one -> one.text("clientCount", "0"))
                .print();
        database.line().ifPresent(command::line);
        if (refused.isPresent()) {
            Phrase reason = shorten(refused.get(), findings, one -> one.refusesWritesAt(self));
            command.line(refusalLine(only, reason));
        }
        command.line("");
        command.listing(members)
                .column(new Phrase("MEMBER"), one -> one.text("address", ""))
                .column(new Phrase("STATE"), StatusCli::state)
                .column(
                        new Phrase("ROLE"),
                        one -> Words.translated(extendInfo(one).text("role", "-"), ROLES))
                .column(new Phrase("TERM"), one -> extendInfo(one).scalar("term").orElse("-"))
                .column(new Phrase("APPLIED"), one -> extendInfo(one).scalar("applied").orElse("-"))
                .column("ID", one -> extendInfo(one).text("nodeId", "-"))
                .column(new Phrase("PROBLEM"), one -> problem(one, findings))
                .print();
        if (isUnused) {
            command.line(
                    new Phrase(
                            "login: nobody has logged in yet; pharos user reset nacos prints a"
                                    + " password"));
        }
        FindingGroup.lines(findings, new Phrase("finding: ")).forEach(command::line);
        boolean good = ready && (refused.isEmpty() || !durable);
        return good ? 0 : ExitCodes.NEGATIVE;
    }

    /**
     * Returns which durable writes the node refuses, and why. The result is empty if the node
     * accepts all writes.
     */
    private static Optional<JsonObject> refusal(NodeClient node) throws IOException {
        NodeClient.Response response = node.find("/actuator/health/durable", Map.of());
        if (response.isSuccess()) {
            return Optional.empty();
        }
        return Json.parse(response.body()).object("details");
    }

    private static JsonObject health(NodeClient node) throws IOException {
        NodeClient.Response response = node.find("/actuator/health", Map.of());
        return Json.parse(response.isSuccess() ? response.body() : "{}");
    }

    /**
     * What a node says about its database.
     *
     * @param place the addresses of the database servers, separated by commas
     * @param needsLogin whether the node withholds the answer, because the caller is not logged in
     *     as an administrator
     */
    private record Database(Optional<String> place, boolean needsLogin) {
        static Database of(NodeClient node) throws IOException {
            NodeClient.Response response = node.find("/v3/console/ops/storage", Map.of());
            if (!response.isSuccess()) {
                return new Database(
                        Optional.empty(), response.status() == HttpURLConnection.HTTP_FORBIDDEN);
            }
            JsonObject answer = Json.read(response.body()).orElse(JsonObject.EMPTY);
            JsonObject data =
                    answer.members().get("data") instanceof JsonObject object
                            ? object
                            : JsonObject.EMPTY;
            Optional<String> place = data.text("database");
            return new Database(place, place.isEmpty() && data.flag("hasDatabase", false));
        }

        Optional<Phrase> line() {
            if (needsLogin) {
                return Optional.of(
                        new Phrase(
                                "database: shown only to an administrator (to log in, set"
                                        + " PHAROS_USER and PHAROS_PASSWORD)"));
            }
            return place.map(
                    one ->
                            one.contains(",")
                                    ? new Phrase("database: one of the servers {places}")
                                            .with("places", one)
                                    : new Phrase("database: {place}").with("place", one));
        }
    }

    /** Replaces the text of a problem with a reference, if a finding explains that problem. */
    private static Phrase shorten(
            Phrase problem, List<ReportedFinding> findings, Predicate<ReportedFinding> explains) {
        return findings.stream()
                .filter(explains)
                .findFirst()
                .filter(_ -> !problem.isEmpty())
                .map(one -> new Phrase("see the finding {name} below").with("name", one.name()))
                .orElse(problem);
    }

    private static Phrase refusalLine(Optional<String> only, Phrase reason) {
        return only.isPresent()
                ? new Phrase("writes of {part} are refused: {reason}")
                        .with("part", Words.translated(only.get(), PARTS))
                        .with("reason", reason)
                : new Phrase("durable writes are refused: {reason}").with("reason", reason);
    }

    private static void finding(JsonWriter json, ReportedFinding finding) {
        for (String member : List.of("name", "place", "cause", "remedy", "since")) {
            json.text(member, finding.json().text(member, ""));
        }
        json.texts("nodes", finding.nodes());
    }

    /** Calls each member that is not up unreachable, as the console and the findings do. */
    private static Phrase state(JsonObject member) {
        return member.text("state", "").equals("UP") ? new Phrase("UP") : new Phrase("UNREACHABLE");
    }

    private static Phrase problem(JsonObject member, List<ReportedFinding> findings) {
        String address = member.text("address", "");
        return shorten(
                extendInfo(member).phrase("problem"), findings, one -> one.explains(address));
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
