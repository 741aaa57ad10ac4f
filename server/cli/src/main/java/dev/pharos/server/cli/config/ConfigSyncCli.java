package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.folder.ConfigFolder;
import dev.pharos.server.cli.folder.SyncPlan;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code config sync}, which compares a folder with a namespace and publishes the
 * differences.
 */
@Command(
        name = "sync",
        description = {
            "Show how the files DIR/GROUP/DATA_ID differ from a namespace. With --apply, publish"
                    + " the differences as one change that can be rolled back.",
            "Existing configurations keep their types, descriptions, apps, tags and line endings."
                    + " The command ignores hidden files, editor backup files, and files that are"
                    + " directly in DIR."
        },
        footer = {
            "  pharos config pull configs --namespace prod     create the folder once",
            "  pharos config sync configs                      show the differences",
            "  pharos config sync configs --apply --prune --wait --note \"$COMMIT\"",
            "  pharos config sync configs --request 'New pool'",
            "",
            "Exit codes: 0 no differences, or done; 1 differences found without --apply, or",
            "listeners not up to date; 2 failure, such as a file with a syntax error;",
            "3 the node does not answer."
        })
final class ConfigSyncCli implements Callable<Integer> {

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ContentFile content = new ContentFile();
    @Mixin private ApplyOptions apply = new ApplyOptions();

    @Parameters(
            paramLabel = "DIR",
            description = "The folder, which contains one subfolder for each group.")
    private Path root = Path.of("");

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description =
                    "The namespace to compare with (default: the namespace that DIR was pulled"
                            + " from).")
    private Optional<String> namespace = Optional.empty();

    @Option(names = "--prune", description = "Also remove configurations that have no file.")
    private boolean prunes;

    @Option(
            names = "--max-removals",
            paramLabel = "N",
            description =
                    "The maximum number of configurations that --prune may remove. The default is"
                            + " 0. If DIR was created by config pull from the namespace that you"
                            + " sync, the default is half of that namespace's configurations.")
    private Optional<Integer> removalsMax = Optional.empty();

    @Option(
            names = "--brief",
            description =
                    "List the configurations that differ, but do not show their contents, which may"
                            + " be secret.")
    private boolean isBrief;

    @Override
    public Integer call() throws IOException {
        apply.check();
        if (!Files.exists(root)) {
            throw new PhrasedException(
                    new Phrase("there is no folder {folder} (config pull creates it)")
                            .with("folder", root));
        }
        ConfigFolder folder = ConfigFolder.scan(root, namespace);

        Progress progress = command.progress();
        SortedMap<ConfigKey, ConfigContent> stored =
                new StoredConfigs(command.ops()).allForFolder(folder.namespace(), progress);
        Namespace target = folder.namespace();
        Namespace origin = folder.index().namespace().orElse(target);
        if (!origin.equals(target)) {
            command.note(
                    new Phrase(
                                    "{folder} was pulled from the namespace {origin}, but is now"
                                            + " compared with the namespace {target}")
                            .with("folder", root)
                            .with("origin", origin.id())
                            .with("target", target.id()));
        }
        command.noteSome(new Phrase("left out: {files}"), folder.leftOut());
        if (folder.files().isEmpty()
                && folder.problems().isEmpty()
                && !(stored.isEmpty() && folder.index().namespace().isPresent())) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was changed: {folder} has no configurations (expected:"
                                            + " files in {path})")
                            .with("folder", root)
                            .with("path", root.resolve("GROUP").resolve("DATA_ID")));
        }
        SyncPlan plan = SyncPlan.of(folder, stored, content, prunes, progress);
        Map<String, String> forced =
                apply.force().parameters(folder.files().keySet(), folder.files());
        plan.print(command, isBrief);
        showGrays(new GrayWarnings(command), folder.namespace(), plan);
        Consumer<JsonWriter> shown = json -> plan.write(json, isBrief);
        Optional<Phrase> obstacle = plan.obstacle(apply.force(), removalsMax);
        if (obstacle.isPresent()) {
            command.result(shown);
            throw new PhrasedException(
                    new Phrase("nothing was changed: {reason}").with("reason", obstacle.get()));
        }
        List<Edit> edits = plan.differences().stream().map(SyncPlan.Difference::edit).toList();
        String note = "Sync " + root.toAbsolutePath().normalize().getFileName();
        return apply.make(command, target, edits, forced, note, shown);
    }

    /**
     * Warns about configurations that have a gray release, because clients in a gray release do not
     * get the content from the folder. With {@code --apply}, it skips the changed configurations.
     * Their warnings are printed after publishing.
     */
    private void showGrays(GrayWarnings grays, Namespace namespace, SyncPlan plan) {
        Set<ConfigKey> removed = new HashSet<>();
        Set<ConfigKey> changed = new HashSet<>();
        for (SyncPlan.Difference one : plan.differences()) {
            (one.kind().equals("removed") ? removed : changed).add(one.key());
        }
        grays.ofRemovals(namespace, removed).forEach(command::note);
        Predicate<ConfigKey> isLeftOut =
                key -> removed.contains(key) || (apply.applies() && changed.contains(key));
        grays.print(namespace, isLeftOut.negate());
    }
}
