package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.folder.ConfigFolder;
import dev.pharos.server.cli.folder.LastSync;
import dev.pharos.server.cli.folder.SyncPlan;
import dev.pharos.server.cli.folder.SyncRequest;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.LikePattern;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
                    + " directly in DIR.",
            "The command refuses to undo a change that somebody has made on the node"
                    + " since the last sync."
        },
        footer = {
            "  pharos config pull configs --namespace prod     create the folder once",
            "  pharos config sync configs                      show the differences",
            "  pharos config sync configs --apply --prune --wait --note \"$COMMIT\"",
            "  pharos config sync configs --request 'New pool'",
            "  pharos config sync configs --drift              find changes outside Git",
            "",
            "Exit codes: 0 no differences, or done; 1 differences found without --apply, or",
            "listeners not up to date; 2 failure, such as a file with a syntax error;",
            "3 the node does not answer."
        })
final class ConfigSyncCli implements Callable<Integer> {

    /** If more configurations have drifted, the message suggests * instead of their names. */
    private static final int NAMES_MAX = 10;

    private static final Phrase DRIFTED =
            new Phrase("changed on the node since the last sync, or never synced: {name}");
    private static final Phrase UNCHECKED_SECRET =
            new Phrase(
                    "{name} is a secret, so Pharos cannot tell whether it has changed on the node");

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

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description =
                    "Leave out the configurations whose GROUP/DATA_ID matches, such as"
                            + " 'dubbo/*'. You can repeat this option.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--overwrite",
            paramLabel = "PATTERN",
            description =
                    "Undo changes on the node in the configurations whose GROUP/DATA_ID"
                            + " matches. You can repeat this option.")
    private List<String> overwritten = new ArrayList<>();

    @Option(
            names = "--drift",
            description =
                    "Only list the configurations in which a sync would undo a change"
                            + " on the node. Exit with 1 if there are any.")
    private boolean listsDrift;

    @Override
    public Integer call() throws IOException {
        apply.check();
        if (listsDrift && !apply.onlyShows()) {
            throw new PhrasedException(
                    new Phrase("--drift cannot be used together with --apply or --request"));
        }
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
        folder.files().keySet().removeIf(matching(excluded));
        stored.keySet().removeIf(matching(excluded));
        SyncPlan plan = SyncPlan.of(folder, stored, content, prunes, progress);
        LastSync last = LastSync.read(command.ops(), target);
        List<ConfigKey> drift =
                plan.drift(last).stream().filter(matching(overwritten).negate()).toList();
        if (listsDrift) {
            return listDrift(drift);
        }
        Map<String, String> forced =
                apply.force().parameters(folder.files().keySet(), folder.files());
        plan.print(command, isBrief);
        showGrays(new GrayWarnings(command), folder.namespace(), plan);
        Consumer<JsonWriter> shown = json -> plan.write(json.texts("drift", names(drift)), isBrief);
        Optional<Phrase> obstacle = plan.obstacle(apply.force(), removalsMax);
        if (obstacle.isEmpty() && !drift.isEmpty()) {
            obstacle = Optional.of(refusal(drift));
            if (!apply.onlyShows() && contradictsFolder(plan, last)) {
                withdrawRequest(last);
            }
        }
        if (obstacle.isPresent()) {
            command.result(shown);
            throw new PhrasedException(
                    new Phrase("nothing was changed: {reason}").with("reason", obstacle.get()));
        }
        return make(plan, last, forced, shown);
    }

    private static Predicate<ConfigKey> matching(List<String> patterns) {
        List<LikePattern> all = patterns.stream().map(LikePattern::new).toList();
        return key -> all.stream().anyMatch(one -> one.matches(Words.name(key)));
    }

    private static List<String> names(List<ConfigKey> keys) {
        return keys.stream().map(Words::name).toList();
    }

    private static Phrase describeDrift(ConfigKey key) {
        return (key.isCipher() ? UNCHECKED_SECRET : DRIFTED).with("name", Words.name(key));
    }

    private int listDrift(List<ConfigKey> drift) {
        drift.forEach(key -> command.line(describeDrift(key)));
        if (drift.isEmpty()) {
            command.line(new Phrase("a sync would undo no change on the node"));
        }
        command.result(json -> json.texts("drift", names(drift)));
        return drift.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private Phrase refusal(List<ConfigKey> drift) {
        drift.forEach(key -> command.note(describeDrift(key)));
        List<String> patterns = drift.size() <= NAMES_MAX ? names(drift) : List.of("*");
        return new Phrase(
                        "the sync could undo changes on the node; see above (copy each change"
                                + " that must stay into the folder, and then add {options}"
                                + " for one run)")
                .with(
                        "options",
                        patterns.stream()
                                .map(one -> "--overwrite " + Words.quoted(one))
                                .collect(Collectors.joining(" ")));
    }

    private boolean contradictsFolder(SyncPlan plan, LastSync last) throws IOException {
        return earlierRequest(last)
                .filter(
                        earlier ->
                                new SyncRequest(earlier, plan, matching(excluded).negate())
                                        .contradictsFolder())
                .isPresent();
    }

    private int make(
            SyncPlan plan, LastSync last, Map<String, String> forced, Consumer<JsonWriter> shown)
            throws IOException {
        String note = "Sync " + root.toAbsolutePath().normalize().getFileName();
        if (plan.edits().isEmpty() || apply.onlyShows()) {
            if (!apply.onlyShows()) {
                record(plan, last, 0);
                withdrawRequest(last);
            }
            return apply.make(command, last.namespace(), plan.edits(), forced, note, shown);
        }
        Optional<RequestSummary> reused =
                apply.applies() ? Optional.empty() : reuseRequest(plan, last, forced, note);
        if (reused.isPresent()) {
            record(plan, last, reused.get().id());
            command.result(shown.andThen(json -> json.message("request", reused)));
            return 0;
        }
        Optional<RequestSummary> made =
                apply.submit(command, last.namespace(), plan.edits(), forced, note);
        record(plan, last, apply.applies() ? 0 : made.orElseThrow().id());
        withdrawRequest(last);
        return apply.report(command, made, shown);
    }

    private Optional<RequestDetail> earlierRequest(LastSync last) throws IOException {
        Optional<Long> id = last.request(matching(excluded).negate());
        return id.isEmpty() ? Optional.empty() : command.ops().findRequest(id.get());
    }

    /**
     * Withdraws the unfinished request of an earlier sync, because the folder no longer asks for
     * it.
     */
    private void withdrawRequest(LastSync last) throws IOException {
        Optional<RequestDetail> earlier = earlierRequest(last);
        if (earlier.isEmpty()) {
            return;
        }
        RequestSummary summary = earlier.get().summary();
        boolean mayWithdraw =
                summary.operations().contains(RequestService.Operation.WITHDRAW)
                        && earlier.get().keys().stream().noneMatch(matching(excluded));
        if (mayWithdraw) {
            var _ = command.ops().step("POST", "withdraw", summary.id(), Map.of());
        }
        Phrase message =
                mayWithdraw
                        ? new Phrase(
                                "withdrew request {id} of the last sync, because it is outdated")
                        : new Phrase(
                                "pharos: warning: request {id} of the last"
                                        + " sync is outdated, but still"
                                        + " open; ask its author or an administrator to"
                                        + " withdraw it");
        command.note(message.with("id", summary.id()));
    }

    /** Returns the unfinished request of an earlier sync, after bringing it up to date. */
    private Optional<RequestSummary> reuseRequest(
            SyncPlan plan, LastSync last, Map<String, String> forced, String note)
            throws IOException {
        Optional<RequestDetail> earlier = earlierRequest(last);
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        SyncRequest request = new SyncRequest(earlier.get(), plan, matching(excluded).negate());
        RequestSummary summary = earlier.get().summary();
        if (request.isCurrent()) {
            command.line(
                    new Phrase("request {id} already has these changes, and is {status}")
                            .with("id", summary.id())
                            .with("status", summary.status().words()));
            return Optional.of(summary);
        }
        if (!summary.operations().contains(RequestService.Operation.REVISE)) {
            return Optional.empty();
        }
        RequestSummary revised =
                command.ops()
                        .revise(
                                summary.id(),
                                Optional.of(apply.note(note)),
                                request.revision(),
                                forced);
        command.line(
                new Phrase("revised request {id} of the last sync; it needs a new review")
                        .with("id", revised.id()));
        if (summary.gray().isPresent()) {
            command.note(
                    new Phrase("the revision has ended the gray release of request {id}")
                            .with("id", revised.id()));
        }
        return Optional.of(revised);
    }

    /** A failure is only a warning, because the changes are already made. */
    private void record(SyncPlan plan, LastSync last, long request) {
        try {
            last.record(command.ops(), plan.records(last, request, matching(excluded).negate()));
        } catch (IOException e) {
            command.note(
                    new Phrase(
                                    "pharos: warning: this sync was not recorded,"
                                            + " so the next sync may"
                                            + " report its changes as drift, or open a"
                                            + " second request:"
                                            + " {reason}")
                            .with("reason", Phrase.messageOf(e)));
        }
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
