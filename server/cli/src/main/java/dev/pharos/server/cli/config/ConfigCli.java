package dev.pharos.server.cli.config;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.config.GrayListEndpoints.GrayConfig;
import dev.pharos.server.api.config.GrayListEndpoints.GraySummary;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.layout.InternalConfig;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code config}: reads, lists, compares and publishes configurations. */
@Command(
        name = "config",
        description = "Read, publish and compare configurations.",
        subcommands = {
            ConfigPutCli.class,
            ConfigDiffCli.class,
            ConfigRemoveCli.class,
            ConfigListenersCli.class,
            ConfigGrayCli.class,
            ConfigSearchCli.class,
            ConfigCompareCli.class,
            ConfigPromoteCli.class,
            ConfigImportCli.class,
            ConfigExportCli.class,
            ConfigPullCli.class,
            ConfigSyncCli.class,
            ConfigRollbackCli.class,
            ConfigRecoverCli.class
        },
        footer = {
            "  pharos config put app.yaml app.yaml --group shop --type yaml",
            "  pharos config get app.yaml --group shop > app.yaml",
            "  pharos config list --group 'shop*'",
            "  pharos config history app.yaml --group shop",
            "  pharos config diff app.yaml --group shop             show the last change",
            "  pharos config rollback --to 10:00                    show the way back",
            "  pharos config diff app.yaml app.yaml --group shop    compare with a file",
            "  pharos config put app.yaml app.yaml --check --wait",
            "  pharos config compare --from test --to prod",
            "  pharos config pull configs --namespace prod          download as files",
            "  pharos config sync configs --apply                   publish the files"
        })
public final class ConfigCli {

    static final String HISTORY = "/v1/cs/history";

    private static final String LINES_A_PAGE = "2000";
    private static final List<Phrase> KINDS = List.of(new Phrase("formal"), new Phrase("gray"));

    @Command(
            description =
                    "Print the content of a configuration. With --json, also print its metadata.",
            footer = {
                "  pharos config get app.yaml --group shop > app.yaml",
                "  pharos config get app.yaml --group shop --namespace dev --json"
            })
    int get(@Mixin NodeCommand command, @Mixin ConfigOptions options) throws IOException {
        Optional<JsonObject> found = new StoredConfigs(command.ops()).detail(options);
        if (found.isEmpty()) {
            return missing(command, options);
        }
        command.result(json -> json.members(found.get()));
        if (!command.json()) {
            command.out().print(found.get().text("content", ""));
            command.out().flush();
        }
        return 0;
    }

    @Command(
            description =
                    "List configurations and their gray releases. A * in a name matches any text.",
            footer = {
                "  pharos config list",
                "  pharos config list --group 'shop*' --data-id '*.yaml' --json"
            })
    void list(
            @Mixin NodeCommand command,
            @Option(
                            names = "--data-id",
                            defaultValue = "*",
                            paramLabel = "NAME",
                            description = "Only these data IDs; * is a wildcard.")
                    String dataId,
            @Option(
                            names = "--group",
                            defaultValue = "*",
                            paramLabel = "NAME",
                            description = "Only these groups; * is a wildcard.")
                    String group,
            @Option(
                            names = "--namespace",
                            defaultValue = "",
                            paramLabel = "ID",
                            description = "The namespace (default: public).")
                    String namespace)
            throws IOException {
        Map<String, String> search = new HashMap<>(Map.of("dataId", dataId, "group", group));
        search.putAll(Map.of("search", "blur", "tenant", namespace));
        if (!command.json()) {
            search.putAll(Map.of("withContent", "false", "pageSize", LINES_A_PAGE));
        }
        OpsClient ops = command.ops();
        List<JsonObject> found = ops.node().pages(StoredConfigs.CONFIGS, search, "pageItems");
        List<GrayConfig> grays = ops.grays(search);
        if (found.isEmpty() && grays.isEmpty()) {
            new StoredConfigs(ops).failIfUnknown(Namespace.of(namespace));
        }
        if (command.json()) {
            command.result(
                    json ->
                            json.objects("configs", found, JsonWriter::members)
                                    .message("grays", grays));
            return;
        }
        Map<ConfigName, String> grayNames = new HashMap<>();
        grays.forEach(
                one -> grayNames.put(ConfigName.of(one.key()), String.join(",", one.grayNames())));
        TextTable table =
                new TextTable(
                        new Phrase("GROUP"),
                        new Phrase("DATA ID"),
                        new Phrase("TYPE"),
                        new Phrase("APP"),
                        new Phrase("CHARACTERS"),
                        new Phrase("GRAY"));
        Map<ConfigName, InternalConfig> hidden =
                group.equals("*") && dataId.equals("*") ? ops.internalConfigs(namespace) : Map.of();
        for (JsonObject one : found) {
            ConfigName name = new ConfigName(one.text("group", ""), one.text("dataId", ""));
            if (hidden.containsKey(name)) {
                continue;
            }
            table.row(
                    name.groupName(),
                    name.dataId(),
                    one.text("type", ""),
                    one.text("appName", ""),
                    one.text("contentLength", ""),
                    grayNames.getOrDefault(name, ""));
        }
        List<GrayConfig> grayOnly = grays.stream().filter(one -> !one.hasFormal()).toList();
        for (GrayConfig one : grayOnly) {
            Phrase only =
                    new Phrase("only {names}").with("names", String.join(",", one.grayNames()));
            table.row(one.key().group(), one.key().dataId(), "-", "-", "-", only);
        }
        command.table(table);
        if (!hidden.isEmpty()) {
            List<Phrase> owners =
                    hidden.values().stream().distinct().map(InternalConfig::phrase).toList();
            command.note(
                    new Phrase(
                                    "the namespace also contains: {list} (--group or"
                                            + " --json lists their configurations)")
                            .with("list", Phrase.list(owners)));
        }
        grayOnly.forEach(one -> explainGrayOnly(command, one));
    }

    private static void explainGrayOnly(NodeCommand command, GrayConfig config) {
        String stop = Words.grayCommand(config.key()) + " --stop";
        for (GraySummary gray : config.grays()) {
            String tag = GrayWarnings.option(gray.clients());
            command.note(
                    new Phrase(
                                    "pharos: {name} has no main version, but some clients still get"
                                            + " its gray release. To stop the gray release, run:"
                                            + " {command}")
                            .with("name", config.key().dataId())
                            .with("command", command.suggest(stop + tag)));
        }
    }

    @Command(
            description = "List the history of a configuration, newest first.",
            footer = "  pharos config history app.yaml --group shop")
    int history(@Mixin NodeCommand command, @Mixin ConfigOptions options) throws IOException {
        List<JsonObject> rows =
                command.node()
                        .pages(
                                HISTORY,
                                options.toParameters(Map.of("search", "accurate")),
                                "pageItems");
        command.result(json -> json.objects("history", rows, JsonWriter::members));
        if (rows.isEmpty()) {
            return command.negative(Phrase.of("pharos: ").plus(noHistory(options)));
        }
        command.listing(rows)
                .column("ID", one -> one.text("id", ""))
                .column(
                        new Phrase("TIME"),
                        one -> Words.withLocalTimes(one.text("lastModifiedTime", "")))
                .column(Phrase.inContext("stored change", "CHANGE"), ConfigCli::change)
                .column(new Phrase("BY"), one -> BuiltInUsers.describe(one.text("srcUser", "-")))
                .column(new Phrase("FROM"), one -> one.text("srcIp", "-"))
                .column(
                        new Phrase("KIND"),
                        one -> Words.translated(one.text("publishType", ""), KINDS))
                .print();
        return 0;
    }

    static Phrase noHistory(ConfigOptions options) {
        return new Phrase("there is no history of {name}").with("name", options);
    }

    /** Reports that a configuration has no main version, and returns the exit code. */
    static int missing(NodeCommand command, ConfigOptions options) {
        command.note(new Phrase("pharos: there is no configuration {name}").with("name", options));
        new GrayWarnings(command).print(options.key());
        return ExitCodes.NEGATIVE;
    }

    private static Phrase change(JsonObject row) {
        return switch (row.text("opType", "").strip()) {
            case "I" -> new Phrase("first");
            case "U" -> new Phrase("changed");
            case "D" -> new Phrase("removed");
            default -> Phrase.of(row.text("opType", "").strip());
        };
    }
}
