package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.folder.ConfigFolder;
import dev.pharos.server.cli.folder.FolderIndex;
import dev.pharos.server.cli.folder.FolderPull;
import dev.pharos.server.cli.folder.LastSync;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code config pull}: writes a namespace as files. */
@Command(
        name = "pull",
        description = {
            "Save the configurations of a namespace as files named DIR/GROUP/DATA_ID, for example"
                    + " to keep them in Git. The file DIR/.pharos records the namespace.",
            "If an existing file differs from its configuration, nothing is written and the exit"
                    + " code is 1. Use --overwrite to replace such files."
        },
        footer = {
            "  pharos config pull configs --namespace prod",
            "  pharos config pull configs --overwrite --prune     make an exact copy",
            "  pharos config sync configs                         show your local changes"
        })
final class ConfigPullCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(
            paramLabel = "DIR",
            description = "The target folder. It is created if it does not exist.")
    private Path root = Path.of("");

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description =
                    "The namespace to download. You need this option only for the first pull, which"
                            + " records the namespace in DIR.")
    private Optional<String> namespace = Optional.empty();

    @Option(
            names = "--overwrite",
            description =
                    "Replace files that differ from their configuration. Local edits are lost.")
    private boolean overwrites;

    @Option(
            names = "--prune",
            description = "Delete files that have no matching configuration in the namespace.")
    private boolean prunes;

    @Override
    public Integer call() throws IOException {
        ConfigFolder folder = ConfigFolder.scan(root, namespace);
        requireFit(folder);
        OpsClient ops = command.ops();
        Progress progress = command.progress();
        LastSync last = LastSync.read(ops, folder.namespace());
        SortedMap<ConfigKey, ConfigContent> stored =
                new StoredConfigs(ops).allForFolder(folder.namespace(), progress);
        FolderPull pull = FolderPull.plan(folder, stored);
        if (prunes && !pull.stale().isEmpty() && folder.index().namespace().isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was written: --prune would delete {count}"
                                            + " {count:file|files} in {folder}, but config pull has"
                                            + " never written to that folder (to list these files,"
                                            + " run config pull without --prune first)")
                            .with("count", pull.stale().size())
                            .with("folder", root));
        }
        boolean writes = overwrites || pull.different().isEmpty();
        if (writes) {
            pull.write(prunes, last, progress);
            list(new Phrase("overwritten: {file}"), pull.different());
            Phrase stale =
                    prunes ? new Phrase("deleted: {file}") : new Phrase("no configuration: {file}");
            list(stale, pull.stale());
            List<ConfigKey> secrets =
                    stored.entrySet().stream()
                            .filter(one -> KeyFile.isSecretInClear(one.getKey(), one.getValue()))
                            .map(Map.Entry::getKey)
                            .toList();
            if (!secrets.isEmpty()) {
                command.note(
                        new Phrase(
                                        "pharos: warning: these files contain secrets as plain"
                                                + " text, so keep them out of Git: {names}")
                                .with("names", ConfigKey.briefPhrase(secrets)));
            }
            int equal = stored.size() - pull.missing().size() - pull.different().size();
            command.line(
                    new Phrase(
                                    "pulled {namespace} into {folder}: {added} new, {overwritten}"
                                            + " overwritten, {equal} equal")
                            .with("namespace", folder.namespace().id())
                            .with("folder", root)
                            .with("added", pull.missing().size())
                            .with("overwritten", pull.different().size())
                            .with("equal", equal));
            if (!prunes && !pull.stale().isEmpty()) {
                command.line(
                        new Phrase(
                                "some files have no configuration in the namespace, so config sync"
                                        + " would publish them; to delete these files, run config"
                                        + " pull with --prune"));
            }
        } else {
            list(new Phrase("differs: {file}"), pull.different());
            String sync =
                    "config sync "
                            + Words.quoted(root.toString())
                            + " --namespace "
                            + Words.quoted(folder.namespace().id());
            command.note(
                    new Phrase(
                                    "pharos: nothing was written, because the pull could overwrite"
                                            + " local edits in {count} {count:file|files} (add"
                                            + " --overwrite to replace these files; {command} shows"
                                            + " the differences)")
                            .with("count", pull.different().size())
                            .with("command", command.suggest(sync)));
        }
        command.result(
                json ->
                        json.text("namespaceId", folder.namespace().id())
                                .flag("written", writes)
                                .texts("new", names(pull.missing()))
                                .texts("different", names(pull.different()))
                                .texts("stale", names(pull.stale())));
        return writes ? 0 : ExitCodes.NEGATIVE;
    }

    private void requireFit(ConfigFolder folder) throws IOException {
        Optional<Namespace> other =
                folder.index().namespace().filter(one -> !one.equals(folder.namespace()));
        if (other.isPresent()) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was written: {folder} holds the namespace {namespace}"
                                            + " (choose another folder, or edit the namespace in"
                                            + " the file {index})")
                            .with("folder", root)
                            .with("namespace", other.get().id())
                            .with("index", root.resolve(FolderIndex.FILE)));
        }
        if (!folder.problems().isEmpty()) {
            folder.problems().forEach(command::note);
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was written: {folder} contains files that cannot be"
                                            + " used as configurations; they are listed above (move"
                                            + " them elsewhere, or choose an empty folder)")
                            .with("folder", root));
        }
    }

    private void list(Phrase message, Map<ConfigKey, Path> files) {
        files.values().forEach(file -> command.line(message.with("file", file)));
    }

    private static List<String> names(Map<ConfigKey, Path> files) {
        return files.values().stream().map(Path::toString).toList();
    }
}
