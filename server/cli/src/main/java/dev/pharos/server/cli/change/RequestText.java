package dev.pharos.server.cli.change;

import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest.Status;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestDetail.Change;
import dev.pharos.server.api.review.RequestDetail.ChangedVersion;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.ConfigAttributes;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.review.RequestService.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints a change request as text. */
public record RequestText(NodeCommand command, RequestSummary request) {
    /** The names of the values of {@link #values(ChangedVersion)}, in the same order. */
    private static final List<Phrase> METADATA =
            List.of(
                    new Phrase("type"),
                    new Phrase("description"),
                    new Phrase("app"),
                    new Phrase("tags"),
                    Phrase.inContext("field of a configuration", "use"),
                    new Phrase("effect"),
                    new Phrase("schema"));

    /** Prints that the change request was created, and the commands that the user can run next. */
    public void printCreated() {
        print(new Phrase("created request {id}").with("id", id()));
    }

    /**
     * Prints that the change request was published, and warns about the gray releases that hide its
     * changes.
     */
    public void printPublished() {
        print(new Phrase("published request {id}").with("id", id()));
        new GrayWarnings(command).print(request);
    }

    /**
     * Prints an action on the change request, and the commands that the user can run next.
     *
     * @param done a sentence that says what was done, and names the change request
     */
    public void print(Phrase done) {
        command.line(
                new Phrase("{done}: {count} {count:configuration|configurations} in {namespace}")
                        .with("done", done)
                        .with("count", request.changeCount())
                        .with("namespace", request.namespaceId().id()));
        if (request.isPublished()) {
            command.line(
                    new Phrase("to undo it: {command}")
                            .with("command", command.suggest("request rollback " + id())));
        } else if (!steps().isEmpty()) {
            command.line(new Phrase("Next:"));
            command.line("  " + command.suggest("request show " + id()));
            steps().forEach(command::line);
        }
    }

    /** Prints the whole request: status, changes, discussion and next steps. */
    public void printDetail(RequestDetail detail) {
        command.line(
                new Phrase("request {id} in {namespace}: {status}, revision {revision}")
                        .with("id", id())
                        .with("namespace", request.namespaceId().id())
                        .with("status", request.status().words())
                        .with("revision", request.revision()));
        command.line(
                new Phrase("by {user}, {time}")
                        .with("user", user(request.author()))
                        .with("time", Words.time(request.createTime())));
        request.note().lines().forEach(line -> command.line("  | " + line));
        if (request.gray().isPresent()) {
            Phrase clients = rule(request.gray().get());
            command.line(new Phrase("gray release for {clients}").with("clients", clients));
        }
        detail.changes().forEach(this::printChange);
        command.line("");
        command.line(new Phrase("Discussion:"));
        for (RequestDetail.Event event : detail.events()) {
            Phrase head =
                    new Phrase("  {time}  {user}: {action}")
                            .with("time", Words.time(event.by().atMillis()))
                            .with("user", user(event.by().author().user()))
                            .with("action", eventKind(event.kind()));
            Phrase place = new Phrase(" on {place}").with("place", event.place());
            command.line(event.place().isEmpty() ? head : head.plus(place));
            // The prefix "|" marks the lines of a comment, so that nobody can write a comment that
            // looks like another user's action.
            command.language()
                    .text(eventText(event))
                    .lines()
                    .forEach(line -> command.line("    | " + line));
        }
        if (!steps().isEmpty()) {
            command.line("");
            command.line(new Phrase("Next:"));
            steps().forEach(command::line);
        }
    }

    /** Returns the rule of a gray release as readable text. */
    public static Phrase rule(String rule) {
        Phrase share = new Phrase("{share} of all client addresses");
        List<Phrase> parts = new ArrayList<>();
        for (String part : rule.replaceFirst("^,", "").split(",", -1)) {
            parts.add(part.endsWith("%") ? share.with("share", part) : Phrase.of(part));
        }
        return Phrase.list(parts);
    }

    /** Returns the values that {@link #metadata} compares. */
    public static List<String> values(ConfigAttributes one) {
        return List.of(one.type(), one.desc(), one.appName(), one.configTags());
    }

    private static List<String> values(ChangedVersion one) {
        Stream<String> others = Stream.of(one.use(), one.effect(), one.schema());
        return Stream.concat(values(one.attributes()).stream(), others).toList();
    }

    /** Returns one line for each metadata field that differs. */
    public static List<Phrase> metadata(Optional<List<String>> before, List<String> after) {
        List<Phrase> lines = new ArrayList<>();
        for (int i = 0; i < after.size(); i++) {
            String older = before.isPresent() ? before.get().get(i) : "";
            if (!older.equals(after.get(i))) {
                String from = before.isEmpty() ? "" : '"' + older + "\" -> ";
                lines.add(
                        new Phrase("{field}: {value}")
                                .with("field", METADATA.get(i))
                                .with("value", from + '"' + after.get(i) + '"'));
            }
        }
        return lines;
    }

    /** Returns the name of a configuration, and says how the configuration changes. */
    public static Phrase title(ConfigName name, boolean existsBefore, boolean existsAfter) {
        Phrase ofExisting =
                existsAfter ? new Phrase("{name}: changed") : new Phrase("{name}: removed");
        return (existsBefore ? ofExisting : new Phrase("{name}: new")).with("name", name);
    }

    /** Works like {@link #title(ConfigName, boolean, boolean)}, for a change of a request. */
    public static Phrase title(Change change) {
        return title(change.name(), change.before().isPresent(), change.after().isPresent());
    }

    private void printChange(Change change) {
        command.line("");
        command.line(Phrase.of("=== ").plus(title(change)));
        if (change.outdated()) {
            command.line(
                    new Phrase(
                            "! outdated: this configuration has changed since the request was"
                                    + " saved"));
        }
        lines(change).forEach(command::line);
    }

    /** Returns the syntax error of a change, and its differences in metadata and content. */
    public static List<Phrase> lines(Change change) {
        List<Phrase> lines = new ArrayList<>();
        if (change.problem().isPresent()) {
            SyntaxProblem problem = change.problem().get().found();
            lines.add(
                    Phrase.of("! ")
                            .plus(ContentFile.syntaxError(new Phrase("the new content"), problem)));
        }
        Optional<List<String>> before = change.before().map(RequestText::values);
        change.after().ifPresent(one -> lines.addAll(metadata(before, values(one))));
        lines.addAll(LineDiff.between(content(change.before()), content(change.after())));
        return lines;
    }

    private List<Phrase> steps() {
        List<Operation> may = request.operations();
        String seen = " --revision " + request.revision();
        Phrase approve = suggest("request approve " + id() + seen);
        Phrase revise = suggest("request revise " + id() + " FILE...");

        List<Phrase> steps = new ArrayList<>();
        if (request.outdated()) {
            steps.add(
                    new Phrase(
                            "the request cannot be published, because some of its configurations"
                                    + " have changed since it was saved; its author must revise it"
                                    + " or create a new request"));
        } else if (may.contains(Operation.APPROVE)) {
            steps.add(approve);
        } else if (request.status() == Status.OPEN && !may.contains(Operation.PUBLISH)) {
            steps.add(
                    new Phrase("the request needs the approval of a second user: {command}")
                            .with("command", approve));
        }
        if (may.contains(Operation.PUBLISH) && !request.outdated()) {
            steps.add(suggest("request publish " + id() + seen + " --wait"));
            String option = request.gray().isPresent() ? " --stop" : " --percent 10";
            steps.add(suggest("request gray " + id() + option));
        }
        if (may.contains(Operation.REJECT)) {
            steps.add(suggest("request reject " + id() + " REASON"));
        }
        if (may.contains(Operation.REVISE)) {
            steps.add(revise);
        } else if (request.status() == Status.REJECTED) {
            steps.add(
                    new Phrase("the author can revise the request: {command}")
                            .with("command", revise));
        }
        if (may.contains(Operation.WITHDRAW)) {
            steps.add(suggest("request withdraw " + id()));
        }
        if (may.contains(Operation.ROLL_BACK)) {
            steps.add(suggest("request rollback " + id()));
        }
        return steps.stream().map(Phrase.of("  ")::plus).toList();
    }

    private Phrase suggest(String words) {
        return Phrase.of(command.suggest(words));
    }

    private long id() {
        return request.id();
    }

    private static String content(Optional<ChangedVersion> version) {
        return version.map(ChangedVersion::content).orElse("");
    }

    /** Returns the name of an author, who may have had no login. */
    public static Phrase user(String name) {
        return name.isEmpty() ? new Phrase("(no login)") : BuiltInUsers.describe(name);
    }

    private static Phrase eventText(RequestDetail.Event event) {
        String text = event.text().english();
        return switch (event.kind()) {
            case RELEASED -> rule(text).withEnglish(text);
            case ROLLED_BACK ->
                    new Phrase("change request of the rollback: {id}")
                            .with("id", text)
                            .withEnglish(text);
            default -> event.text();
        };
    }

    private static Phrase eventKind(RequestEvent.Kind kind) {
        return switch (kind) {
            case CREATED -> new Phrase("created");
            case REVISED -> new Phrase("revised");
            case COMMENTED -> new Phrase("commented");
            case APPROVED -> Phrase.inContext("action of a user", "approved");
            case REJECTED -> Phrase.inContext("action of a user", "rejected");
            case WITHDRAWN -> Phrase.inContext("action of a user", "withdrawn");
            case RELEASED -> new Phrase("released");
            case PUBLISHED -> Phrase.inContext("action of a user", "published");
            case NOT_PUBLISHED -> new Phrase("not published");
            case ROLLED_BACK -> Phrase.inContext("action of a user", "rolled back");
        };
    }
}
