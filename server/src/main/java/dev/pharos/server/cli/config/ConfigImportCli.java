package dev.pharos.server.cli.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.spi.PhrasedException;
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
            throw new PhrasedException(
                    new Phrase(
                                    "--policy: {value} (expected: abort, skip or overwrite)",
                                    "--policy：{value}（应为：abort、skip 或 overwrite）")
                            .with(policy));
        }
        if (!Files.isRegularFile(file)) {
            throw new PhrasedException(
                    new Phrase(
                                    "there is no file {file} (to import a folder, use config sync)",
                                    "文件 {file} 不存在（要导入目录，请使用 config sync）")
                            .with(file));
        }
        if (Files.size(file) > ZIP_BYTES_MAX) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is too large (expected: at most 100 MB)",
                                    "{file} 过大（最多 100 MB）")
                            .with(file));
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
            throw new PhrasedException(
                    count(preview, "stop") > 0
                            ? new Phrase(
                                    "nothing was imported: a configuration exists already (add"
                                            + " --policy skip or --policy overwrite)",
                                    "未导入任何配置：有配置已经存在（请加上 --policy skip 或 --policy overwrite）")
                            : new Phrase(
                                    "nothing was imported: the node refuses some configurations in"
                                            + " the zip file (correct or remove them)",
                                    "未导入任何配置：节点拒绝了 zip 文件中的部分配置（请修正或删除这些配置）"));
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
            throw new PhrasedException(
                    new Phrase(
                                    "{reason}; the import is saved as a change request: {command}",
                                    "{reason}；本次导入已保存为变更单：{command}")
                            .with(Phrase.messageOf(e), ops.command("request show " + id)),
                    e);
        }
    }

    private void show(JsonObject preview, Namespace namespace) {
        TextTable table =
                new TextTable(
                        new Phrase("GROUP", "分组"),
                        new Phrase("DATA ID", "Data ID"),
                        new Phrase("ACTION", "操作"),
                        new Phrase("REASON", "原因"));
        for (JsonObject one : preview.objects("items")) {
            String group = one.text("groupName", "");
            table.row(
                    group,
                    one.text("dataId", ""),
                    action(one.text("action", "")),
                    one.phrase("reason"));
        }
        command.table(table);
        for (String list : List.of("unrecognizedData", "ignoredData", "convertedData")) {
            Phrase remark =
                    list.equals("convertedData")
                            ? new Phrase("converted {name}: {reason}", "已转换 {name}：{reason}")
                            : new Phrase("left out {name}: {reason}", "已忽略 {name}：{reason}");
            for (JsonObject one : preview.objects(list)) {
                command.note(remark.with(one.text("itemName", ""), one.phrase("reason")));
            }
        }
        command.line(
                new Phrase(
                                "import into the namespace {namespace}: {added} new, {changed}"
                                        + " changed, {unchanged} unchanged, {skipped} skipped",
                                "导入到命名空间 {namespace}：新增 {added} 个，修改 {changed} 个，不变 {unchanged} 个，"
                                        + "跳过 {skipped} 个")
                        .with(
                                namespace.id(),
                                count(preview, "create"),
                                count(preview, "overwrite"),
                                count(preview, "unchanged"),
                                count(preview, "skip")));
    }

    private static Phrase action(String action) {
        return switch (action) {
            case "create" -> new Phrase("create", "新增");
            case "overwrite" -> new Phrase("overwrite", "覆盖");
            case "unchanged" -> new Phrase("unchanged", "保持不变");
            case "skip" -> new Phrase("skip", "跳过");
            case "stop" -> new Phrase("stop", "终止导入");
            case "unreached" -> new Phrase("unreached", "未处理");
            case "refuse" -> new Phrase("refuse", "拒绝");
            default -> Phrase.of(action);
        };
    }

    private static long count(JsonObject preview, String action) {
        return preview.object("counts").map(counts -> counts.number(action, 0)).orElse(0L);
    }
}
