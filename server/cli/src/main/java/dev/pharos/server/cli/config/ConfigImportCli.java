package dev.pharos.server.cli.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.RequestEndpoints.ImportedRequest;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.api.transfer.FileRemark;
import dev.pharos.server.api.transfer.ImportPreview;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.service.config.transfer.ImportStep.Action;
import dev.pharos.server.service.review.ChangePlanner;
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
            "Without --apply or --request, the command only shows what would change. It exits with"
                    + " 1 if anything would change, and with 2 if the import would be refused. The"
                    + " policy abort refuses every configuration that already exists, even with the"
                    + " same content."
        },
        footer = {
            "  pharos config import export.zip --namespace test",
            "  pharos config import export.zip --namespace test --policy overwrite --apply"
        })
final class ConfigImportCli implements Callable<Integer> {
    private static final int ZIP_BYTES_MAX = 100 << 20;
    private static final List<String> POLICIES = List.of("abort", "skip", "overwrite", "recover");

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
                    "What to do if a configuration already exists: abort (default), skip,"
                            + " overwrite or recover. The policy recover imports lost versions,"
                            + " and skips each configuration that has changed since the loss.")
    private String policy = "abort";

    @Override
    public Integer call() throws IOException {
        apply.check();
        if (!POLICIES.contains(policy.toLowerCase(Locale.ROOT))) {
            throw new PhrasedException(
                    new Phrase("--policy: {value} (expected: abort, skip, overwrite or recover)")
                            .with("value", policy));
        }
        if (!Files.isRegularFile(file)) {
            throw new PhrasedException(
                    new Phrase("there is no file {file} (to import a folder, use config sync)")
                            .with("file", file));
        }
        if (Files.size(file) > ZIP_BYTES_MAX) {
            throw new PhrasedException(
                    new Phrase("{file} is too large (expected: at most 100 MB)")
                            .with("file", file));
        }
        byte[] zip = Files.readAllBytes(file);
        OpsClient ops = command.ops();
        Namespace namespace = Namespace.of(namespaceId);
        new StoredConfigs(ops).requireCreated(namespace);
        String policyName = policy.toUpperCase(Locale.ROOT);
        Map<String, String> query =
                new TreeMap<>(Map.of("namespaceId", namespace.id(), "policy", policyName));
        ImportPreview preview =
                ops.upload("/config/import/preview", query, zip).as(ImportPreview.class);
        show(preview, namespace);
        if (preview.count(Action.STOP) + preview.count(Action.REFUSE) > 0) {
            command.result(json -> json.members(preview));
            throw new PhrasedException(
                    preview.count(Action.STOP) > 0
                            ? new Phrase(
                                    "nothing was imported: a configuration exists already (add"
                                            + " --policy skip or --policy overwrite)")
                            : new Phrase(
                                    "nothing was imported: the node refuses some configurations in"
                                            + " the zip file (correct or remove them)"));
        }
        int exit = store(preview, namespace, query, zip);
        if (policyName.equals("RECOVER") && preview.count(Action.SKIP) > 0) {
            command.note(
                    new Phrase(
                            "pharos: the skipped configurations may have been changed or deleted"
                                    + " after the loss. Their lost versions are in the zip file"));
            return Math.max(exit, ExitCodes.NEGATIVE);
        }
        return exit;
    }

    /** Shows, proposes or publishes the changes of a preview, and returns the exit code. */
    private int store(
            ImportPreview preview, Namespace namespace, Map<String, String> query, byte[] zip)
            throws IOException {
        OpsClient ops = command.ops();
        Consumer<JsonWriter> shown = json -> json.members(preview);
        boolean differs = preview.count(Action.CREATE) + preview.count(Action.OVERWRITE) > 0;
        if (!differs) {
            return apply.shown(false, command, shown);
        }
        List<ConfigKey> keys =
                preview.items().stream().map(one -> one.name().in(namespace)).toList();
        query.putAll(apply.force().parameters(keys, Map.of()));
        requireOneRequest(preview);
        if (apply.onlyShows()) {
            ops.checkImport(query, zip);
            return apply.shown(true, command, shown);
        }
        if (apply.applies()) {
            ops.requireUnprotected(namespace, ApplyOptions.REQUEST_INSTEAD);
        }
        query.put("note", apply.note("Import " + file.getFileName()));
        preview.digest().ifPresent(digest -> query.put("expectedDigest", digest));
        ImportedRequest saved = ops.upload("/request/import", query, zip).as(ImportedRequest.class);
        RequestSummary made = apply.applies() ? publish(saved.summary().id()) : saved.summary();
        Record request = apply.applies() ? made : saved;
        return apply.report(command, made, shown.andThen(json -> json.message("request", request)));
    }

    private static void requireOneRequest(ImportPreview preview) throws IOException {
        long count = preview.count(Action.CREATE) + preview.count(Action.OVERWRITE);
        if (count > ChangePlanner.CHANGES_MAX) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was imported: {count} configurations would"
                                            + " change, but this command takes at most {limit}"
                                            + " (import the file in the web console, or export"
                                            + " each group into its own file)")
                            .with("count", count)
                            .with("limit", ChangePlanner.CHANGES_MAX));
        }
    }

    private RequestSummary publish(long id) throws IOException {
        try {
            return command.ops().step("POST", "publish", id, Map.of("revision", "1"));
        } catch (IOException e) {
            throw new PhrasedException(
                    new Phrase("{reason}; the import is saved as a change request: {command}")
                            .with("reason", Phrase.messageOf(e))
                            .with("command", command.suggest("request show " + id)),
                    e);
        }
    }

    private void show(ImportPreview preview, Namespace namespace) {
        command.listing(preview.items())
                .column(new Phrase("GROUP"), one -> one.name().groupName())
                .column(new Phrase("DATA ID"), one -> one.name().dataId())
                .column(new Phrase("ACTION"), one -> action(one.action()))
                .column(new Phrase("REASON"), one -> one.reason().orElse(Phrase.EMPTY))
                .print();
        Phrase leftOut = new Phrase("left out {name}: {reason}");
        note(leftOut, preview.remarks().unrecognizedData());
        note(leftOut, preview.remarks().ignoredData());
        note(new Phrase("converted {name}: {reason}"), preview.remarks().convertedData());
        command.line(
                new Phrase(
                                "import into the namespace {namespace}: {added} new, {changed}"
                                        + " changed, {unchanged} unchanged, {skipped} skipped")
                        .with("namespace", namespace.id())
                        .with("added", preview.count(Action.CREATE))
                        .with("changed", preview.count(Action.OVERWRITE))
                        .with("unchanged", preview.count(Action.UNCHANGED))
                        .with("skipped", preview.count(Action.SKIP)));
    }

    private void note(Phrase message, List<FileRemark> remarks) {
        remarks.forEach(
                one -> command.note(message.with("name", one.name()).with("reason", one.reason())));
    }

    private static Phrase action(Action action) {
        return switch (action) {
            case CREATE -> new Phrase("create");
            case OVERWRITE -> new Phrase("overwrite");
            case UNCHANGED -> new Phrase("unchanged");
            case SKIP -> new Phrase("skip");
            case STOP -> Phrase.inContext("policy of an import", "stop");
            case UNREACHED -> new Phrase("unreached");
            case REFUSE -> new Phrase("refuse");
        };
    }
}
