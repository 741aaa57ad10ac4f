package dev.pharos.server.cli.admin;

import static java.util.stream.Collectors.joining;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.webhook.WebhookEndpoints.WebhookStatus;
import dev.pharos.server.api.webhook.WebhookEndpoints.WebhookTest;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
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
        footer = {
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
            Forms.putIfGiven(form, "url", url);
            if ("-".equals(url)) {
                form.put("url", line(in, new Phrase("there is no URL in standard input")));
            }
            if (readsSecret) {
                form.put("secret", line(in, new Phrase("there is no secret in standard input")));
            }
            Forms.putIfGiven(form, "format", format);
            Forms.putIfGiven(form, "events", events);
            Forms.putIfGiven(form, "namespaces", namespaces);
            Forms.putIfGiven(form, "language", language);
            return form;
        }

        private static String line(BufferedReader in, Phrase missing) throws IOException {
            String line = in.readLine();
            if (line == null || line.isBlank()) {
                throw new PhrasedException(missing);
            }
            return line;
        }
    }

    @Command(
            description = "List all webhooks, and show whether their messages are being delivered.")
    void list(@Mixin NodeCommand command) throws IOException {
        List<WebhookStatus> webhooks = webhooks(command.node());
        command.result(json -> json.message("webhooks", webhooks));
        command.listing(webhooks)
                .column(new Phrase("NAME"), WebhookStatus::name)
                .column(new Phrase("TO"), WebhookStatus::origin)
                .column(new Phrase("FORMAT"), WebhookCli::format)
                .column(
                        new Phrase("EVENTS"),
                        one -> one.events().stream().map(WebhookCli::word).collect(joining(",")))
                .column(new Phrase("NAMESPACES"), WebhookCli::namespaces)
                .column(new Phrase("WAITING"), WebhookStatus::waiting)
                .column(new Phrase("DROPPED"), WebhookStatus::dropped)
                .column(new Phrase("LAST SUCCESS"), one -> time(one.lastSuccessAt()))
                .column(new Phrase("LAST FAILURE"), WebhookCli::lastFailure)
                .print();
    }

    private static List<WebhookStatus> webhooks(NodeClient node) throws IOException {
        return node.object(PATH, Map.of()).list("data", WebhookStatus.class);
    }

    private static Object format(WebhookStatus one) {
        String format = word(one.format());
        return one.signed() ? new Phrase("{format}, signed").with("format", format) : format;
    }

    private static Object namespaces(WebhookStatus one) {
        return one.namespaces().isEmpty()
                ? new Phrase("all")
                : one.namespaces().stream().map(Namespace::id).collect(joining(","));
    }

    private static Phrase lastFailure(WebhookStatus one) {
        Phrase time = time(one.lastFailureAt());
        return one.lastFailure().isEmpty() ? time : time.plus(" ").plus(one.lastFailure());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static Phrase time(long millis) {
        return millis == 0 ? new Phrase("never") : Phrase.of(Words.time(millis));
    }

    @Command(description = "Add a webhook.")
    void add(
            @Mixin NodeCommand command,
            @Mixin Values values,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name,
            @Parameters(paramLabel = "URL", description = URL) String url)
            throws IOException {
        NodeClient node = command.node();
        node.object(node.post(PATH, values.form(name, url)));
        done(command, new Phrase("added"), name);
    }

    @Command(description = "Change a webhook. Options that you leave out keep their values.")
    void change(
            @Mixin NodeCommand command,
            @Mixin Values values,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name,
            @Option(names = "--url", paramLabel = "URL", description = URL) @Nullable String url,
            @Option(names = "--no-secret", description = "Stop signing the messages.")
                    boolean dropsSecret)
            throws IOException {
        Map<String, String> form = values.form(name, url);
        if (dropsSecret && form.put("secret", "") != null) {
            throw new PhrasedException(
                    new Phrase("--no-secret and --secret-stdin cannot be used together"));
        }
        NodeClient node = command.node();
        node.object(node.put(PATH, form));
        done(command, new Phrase("changed"), name);
    }

    @Command(description = "Remove a webhook and discard its undelivered events.")
    int remove(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = "The name of the webhook.") String name)
            throws IOException {
        NodeClient node = command.node();
        if (webhooks(node).stream().noneMatch(one -> one.name().equals(name))) {
            return command.negative(
                    new Phrase("pharos: there is no webhook {name}").with("name", name));
        }
        node.object(node.delete(PATH, Map.of("name", name)));
        done(command, new Phrase("removed"), name);
        return 0;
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
        JsonObject answer = node.object(node.post(PATH + "/test", Map.of("name", name)));
        Phrase missing = new Phrase("the node's answer does not contain the result of the test");
        WebhookTest result =
                answer.object("data")
                        .orElseThrow(() -> new PhrasedException(missing))
                        .as(WebhookTest.class);
        command.result(json -> json.members(result));
        if (result.delivered()) {
            command.line(
                    new Phrase("the receiver of {name} has accepted the message")
                            .with("name", name));
        } else if (!command.json()) {
            command.note(
                    new Phrase("pharos: the test message was not delivered: {reason}")
                            .with("reason", result.failure()));
        }
        return result.delivered() ? 0 : ExitCodes.NEGATIVE;
    }

    private static void done(OutputFormat format, Phrase verb, String name) {
        format.result(json -> json.text(verb.english(), name));
        format.line(new Phrase("{verb} webhook {name}").with("verb", verb).with("name", name));
    }
}
