package dev.pharos.server.cli.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.sync.SyncedConfig;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ai.JsonLayouts;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.ForceOption;
import dev.pharos.server.cli.change.LineDiff;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The changes that would make a namespace equal to a folder, and the problems that prevent
 * publishing them.
 */
public final class SyncPlan {
    private final ConfigFolder folder;
    private final SortedMap<ConfigKey, ConfigContent> stored;
    private final List<Difference> differences = new ArrayList<>();

    /** The configurations that have no file and will not be removed. */
    private final List<ConfigKey> withoutFile = new ArrayList<>();

    /** The secrets that have no file. A pull tells its user to keep their files out of Git. */
    private final List<String> secrets = new ArrayList<>();

    /** One message for each file that cannot be published. */
    private final List<Phrase> problems = new ArrayList<>();

    /** The syntax errors in the new contents, each as {@code FILE:LINE:COLUMN: reason}. */
    private final SortedMap<ConfigKey, Phrase> unparsed = new TreeMap<>();

    /** The syntax errors in contents that are already published. They do not prevent the sync. */
    private final List<Phrase> warnings = new ArrayList<>();

    /**
     * The files that have different line endings or a different byte-order mark than the stored
     * configuration. The plan converts their text to match the stored configuration.
     */
    private final List<String> adapted = new ArrayList<>();

    /**
     * A planned change of one configuration.
     *
     * @param before empty for a new configuration
     * @param after empty for a removal
     */
    public record Difference(
            ConfigKey key,
            Optional<ConfigContent> before,
            Optional<ConfigContent> after,
            Edit edit) {
        /** Returns {@code new}, {@code changed} or {@code removed}. */
        public String kind() {
            return before.isEmpty() ? "new" : after.isEmpty() ? "removed" : "changed";
        }

        /** Never returns the lines of a secret, because the output often goes into a log. */
        private List<Phrase> lines(boolean isBrief) {
            return isBrief || key.isCipher()
                    ? List.of()
                    : LineDiff.between(
                            before.map(ConfigContent::text).orElse(""),
                            after.map(ConfigContent::text).orElse(""));
        }

        private void write(JsonWriter json, boolean isBrief) {
            json.text("groupName", key.group()).text("dataId", key.dataId());
            json.text("change", kind()).texts("lines", Words.english(lines(isBrief)));
        }
    }

    private SyncPlan(ConfigFolder folder, SortedMap<ConfigKey, ConfigContent> stored) {
        this.folder = folder;
        this.stored = stored;
    }

    /**
     * Compares the files with the configurations. It continues after a problem, so that all
     * problems can be reported at once.
     */
    public static SyncPlan of(
            ConfigFolder folder,
            SortedMap<ConfigKey, ConfigContent> stored,
            ContentFile decoder,
            boolean prunes,
            Progress progress) {
        SyncPlan plan = new SyncPlan(folder, stored);
        plan.problems.addAll(folder.problems());
        progress.of(new Phrase("comparing {folder}").with("folder", folder.root()));
        int done = 0;
        for (Map.Entry<ConfigKey, Path> one : folder.files().entrySet()) {
            try {
                plan.compare(one.getKey(), one.getValue(), decoder);
            } catch (IOException e) {
                plan.problems.add(Phrase.messageOf(e));
            }
            progress.show(++done, folder.files().size());
        }
        stored.forEach(
                (key, content) -> {
                    if (folder.files().containsKey(key)) {
                        return;
                    }
                    if (KeyFile.isSecretInClear(key, content)) {
                        plan.secrets.add(Words.name(key));
                    } else if (prunes) {
                        Edit edit = Edit.removal(key).basedOn(content.md5());
                        plan.differences.add(
                                new Difference(key, Optional.of(content), Optional.empty(), edit));
                    } else {
                        plan.withoutFile.add(key);
                    }
                });
        return plan;
    }

    public List<Difference> differences() {
        return differences;
    }

    public List<Edit> edits() {
        return differences.stream().map(Difference::edit).toList();
    }

    /** Returns the configurations in which this plan would undo somebody's change. */
    public List<ConfigKey> drift(LastSync last) {
        return differences.stream()
                .filter(one -> last.hasDrifted(one.key(), one.before(), folder.index()))
                .map(Difference::key)
                .toList();
    }

    /**
     * Returns the records for the next sync.
     *
     * @param request the change request that proposes this plan, or 0 if the plan is published
     * @param isSelected whether a configuration belongs to this sync
     */
    public List<SyncedConfig> records(
            LastSync last, long request, Predicate<ConfigKey> isSelected) {
        Map<ConfigKey, SyncedConfig> all = new TreeMap<>();
        for (SyncedConfig one : last.records().values()) {
            if (isSelected.test(one.key())) {
                all.put(
                        one.key(),
                        stored.containsKey(one.key())
                                ? one.withRequest(0)
                                : one.withContent(ConfigContent.NO_MD5));
            }
        }
        for (ConfigKey key : folder.files().keySet()) {
            all.put(
                    key,
                    last.of(key)
                            .withContent(LastSync.md5(key, Optional.ofNullable(stored.get(key)))));
        }
        for (Difference one : differences) {
            // Only a publication advances a record, because a request can still be withdrawn.
            SyncedConfig old = last.of(one.key());
            all.put(
                    one.key(),
                    request == 0
                            ? old.withContent(LastSync.md5(one.key(), one.after()))
                            : old.withRequest(request));
        }
        return List.copyOf(all.values());
    }

    private long count(String kind) {
        return differences.stream().filter(one -> one.kind().equals(kind)).count();
    }

    /**
     * Returns a warning if the planned removals of configurations look like a mistake, such as a
     * mistyped folder or namespace.
     */
    private Optional<Phrase> doubtAboutRemovals() {
        long removals = count("removed");
        if (removals == 0) {
            return Optional.empty();
        }
        Phrase what =
                new Phrase(
                                "--prune would remove {count} of {all}"
                                        + " {all:configuration|configurations} in {namespace}")
                        .with("count", removals)
                        .with("all", stored.size())
                        .with("namespace", folder.namespace().id());
        if (!folder.index().namespace().equals(Optional.of(folder.namespace()))) {
            return Optional.of(
                    new Phrase("{removals}, and {folder} was not pulled from that namespace")
                            .with("removals", what)
                            .with("folder", folder.root()));
        }
        return 2 * removals > stored.size() ? Optional.of(what) : Optional.empty();
    }

    /** Returns why the plan must not be published, or empty if it may be. */
    public Optional<Phrase> obstacle(ForceOption force, Optional<Integer> removalsMax) {
        if (!problems.isEmpty()) {
            return Optional.of(
                    new Phrase("{count} {count:file|files} cannot be published; see above")
                            .with("count", problems.size()));
        }
        List<ConfigKey> refused = new ArrayList<>(unparsed.keySet());
        refused.removeIf(key -> force.accepts(key, Optional.ofNullable(folder.files().get(key))));
        if (!refused.isEmpty()) {
            return Optional.of(
                    new Phrase(
                                    "{count} {count:file|files} cannot be parsed; see above"
                                            + " (--force={name} accepts one file, and --force"
                                            + " accepts all)")
                            .with("count", refused.size())
                            .with("name", Words.quoted(Words.name(refused.getFirst()))));
        }
        long removals = count("removed");
        Phrase tooMany =
                new Phrase(
                        "--prune would remove {count} configurations, but --max-removals is"
                                + " {limit}");
        Optional<Phrase> doubt =
                removalsMax.isEmpty()
                        ? doubtAboutRemovals()
                        : removalsMax
                                .filter(max -> removals > max)
                                .map(max -> tooMany.with("count", removals).with("limit", max));
        return doubt.map(
                reason ->
                        new Phrase(
                                        "{reason} (check DIR and --namespace; to allow these"
                                                + " removals, add --max-removals {count})")
                                .with("reason", reason)
                                .with("count", removals));
    }

    /** Prints the plan. With {@code isBrief}, the contents are left out. */
    public void print(OutputFormat format, boolean isBrief) {
        if (!format.json()) {
            for (SyncPlan.Difference one : differences) {
                Phrase title =
                        RequestText.title(
                                ConfigName.of(one.key()),
                                !one.kind().equals("new"),
                                !one.edit().remove());
                format.line(Phrase.of("=== ").plus(title));
                one.lines(isBrief).forEach(format::line);
            }
        }
        for (ConfigKey key : withoutFile) {
            format.line(new Phrase("no file: {name}").with("name", Words.name(key)));
        }
        if (!withoutFile.isEmpty()) {
            format.line(
                    new Phrase(
                            "configurations that have no file are kept: use --prune to remove them,"
                                    + " or config pull to download them"));
        }
        format.noteSome(
                new Phrase("these secrets have no file, and are always kept: {files}"), secrets);
        format.noteSome(
                new Phrase("the comparison ignores line endings and byte-order marks in: {files}"),
                adapted);
        String target = folder.namespace().id();
        if (!differences.isEmpty()) {
            format.line(
                    new Phrase(
                                    "{folder} and the namespace {namespace}: {added} new, {changed}"
                                            + " changed, {removed} removed")
                            .with("folder", folder.root())
                            .with("namespace", target)
                            .with("added", count("new"))
                            .with("changed", count("changed"))
                            .with("removed", count("removed")));
        } else if (problems.isEmpty()) {
            format.line(
                    new Phrase(
                                    "{folder} and the namespace {namespace}: nothing to change in"
                                            + " {count} {count:file|files}")
                            .with("folder", folder.root())
                            .with("namespace", target)
                            .with("count", folder.files().size()));
        }
        warnings.forEach(format::note);
        problems.forEach(format::note);
        unparsed.values().forEach(format::note);
    }

    public void write(JsonWriter json, boolean isBrief) {
        json.text("namespaceId", folder.namespace().id())
                .flag("same", differences.isEmpty() && problems.isEmpty())
                .objects("changes", differences, (to, one) -> one.write(to, isBrief))
                .texts("withoutFile", withoutFile.stream().map(Words::name).toList())
                .texts("leftOut", folder.leftOut())
                .texts("warnings", Words.english(warnings))
                .texts(
                        "problems",
                        Stream.concat(problems.stream(), unparsed.values().stream())
                                .map(Phrase::english)
                                .toList());
    }

    private static Optional<Phrase> check(ConfigKey key, Path file, ConfigContent content) {
        // Looks for Git's conflict markers first, because the syntax check does not detect them in
        // properties or plain text.
        List<String> lines = content.text().lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("<<<<<<< ") && content.text().contains("\n>>>>>>> ")) {
                String place = file + ":" + (i + 1);
                return Optional.of(
                        new Phrase("{place}:1: the file contains an unresolved merge conflict")
                                .with("place", place));
            }
        }
        return ConfigTypes.check(key, content).map(one -> describe(file, one.shownFor(key)));
    }

    private static Phrase describe(Path file, SyntaxProblem one) {
        return new Phrase("{file}:{line}:{column}: not valid {format}: {reason}")
                .with("file", file)
                .with("line", one.line())
                .with("column", one.column())
                .with("format", one.format())
                .with("reason", one.reason());
    }

    private void compare(ConfigKey key, Path file, ContentFile decoder) throws IOException {
        byte[] bytes = ConfigFolder.read(file);
        Optional<ConfigContent> now = Optional.ofNullable(stored.get(key));
        String before = now.map(ConfigContent::text).orElse("");
        // An unchanged file is not decoded. The decoder rejects text that looks like binary data,
        // but such text may have been pulled from the server.
        boolean isPulled = Arrays.equals(bytes, before.getBytes(UTF_8));
        String decoded = isPulled ? before : decoder.decodeOneOfMany(file.toString(), bytes);
        // The file of an MCP server may come from another namespace.
        String saved = isPulled ? decoded : JsonLayouts.ALL.copied(key, decoded, Optional.empty());
        boolean isSame = now.isPresent() && EditorText.isSame(before, saved);
        String after = isSame ? before : EditorText.like(before, saved);
        if (!after.equals(saved)) {
            adapted.add(folder.root().relativize(file).toString());
        }
        if (isSame) {
            Phrase known = new Phrase(" (already published with this error)");
            now.flatMap(one -> check(key, file, one))
                    .ifPresent(one -> warnings.add(one.plus(known)));
            return;
        }
        if (now.map(one -> !one.encryptedKey().isEmpty())
                .orElseGet(() -> folder.index().isEncrypted(key))) {
            Phrase remedy =
                    now.isPresent()
                            ? new Phrase(
                                    "publish it with a client, or restore the file with config pull"
                                            + " --overwrite")
                            : new Phrase("copy it with config promote, or remove the file");
            throw new PhrasedException(
                    new Phrase(
                                    "{file} cannot be published from the folder: its content is"
                                            + " encrypted by clients, and the folder does not"
                                            + " contain the encryption key ({remedy})")
                            .with("file", file)
                            .with("remedy", remedy));
        }
        if (after.isBlank()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is empty, and an empty content cannot be published (to"
                                            + " remove the configuration, delete the file and add"
                                            + " --prune)")
                            .with("file", file));
        }
        String type = now.map(ConfigContent::type).orElseGet(() -> folder.index().typeOfNew(key));
        check(key, file, ConfigContent.of(after, type, ""))
                .ifPresent(problem -> unparsed.put(key, problem));
        Edit edit =
                Edit.put(key, after, now.isEmpty() ? Optional.of(type) : Optional.empty())
                        .basedOn(now.map(ConfigContent::md5).orElse(ConfigContent.NO_MD5));
        differences.add(
                new Difference(key, now, Optional.of(ConfigContent.of(after, type, "")), edit));
    }
}
