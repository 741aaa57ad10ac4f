package dev.pharos.server.cli.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code config import}, which previews the import of a zip file and applies it as a
 * single change.
 */
@Command(
        name = "import",
        description = {
            "Import a zip file that was exported from Pharos or Nacos. The whole import is a single"
                    + " change.",
            "Without --apply or --request, the command only shows what would change, and exits with"
                    + " 1 if anything would change."
        },
        footer = {
            "",
            "Examples:",
            "  pharos config import export.zip --namespace test",
            "  pharos config import export.zip --namespace test --policy overwrite --apply"
        })
final class ConfigImportCli implements Callable<Integer> {
    private static final int ZIP_BYTES_MAX = 100 << 20;
    private static final List<String> POLICIES = List.of("abort", "skip", "overwrite");

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ApplyOptions apply = new ApplyOptions();

    @Parameters(paramLabel = "ZIP", description = "The exported file.")
    private Path file = Path.of("");

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "The namespace to import into (default: public).")
    private String namespaceId = "";

    @Option(
            names = "--policy",
            paramLabel = "WORD",
            description =
                    "What to do if a configuration already exists: abort (default), skip or"
                            + " overwrite.")
    private String policy = "abort";

    @Override
    public Integer call() throws IOException {
        apply.check();
        if (!POLICIES.contains(policy.toLowerCase(Locale.ROOT))) {
            throw new IOException("--policy: " + policy + " (expected: abort, skip or overwrite)");
        }
        if (!Files.isRegularFile(file)) {
            throw new IOException(
                    "there is no file " + file + " (to import a folder, use config sync)");
        }
        if (Files.size(file) > ZIP_BYTES_MAX) {
            throw new IOException(file + " is too large (expected: at most 100 MB)");
        }
        byte[] zip = Files.readAllBytes(file);
        OpsClient ops = command.ops();
        Namespace namespace = Namespace.of(namespaceId);
        new StoredConfigs(ops).requireCreated(namespace);
        String policyName = policy.toUpperCase(Locale.ROOT);
        Map<String, String> query =
                new TreeMap<>(Map.of("namespaceId", namespace.id(), "policy", policyName));
        JsonObject preview = ops.upload("/config/import/preview", query, zip);
        Consumer<JsonWriter> shown = json -> json.members(preview);
        show(preview, namespace);
        if (count(preview, "stop") + count(preview, "refuse") > 0) {
            command.result(shown);
            throw new IOException(
                    "nothing was imported: "
                            + (count(preview, "stop") > 0
                                    ? "a configuration exists already (add --policy skip or"
                                            + " --policy overwrite)"
                                    : "the node refuses some configurations in the zip file"
                                            + " (correct or remove them)"));
        }
        boolean differs = count(preview, "create") + count(preview, "overwrite") > 0;
        if (!differs || apply.onlyShows()) {
            return apply.shown(differs, command, shown);
        }
        if (apply.applies()) {
            ops.requireUnprotected(namespace, ApplyOptions.REQUEST_INSTEAD);
        }
        query.put("note", apply.note("Import " + file.getFileName()));
        List<ConfigKey> keys =
                preview.objects("items").stream()
                        .map(one -> OpsClient.key(namespace, one))
                        .toList();
        query.putAll(apply.force().parameters(keys, Map.of()));
        JsonObject made = ops.upload("/request/import", query, zip);
        return apply.report(ops, apply.applies() ? publish(ops, made) : made, command, shown);
    }

    private static JsonObject publish(OpsClient ops, JsonObject request) throws IOException {
        long id = request.number("id", 0);
        try {
            return ops.step("POST", "publish", id, Map.of("revision", "1"));
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage()
                            + "; the import is saved as a change request: "
                            + ops.command("request show " + id),
                    e);
        }
    }

    private void show(JsonObject preview, Namespace namespace) {
        TextTable table = new TextTable("GROUP", "DATA ID", "ACTION", "REASON");
        for (JsonObject one : preview.objects("items")) {
            String group = one.text("groupName", "");
            table.row(
                    group, one.text("dataId", ""), one.text("action", ""), one.text("reason", ""));
        }
        command.table(table);
        for (String list : List.of("unrecognizedData", "ignoredData", "convertedData")) {
            String what = list.equals("convertedData") ? "converted " : "left out ";
            for (JsonObject one : preview.objects(list)) {
                command.note(what + one.text("itemName", "") + ": " + one.text("reason", ""));
            }
        }
        command.line(
                "import into the namespace %s: %s new, %s changed, %s unchanged, %s skipped"
                        .formatted(
                                namespace.id(),
                                count(preview, "create"),
                                count(preview, "overwrite"),
                                count(preview, "unchanged"),
                                count(preview, "skip")));
    }

    private static long count(JsonObject preview, String action) {
        return preview.object("counts").map(counts -> counts.number(action, 0)).orElse(0L);
    }
}
