package dev.pharos.server.cli.change;

import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.output.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Formats a change request as lines of text. The caller must escape control characters before it
 * prints them.
 */
public record RequestText(OpsClient ops, JsonObject request) {
    private static final List<Map.Entry<String, String>> METADATA =
            List.of(
                    Map.entry("type", "type"),
                    Map.entry("desc", "description"),
                    Map.entry("appName", "app"),
                    Map.entry("configTags", "tags"),
                    Map.entry("use", "use"),
                    Map.entry("effect", "effect"),
                    Map.entry("schema", "schema"));

    /**
     * Returns whether the change request has been published. The status {@code PUBLISHING} counts
     * too, because the node may answer a successful publish before it has recorded the final
     * status.
     */
    public static boolean isPublished(JsonObject answer) {
        return answer.text("status", "").matches("PUBLISHED|PUBLISHING");
    }

    /** Returns the status of the request as readable text. */
    public String status() {
        String status = words(request.text("status", ""));
        return status.equals("publishing") ? "being published" : status;
    }

    /**
     * Returns lines that report an action on the change request, such as {@code approved}, and list
     * the commands that the user can run next.
     */
    public List<String> outcome(String done) {
        List<String> lines = new ArrayList<>();
        lines.add(
                done
                        + " request "
                        + id()
                        + ": "
                        + Words.count(request.number("changeCount", 0), "configuration")
                        + " in "
                        + request.text("namespaceId", ""));
        if (isPublished(request)) {
            lines.add("to undo it: " + ops.command("request rollback " + id()));
        } else if (!steps().isEmpty()) {
            lines.add("Next:");
            lines.add("  " + ops.command("request show " + id()));
            lines.addAll(steps());
        }
        return lines;
    }

    /** Returns the whole request: status, changes, discussion and next steps. */
    public List<String> detail() {
        List<String> lines = new ArrayList<>();
        String title = "request " + id() + " in " + request.text("namespaceId", "");
        lines.add(title + ": " + status() + ", revision " + request.text("revision", ""));
        lines.add(
                "by "
                        + user(request.text("author", ""))
                        + ", "
                        + Words.time(request.number("createTime", 0)));
        request.text("note", "").lines().forEach(line -> lines.add("  | " + line));
        request.text("gray").ifPresent(rule -> lines.add("gray release for " + rule(rule)));
        for (JsonObject change : request.objects("changes")) {
            lines.add("");
            lines.addAll(change(change));
        }
        lines.add("");
        lines.add("Discussion:");
        for (JsonObject event : request.objects("events")) {
            String place = event.text("place", "");
            lines.add(
                    "  "
                            + Words.time(event.number("at", 0))
                            + "  "
                            + user(event.text("user", ""))
                            + ": "
                            + words(event.text("kind", ""))
                            + (place.isEmpty() ? "" : " on " + place));
            // The prefix "|" marks the lines of a comment, so that nobody can write a comment that
            // looks like another user's action.
            event.text("text", "").lines().forEach(line -> lines.add("    | " + line));
        }
        if (!steps().isEmpty()) {
            lines.add("");
            lines.add("Next:");
            lines.addAll(steps());
        }
        return lines;
    }

    /** Returns the rule of a gray release as readable text. */
    public static String rule(String rule) {
        return rule.replaceFirst("^,", "")
                .replace(",", ", ")
                .replace("%", "% of all client addresses");
    }

    /** Returns one line for each metadata field that differs. */
    public static List<String> metadata(Optional<JsonObject> before, JsonObject after) {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, String> member : METADATA) {
            String older = before.flatMap(one -> one.text(member.getKey())).orElse("");
            String newer = after.text(member.getKey(), "");
            if (!older.equals(newer)) {
                String from = before.isEmpty() ? "" : '"' + older + "\" -> ";
                lines.add(member.getValue() + ": " + from + '"' + newer + '"');
            }
        }
        return lines;
    }

    /**
     * Returns one line for each change. The line says whether the configuration is new, so that the
     * user can notice a mistyped name.
     */
    public List<String> titles() {
        return request.objects("changes").stream().map(RequestText::title).toList();
    }

    private static String title(JsonObject change) {
        return Words.name(change)
                + ": "
                + (!change.has("before") ? "new" : change.has("after") ? "changed" : "removed");
    }

    private static List<String> change(JsonObject change) {
        Optional<JsonObject> before = change.object("before");
        Optional<JsonObject> after = change.object("after");
        List<String> lines = new ArrayList<>();
        lines.add("=== " + title(change));
        if (change.flag("outdated", false)) {
            lines.add("! outdated: this configuration has changed since the request was saved");
        }
        change.object("problem").ifPresent(one -> lines.add("! the new content " + problem(one)));
        after.ifPresent(one -> lines.addAll(metadata(before, one)));
        lines.addAll(LineDiff.between(content(before), content(after)));
        return lines;
    }

    private static SyntaxProblem problem(JsonObject json) {
        int line = json.integer("line", 0);
        int column = json.integer("column", 0);
        return new SyntaxProblem(json.text("format", ""), line, column, json.text("reason", ""));
    }

    private List<String> steps() {
        List<String> may = request.texts("operations");
        String seen = " --revision " + request.text("revision", "");
        String approve = ops.command("request approve " + id() + seen);
        String revise = ops.command("request revise " + id() + " FILE...");
        boolean isOutdated = request.flag("outdated", false);
        List<String> steps = new ArrayList<>();
        if (isOutdated) {
            steps.add(
                    "the request cannot be published, because some of its configurations have"
                            + " changed since it was saved; its author must revise it or create a"
                            + " new request");
        } else if (may.contains("APPROVE")) {
            steps.add(approve);
        } else if (status().equals("open") && !may.contains("PUBLISH")) {
            steps.add("the request needs the approval of a second user: " + approve);
        }
        if (may.contains("PUBLISH") && !isOutdated) {
            steps.add(ops.command("request publish " + id() + seen + " --wait"));
            steps.add(
                    ops.command(
                            "request gray "
                                    + id()
                                    + (request.has("gray") ? " --stop" : " --percent 10")));
        }
        if (may.contains("REJECT")) {
            steps.add(ops.command("request reject " + id() + " REASON"));
        }
        if (may.contains("REVISE")) {
            steps.add(revise);
        } else if (status().equals("rejected")) {
            steps.add("the author can revise the request: " + revise);
        }
        if (may.contains("WITHDRAW")) {
            steps.add(ops.command("request withdraw " + id()));
        }
        if (may.contains("ROLL_BACK")) {
            steps.add(ops.command("request rollback " + id()));
        }
        return steps.stream().map(step -> "  " + step).toList();
    }

    private long id() {
        return request.number("id", 0);
    }

    private static String content(Optional<JsonObject> version) {
        return version.flatMap(one -> one.text("content")).orElse("");
    }

    private static String user(String name) {
        return name.isEmpty() ? "(no login)" : name;
    }

    private static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
