package dev.pharos.server.cli.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.Edit;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.service.config.ConfigTypes;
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

/**
 * The changes that would make a namespace equal to a folder, and the problems that prevent
 * publishing them.
 */
public final class SyncPlan {
    private final ConfigFolder folder;
    private final SortedMap<ConfigKey, ConfigContent> stored;
    private final List<Difference> differences = new ArrayList<>();
    private final List<ConfigKey> withoutFile = new ArrayList<>();
    private final List<Phrase> problems = new ArrayList<>();
    private final SortedMap<ConfigKey, Phrase> unparsed = new TreeMap<>();
    private final List<Phrase> warnings = new ArrayList<>();
    private final List<String> adapted = new ArrayList<>();

    /** Turns the bytes of a file into text, or fails with the reason. */
    public interface Decoder {
        String decode(String name, byte[] bytes) throws IOException;
    }

    /**
     * A planned change of one configuration.
     *
     * @param kind {@code new}, {@code changed} or {@code removed}
     */
    public record Difference(String kind, String before, String after, Edit edit) {}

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
            Decoder decoder,
            boolean prunes,
            Progress progress) {
        SyncPlan plan = new SyncPlan(folder, stored);
        plan.problems.addAll(folder.problems());
        progress.of(new Phrase("comparing {folder}", "正在比较 {folder}").with(folder.root()));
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
                    if (prunes) {
                        Edit edit = Edit.remove(key).basedOn(content.md5());
                        plan.differences.add(new Difference("removed", content.text(), "", edit));
                    } else {
                        plan.withoutFile.add(key);
                    }
                });
        return plan;
    }

    public List<Difference> differences() {
        return differences;
    }

    /** Returns the configurations that have no file and will not be removed. */
    public List<ConfigKey> withoutFile() {
        return withoutFile;
    }

    /** Returns one message for each file that cannot be published. */
    public List<Phrase> problems() {
        return problems;
    }

    /** Returns the syntax errors in the new contents, each as {@code FILE:LINE:COLUMN: reason}. */
    public SortedMap<ConfigKey, Phrase> unparsed() {
        return unparsed;
    }

    /**
     * Returns the syntax errors in contents that are already published. These errors do not prevent
     * the sync.
     */
    public List<Phrase> warnings() {
        return warnings;
    }

    /**
     * Returns the files that have different line endings or a different byte-order mark than the
     * stored configuration. The plan converts their text to match the stored configuration.
     */
    public List<String> adapted() {
        return adapted;
    }

    public long count(String kind) {
        return differences.stream().filter(one -> one.kind().equals(kind)).count();
    }

    /**
     * Returns a warning if the planned removals of configurations look like a mistake, such as a
     * mistyped folder or namespace.
     */
    public Optional<Phrase> doubtAboutRemovals() {
        long removals = count("removed");
        if (removals == 0) {
            return Optional.empty();
        }
        Phrase what =
                new Phrase(
                                "--prune would remove {count} of {all}"
                                        + " {all:configuration|configurations} in {namespace}",
                                "--prune 会删除命名空间 {namespace} 的 {all} 个配置中的 {count} 个")
                        .with(removals, stored.size(), folder.namespace().id());
        if (!folder.index().namespace().equals(Optional.of(folder.namespace()))) {
            return Optional.of(
                    new Phrase(
                                    "{removals}, and {folder} was not pulled from that namespace",
                                    "{removals}，而 {folder} 并不是从该命名空间拉取的")
                            .with(what, folder.root()));
        }
        return 2 * removals > stored.size() ? Optional.of(what) : Optional.empty();
    }

    private static Optional<Phrase> check(ConfigKey key, Path file, ConfigContent content) {
        // Looks for Git's conflict markers first, because the syntax check does not detect them in
        // properties or plain text.
        List<String> lines = content.text().lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("<<<<<<< ") && content.text().contains("\n>>>>>>> ")) {
                String place = file + ":" + (i + 1);
                return Optional.of(
                        new Phrase(
                                        "{place}:1: the file contains an unresolved merge conflict",
                                        "{place}:1: 文件中有未解决的合并冲突")
                                .with(place));
            }
        }
        return ConfigTypes.check(key.dataId(), content).map(one -> describe(file, one));
    }

    private static Phrase describe(Path file, SyntaxProblem one) {
        return new Phrase(
                        "{file}:{line}:{column}: not valid {format}: {reason}",
                        "{file}:{line}:{column}: {format} 语法错误：{reason}")
                .with(file, one.line(), one.column(), one.format(), one.reason());
    }

    private void compare(ConfigKey key, Path file, Decoder decoder) throws IOException {
        byte[] bytes = ConfigFolder.read(file);
        Optional<ConfigContent> now = Optional.ofNullable(stored.get(key));
        String before = now.map(ConfigContent::text).orElse("");
        // An unchanged file is not decoded. The decoder rejects text that looks like binary data,
        // but such text may have been pulled from the server.
        boolean isPulled = Arrays.equals(bytes, before.getBytes(UTF_8));
        String saved = isPulled ? before : decoder.decode(file.toString(), bytes);
        boolean isSame = now.isPresent() && EditorText.isSame(before, saved);
        String after = isSame ? before : EditorText.like(before, saved);
        if (!after.equals(saved)) {
            adapted.add(folder.root().relativize(file).toString());
        }
        if (isSame) {
            now.flatMap(one -> check(key, file, one))
                    .ifPresent(
                            problem ->
                                    warnings.add(
                                            problem.plus(
                                                    new Phrase(
                                                            " (already published with this error)",
                                                            "（已发布的内容中就有这个错误）"))));
            return;
        }
        if (now.map(one -> !one.encryptedKey().isEmpty())
                .orElseGet(() -> folder.index().isEncrypted(key))) {
            Phrase remedy =
                    now.isPresent()
                            ? new Phrase(
                                    "publish it with a client, or restore the file with config pull"
                                            + " --overwrite",
                                    "请用客户端发布，或用 config pull --overwrite 恢复该文件")
                            : new Phrase(
                                    "copy it with config promote, or remove the file",
                                    "请用 config promote 复制，或删除该文件");
            throw new PhrasedException(
                    new Phrase(
                                    "{file} cannot be published from the folder: its content is"
                                            + " encrypted by clients, and the folder does not"
                                            + " contain the encryption key ({remedy})",
                                    "无法从目录发布 {file}：其内容由客户端加密，而目录中没有密钥（{remedy}）")
                            .with(file, remedy));
        }
        if (after.isBlank()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is empty, and an empty content cannot be published (to"
                                            + " remove the configuration, delete the file and add"
                                            + " --prune)",
                                    "{file} 是空文件，不能发布空内容（要删除该配置，请删除文件并加上 --prune）")
                            .with(file));
        }
        String type = now.map(ConfigContent::type).orElseGet(() -> folder.index().typeOfNew(key));
        check(key, file, ConfigContent.of(after, type, ""))
                .ifPresent(problem -> unparsed.put(key, problem));
        Edit edit =
                Edit.put(key, after)
                        .with("type", now.isEmpty() ? Optional.of(type) : Optional.empty())
                        .basedOn(now.map(ConfigContent::md5).orElse(ConfigContent.NO_MD5));
        differences.add(new Difference(now.isEmpty() ? "new" : "changed", before, after, edit));
    }
}
