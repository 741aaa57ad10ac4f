package dev.pharos.server.cli.admin;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.options.TargetNode;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code webhook}: lists, adds, changes, removes and tests webhooks. */
@Command(
        name = "webhook",
        description =
                "Notify a chat group or a program about published configurations, change requests,"
                        + " service outages and problems of the nodes.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  pharos webhook add ci https://ci.example.com/hook --secret-stdin < key",
            "  pharos webhook add ops \"$URL\" --format dingtalk --events service,finding",
            "  pharos webhook test ops",
            "  pharos webhook change ops --namespaces prod --language zh",
            "  pharos webhook list",
            "  pharos webhook remove ops"
        })
public final class WebhookCli {
    private static final String PATH = "/v3/admin/ops/webhook";
    private static final String URL =
            "The URL of the receiver. Use - to read the URL from standard input. If you also use"
                    + " --secret-stdin, put the URL on the first line and the secret on the second"
                    + " line.";

    /** The options that describe a webhook. */
    static final class Values {
        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                description =
                        "The message format: json (default for a new webhook), dingtalk, feishu,"
                                + " wecom or slack.")
        private @Nullable String format;

        @Option(
                names = "--events",
                paramLabel = "LIST",
                description =
                        "The events to send, separated by commas: config, request, service, finding"
                                + " (a problem that a node reports). A new webhook sends all events"
                                + " by default.")
        private @Nullable String events;

        @Option(
                names = "--namespaces",
                paramLabel = "LIST",
                description =
                        "Send only the events of these namespaces. An empty list means all"
                                + " namespaces. Events of the type finding are not filtered by"
                                + " namespace.")
        private @Nullable String namespaces;

        @Option(
                names = "--language",
                paramLabel = "LANGUAGE",
                description =
                        "The language of chat messages: en (default for a new webhook) or zh.")
        private @Nullable String language;

        @Option(
                names = "--secret-stdin",
                description = "Read a secret from standard input, and sign the messages with it.")
        private boolean readsSecret;

        Map<String, String> form(String name, @Nullable String url) throws IOException {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            Map<String, String> form = new TreeMap<>(Map.of("name", name));
            putIfGiven(form, "url", "-".equals(url) ? line(in, "URL") : url);
            putIfGiven(form, "secret", readsSecret ? line(in, "secret") : null);
            putIfGiven(form, "format", format);
            putIfGiven(form, "events", events);
            putIfGiven(form, "namespaces", namespaces);
            putIfGiven(form, "language", language);
            return form;
        }

        private static void putIfGiven(
                Map<String, String> form, String name, @Nullable String value) {
            if (value != null) {
                form.put(name, value);
            }
        }

        private static String line(BufferedReader in, String what) throws IOException {
            String line = in.readLine();
            if (line == null || line.isBlank()) {
                throw new IOException("there is no " + what + " in standard input");
            }
            return line;
        }
    }

    @Command(
            description = "List all webhooks, and show whether their messages are being delivered.")
    int list(@Mixin NodeCommand command) throws IOException {
        List<JsonObject> webhooks = command.node().object(PATH, Map.of()).objects("data");
        command.result(json -> json.raw("webhooks", TargetNode.toJsonArray(webhooks)));
        TextTable table =
                new TextTable(
                        "NAME",
                        "TO",
                        "FORMAT",
                        "EVENTS",
                        "NAMESPACES",
                        "WAITING",
                        "DROPPED",
                        "LAST SUCCESS",
                        "LAST FAILURE");
        for (JsonObject one : webhooks) {
            table.row(
                    one.text("name", ""),
                    one.text("origin", ""),
                    one.text("format", "") + (one.flag("signed", false) ? ", signed" : ""),
                    String.join(",", one.texts("events")),
                    one.texts("namespaces").isEmpty()
                            ? "all"
                            : String.join(",", one.texts("namespaces")),
                    Long.toString(one.number("waiting", 0)),
                    Long.toString(one.number("dropped", 0)),
                    time(one.number("lastSuccessAt", 0)),
                    (time(one.number("lastFailureAt", 0)) + " " + one.text("lastFailure", ""))
                            .strip());
        }
        command.table(table);
        return 0;
    }

    private static String time(long millis) {
        return millis == 0 ? "never" : Instant.ofEpochSecond(millis / 1000).toString();
    }

    @Command(description = "Add a webhook.")
    int add(
            @Mixin NodeCommand command,
            @Mixin Values values,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name,
            @Parameters(paramLabel = "URL", description = URL) String url)
            throws IOException {
        NodeClient node = command.node();
        node.object(node.send(PATH, Map.of(), values.form(name, url)));
        return done(command, "added", name);
    }

    @Command(description = "Change a webhook. Options that you leave out keep their values.")
    int change(
            @Mixin NodeCommand command,
            @Mixin Values values,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name,
            @Option(names = "--url", paramLabel = "URL", description = URL) @Nullable String url,
            @Option(names = "--no-secret", description = "Stop signing the messages.")
                    boolean dropsSecret)
            throws IOException {
        Map<String, String> form = values.form(name, url);
        if (dropsSecret && form.put("secret", "") != null) {
            throw new IOException("--no-secret and --secret-stdin cannot be used together");
        }
        NodeClient node = command.node();
        node.object(node.put(PATH, form));
        return done(command, "changed", name);
    }

    @Command(description = "Remove a webhook and discard its undelivered events.")
    int remove(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name)
            throws IOException {
        NodeClient node = command.node();
        if (node.object(PATH, Map.of()).objects("data").stream()
                .noneMatch(one -> one.text("name", "").equals(name))) {
            command.err().println("pharos: there is no webhook " + name);
            return ExitCodes.NEGATIVE;
        }
        node.object(node.delete(PATH, Map.of("name", name)));
        return done(command, "removed", name);
    }

    @Command(
            description =
                    "Send a test message now. The exit code is 1 if the receiver does not accept"
                            + " it.")
    int test(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name)
            throws IOException {
        NodeClient node = command.node();
        JsonObject answer = node.object(node.send(PATH + "/test", Map.of(), Map.of("name", name)));
        String missing = "the node's answer does not contain the result of the test";
        JsonObject result = answer.object("data").orElseThrow(() -> new IOException(missing));
        boolean isDelivered = result.flag("delivered", false);
        if (command.json()) {
            command.print(json -> json.members(result));
        } else if (isDelivered) {
            command.out().println("the receiver of " + name + " has accepted the message");
        } else {
            String failure = result.text("failure", "");
            command.err().println("pharos: the test message was not delivered: " + failure);
        }
        return isDelivered ? 0 : ExitCodes.NEGATIVE;
    }

    private static int done(OutputFormat format, String verb, String name) {
        format.result(json -> json.text(verb, name));
        format.line(verb + " webhook " + name);
        return 0;
    }
}
