package dev.pharos.server.cli.admin;

import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.account.LoginReportService.Combined;
import dev.pharos.server.service.account.LoginReportService.NodeMode;
import dev.pharos.server.service.account.LoginReportService.ReportingNode;
import dev.pharos.server.spi.login.LoginReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Command {@code login-report}: lists the clients that are refused, or would be refused if logins
 * were required.
 */
@Command(
        name = "login-report",
        description = {
            "List the clients that the nodes have refused because a login or a"
                    + " permission is missing.",
            "With pharos.auth.report-only=true, also list the clients that would be"
                    + " refused if logins were required."
        },
        footer = {
            "  pharos login-report",
            "  pharos login-report --clear",
            "",
            "The exit code is 0 if the report is complete and empty, and 1 otherwise."
        })
public final class LoginReportCli implements Callable<Integer> {
    private static final String PATH = "/login-report";

    @Mixin private NodeCommand command = new NodeCommand();

    @Option(
            names = "--clear",
            description =
                    "Forget past requests first. Clients that are still connected stay listed.")
    private boolean clears;

    @Override
    public Integer call() throws IOException {
        OpsClient ops = command.ops();
        JsonObject answer =
                clears
                        ? ops.call("DELETE", PATH, Map.of(), "login-report")
                        : ops.read(PATH, Map.of());
        Combined report = answer.as(Combined.class);
        command.result(json -> json.members(answer));
        List<LoginReport.Entry> entries = report.entries();
        if (!entries.isEmpty()) {

            command.listing(entries)
                    .column(new Phrase("APPLICATION"), one -> one.client().app())
                    .column(new Phrase("ADDRESS"), one -> address(one.client()))
                    .column(new Phrase("CLIENT"), one -> one.client().agent())
                    .column(new Phrase("LACKS"), LoginReportCli::lacks)
                    .column(
                            new Phrase("LAST SEEN"),
                            one ->
                                    one.connected()
                                            ? new Phrase("connected")
                                            : Words.time(one.lastAt()))
                    .column(new Phrase("REFUSED"), LoginReport.Entry::refused)
                    .column(new Phrase("USER"), one -> user(one.client()))
                    .column(
                            new Phrase("SERVICES AT ADDRESS"),
                            one -> Words.services(one.registered()))
                    .print();
        }
        List<ReportingNode> nodes = report.nodes();
        for (ReportingNode node : nodes) {
            command.line(
                    describe(node)
                            .with("node", node.address())
                            .with("time", Words.time(node.since())));
        }

        if (!entries.isEmpty()) {
            command.line(
                    new Phrase(
                                    "Give these clients a login and the missing rights. Then run:"
                                            + " {command}")
                            .with("command", command.suggest("login-report --clear")));
        } else if (nodes.stream()
                .allMatch(node -> node.mode() == NodeMode.OFF && !node.truncated())) {
            command.line(new Phrase("No client was refused in this time."));
        } else if (!report.complete()) {
            command.line(
                    new Phrase("The report is incomplete, so clients may be missing from it."));
        } else if (nodes.stream().anyMatch(node -> node.mode() == NodeMode.REPORT_ONLY)) {
            command.line(
                    new Phrase(
                            "No request in this time would have been refused. When all your"
                                    + " applications and jobs have run, set"
                                    + " nacos.core.auth.enabled=true."));
        }
        return report.complete() && entries.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private static String address(LoginReport.Client client) {
        return client.port() == 0 ? client.ip() : IpAddresses.withPort(client.ip(), client.port());
    }

    private static Object lacks(LoginReport.Entry entry) {
        if (!entry.action().isEmpty()) {
            return entry.action() + " " + entry.resource();
        }
        return entry.resource().isEmpty()
                ? new Phrase("a login")
                : new Phrase("a login for {request}").with("request", entry.resource());
    }

    private static Object user(LoginReport.Client client) {
        return client.user().isEmpty()
                ? new Phrase("({reason})").with("reason", client.failure())
                : client.user();
    }

    private static Phrase describe(ReportingNode node) {
        if (node.truncated()) {
            return new Phrase(
                    "The node {node} has reached its limit of entries, so clients are"
                            + " missing. Fix the listed clients, and then restart this"
                            + " node.");
        }
        return switch (node.mode()) {
            case REPORT_ONLY, ENFORCED ->
                    new Phrase("The node {node} has recorded requests since {time}.");
            case OFF ->
                    new Phrase(
                            "The node {node} has recorded refusals since {time}. To"
                                    + " also find the clients that would be refused if logins"
                                    + " were required, set pharos.auth.report-only=true, and"
                                    + " restart the node.");
            case UNKNOWN -> new Phrase("The node {node} has not answered.");
        };
    }
}
