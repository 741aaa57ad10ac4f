package dev.pharos.server.cli.config;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.api.review.RollbackPlan;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.change.TimeArgument;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.PastState;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code config rollback}, which takes configurations back to a former time. */
@Command(
        name = "rollback",
        description = {
            "Show how a namespace differs from its state at a former time. With"
                    + " --apply, restore that state as one change that can be undone.",
            "Contents, types, descriptions and tags are rolled back. Deleted configurations"
                    + " return, and newer configurations are removed. If the history cannot tell"
                    + " the state of a configuration, the command says so and does not guess."
        },
        footer = {
            "  pharos config rollback --to 10:00 --namespace prod      show the differences",
            "  pharos config rollback --to 10:00 --namespace prod --apply --wait",
            "  pharos config rollback --to 30m --user deploy --request 'Undo the script'",
            "  pharos config rollback --to 2027-01-04T10:00:00Z --group shop app.yaml",
            "",
            "Exit codes: 0 no differences, or done; 1 differences found without --apply,",
            "some configurations not restored, or listeners not up to date; 2 failure;",
            "3 the node does not answer."
        })
final class ConfigRollbackCli implements Callable<Integer> {

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ApplyOptions apply = new ApplyOptions();

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description =
                    "Undo the changes at this time and later. Give a time of today such"
                            + " as 10:00, an age such as 30m, or ISO 8601.")
    private Optional<String> time = Optional.empty();

    @Option(
            names = "--to-entry",
            paramLabel = "NUMBER",
            description =
                    "Instead of --to: undo the change of this history entry, and all later changes."
                            + " No clock is involved.")
    private Optional<Long> entry = Optional.empty();

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "The namespace (default: public).")
    private String namespace = "";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Only the configurations of this group (default: all groups).")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Only the configurations that this user has changed since TIME.")
    private Optional<String> user = Optional.empty();

    @Parameters(
            paramLabel = "[GROUP/]DATA_ID",
            arity = "0..*",
            description = "Only these configurations.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--brief",
            description =
                    "List the configurations that differ, but do not show their"
                            + " contents, which may be secret.")
    private boolean isBrief;

    @Override
    public Integer call() throws IOException {
        apply.check();
        Map<String, String> query = query();
        RollbackPlan plan = plan(query);
        Map<String, String> forced = forced(plan);
        List<RollbackPlan> plans = new ArrayList<>();
        List<RequestSummary> requests = new ArrayList<>();
        while (apply.applies() && plan.remaining() > 0 && makesProgress(plan, plans)) {
            printChanges(plan);
            publish(plan, parts(plan), forced, requests);
            plans.add(plan);
            plan = plan(query);
        }
        RollbackPlan last = plan;
        print(last);
        List<List<RollbackPlan.Step>> parts =
                plans.isEmpty() || last.changes().isEmpty() ? List.of(last.changes()) : parts(last);
        publish(last, parts.subList(0, parts.size() - 1), forced, requests);
        plans.add(last);
        int exit =
                apply.make(
                        command,
                        last.namespaceId(),
                        edits(parts.getLast()),
                        forced,
                        note(last),
                        json -> write(json, plans, requests));
        for (RequestSummary made : requests) {
            exit = Math.max(exit, apply.awaitPart(command, made));
        }
        if (apply.onlyShows()
                && !last.changes().isEmpty()
                && time.filter(text -> !text.contains("-") && !text.contains(":")).isPresent()) {
            command.line(
                    new Phrase(
                                    "an age counts from now. To restore exactly this state, use"
                                            + " --to {time}")
                            .with("time", iso(last.to())));
        }
        if (last.remaining() > 0) {
            command.note(
                    apply.onlyShows()
                            ? new Phrase(
                                            "pharos: up to {count} more changes are not shown."
                                                    + " --apply publishes all changes, in several"
                                                    + " change requests")
                                    .with("count", last.remaining())
                            : new Phrase(
                                            "pharos: up to {count} more changes do not fit into one"
                                                    + " change request. After this request is"
                                                    + " published, repeat the command with"
                                                    + " {option}")
                                    .with("count", last.remaining())
                                    .with(
                                            "option",
                                            entry.map(number -> "--to-entry " + number)
                                                    .orElse("--to " + iso(last.to()))));
        }
        return exit == 0 && !isComplete(last) ? ExitCodes.NEGATIVE : exit;
    }

    private RollbackPlan plan(Map<String, String> query) throws IOException {
        return command.ops().read("/config/rollback", query).as(RollbackPlan.class);
    }

    /** Returns false if somebody changes the configurations as fast as they are rolled back. */
    private static boolean makesProgress(RollbackPlan plan, List<RollbackPlan> published) {
        return !plan.changes().isEmpty()
                && (published.isEmpty() || plan.remaining() < published.getLast().remaining());
    }

    private static List<List<RollbackPlan.Step>> parts(RollbackPlan plan) {
        return List.copyOf(
                plan.changes().stream()
                        .collect(
                                Collectors.groupingBy(
                                        RollbackPlan.Step::part, TreeMap::new, Collectors.toList()))
                        .values());
    }

    private void publish(
            RollbackPlan plan,
            List<List<RollbackPlan.Step>> parts,
            Map<String, String> forced,
            List<RequestSummary> requests)
            throws IOException {
        for (List<RollbackPlan.Step> part : parts) {
            apply.publishPart(command, plan.namespaceId(), edits(part), forced, note(plan))
                    .ifPresent(requests::add);
        }
    }

    private static List<Edit> edits(List<RollbackPlan.Step> steps) {
        return steps.stream().map(RollbackPlan.Step::edit).toList();
    }

    private Map<String, String> forced(RollbackPlan plan) throws IOException {
        return apply.force()
                .parameters(
                        plan.changes().stream()
                                .map(one -> one.change().name().in(plan.namespaceId()))
                                .toList(),
                        Map.of());
    }

    private static String note(RollbackPlan plan) {
        return "Roll back to " + iso(plan.to());
    }

    /** Refuses an empty filter, because an unset shell variable must not widen the rollback. */
    private Map<String, String> query() throws PhrasedException {
        if (time.isPresent() == entry.isPresent()) {
            throw new PhrasedException(new Phrase("give either --to TIME or --to-entry NUMBER"));
        }
        if (Stream.concat(names.stream(), Stream.concat(group.stream(), user.stream()))
                .anyMatch(one -> CommaList.parse(one).isEmpty())) {
            throw new PhrasedException(
                    new Phrase(
                            "nothing was changed: --group, --user and the data IDs must"
                                    + " not be empty"));
        }
        Map<String, String> query = new TreeMap<>(Map.of("namespaceId", namespace));
        if (time.isPresent()) {
            query.put("to", TimeArgument.parse("--to", time.get()).toString());
        }
        entry.ifPresent(number -> query.put("toEntry", number.toString()));
        group.ifPresent(name -> query.put("groupName", name));
        user.ifPresent(name -> query.put("user", name));
        if (!names.isEmpty()) {
            query.put("dataIds", String.join(",", names));
        }
        return query;
    }

    static boolean isComplete(RollbackPlan plan) {
        return plan.unknown().isEmpty() && plan.remaining() == 0 && !plan.mayLackDeleted();
    }

    private void printChanges(RollbackPlan plan) {
        for (RollbackPlan.Step step :
                command.json() ? List.<RollbackPlan.Step>of() : plan.changes()) {
            command.line(
                    Phrase.of("=== ")
                            .plus(
                                    new Phrase("{title}; undoes changes by {users}")
                                            .with("title", RequestText.title(step.change()))
                                            .with(
                                                    "users",
                                                    Phrase.list(
                                                            step.users().stream()
                                                                    .map(RequestText::user)
                                                                    .toList()))));
            lines(step).forEach(command::line);
        }
        String id = plan.namespaceId().id();
        String at = Words.time(plan.to().toEpochMilli());
        command.line(
                plan.changes().isEmpty()
                        ? (isComplete(plan)
                                        ? new Phrase(
                                                "rollback of {namespace} to {time}:"
                                                        + " nothing to change")
                                        : new Phrase(
                                                "rollback of {namespace} to {time}: no"
                                                        + " change can be planned"))
                                .with("namespace", id)
                                .with("time", at)
                        : new Phrase(
                                        "rollback of {namespace} to {time}: {added} to"
                                                + " restore, {changed} to change, {removed} to"
                                                + " remove")
                                .with("namespace", id)
                                .with("time", at)
                                .with("added", count(plan, "new"))
                                .with("changed", count(plan, "changed"))
                                .with("removed", count(plan, "removed")));
    }

    private void print(RollbackPlan plan) {
        printChanges(plan);
        if (namespace.isEmpty() && plan.changes().isEmpty()) {
            command.note(
                    new Phrase(
                            "pharos: only the namespace public was compared. Select"
                                    + " another namespace with --namespace"));
        }
        printDoubts(plan);
        plan.warnings()
                .forEach(
                        one ->
                                command.note(
                                        new Phrase("pharos: warning: {text}")
                                                .with("text", one.text())));
        warnAboutGrays(plan);
    }

    private void printDoubts(RollbackPlan plan) {
        List<RollbackPlan.Doubt> all = plan.unknown();
        // A loss of data concerns the time, so one line says it for all configurations.
        if (all.size() > 1
                && plan.changes().isEmpty()
                && all.stream().allMatch(one -> one.cause() == PastState.Cause.DATA_LOSS)) {
            command.note(
                    new Phrase(
                                    "pharos: cannot tell the state of {count}"
                                            + " configurations at that time: {reason}")
                            .with("count", all.size())
                            .with("reason", all.getFirst().reason()));
            return;
        }
        for (RollbackPlan.Doubt one : all) {
            Phrase doubt =
                    switch (one.cause()) {
                        case REFUSED -> new Phrase("pharos: cannot restore {name}: {reason}");
                        case OLD_TABLES, GRAY ->
                                isChanged(plan, one)
                                        ? new Phrase(
                                                "pharos: {name} is restored only in part: {reason}")
                                        : new Phrase(
                                                "pharos: cannot restore {name}"
                                                        + " completely: {reason}");
                        default ->
                                new Phrase(
                                        "pharos: cannot tell the state of {name} at"
                                                + " that time: {reason}");
                    };
            command.note(doubt.with("name", one.name()).with("reason", one.reason()));
        }
    }

    private static boolean isChanged(RollbackPlan plan, RollbackPlan.Doubt doubt) {
        return plan.changes().stream().anyMatch(step -> step.change().name().equals(doubt.name()));
    }

    /** A rollback leaves gray releases as they are, so their clients do not get the old content. */
    private void warnAboutGrays(RollbackPlan plan) {
        Set<ConfigKey> removed = new HashSet<>();
        Set<ConfigKey> changed = new HashSet<>();
        for (RollbackPlan.Step one : plan.changes()) {
            (one.change().after().isEmpty() ? removed : changed)
                    .add(one.change().name().in(plan.namespaceId()));
        }
        GrayWarnings grays = new GrayWarnings(command);
        grays.ofRemovals(plan.namespaceId(), removed).forEach(command::note);
        // With --apply, the warnings about changed configurations follow the publication.
        grays.print(
                plan.namespaceId(),
                key ->
                        isSelected(key)
                                && !removed.contains(key)
                                && !(apply.applies() && changed.contains(key)));
    }

    private boolean isSelected(ConfigKey key) {
        return group.map(key.group()::equals).orElse(true)
                && (names.isEmpty()
                        || names.contains(key.dataId())
                        || names.contains(Words.name(key)));
    }

    private List<Phrase> lines(RollbackPlan.Step step) {
        return isBrief ? List.of() : RequestText.lines(step.change());
    }

    private static long count(RollbackPlan plan, String kind) {
        return plan.changes().stream().filter(one -> kind(one).equals(kind)).count();
    }

    private static String kind(RollbackPlan.Step step) {
        if (step.change().before().isEmpty()) {
            return "new";
        }
        return step.change().after().isEmpty() ? "removed" : "changed";
    }

    /** Writes the changes of all parts. The last plan has all doubts that remain. */
    private void write(JsonWriter json, List<RollbackPlan> parts, List<RequestSummary> earlier) {
        RollbackPlan plan = parts.getLast();
        List<RollbackPlan.Step> changes =
                parts.stream().flatMap(part -> part.changes().stream()).toList();
        if (!earlier.isEmpty()) {
            json.message("earlierRequests", earlier);
        }
        json.text("namespaceId", plan.namespaceId().id())
                .text("to", plan.to().toString())
                .flag("same", changes.isEmpty() && isComplete(plan))
                .objects(
                        "changes",
                        changes,
                        (to, one) ->
                                to.text("groupName", one.change().name().groupName())
                                        .text("dataId", one.change().name().dataId())
                                        .text("change", kind(one))
                                        .texts("users", one.users())
                                        .texts("lines", Words.english(lines(one))))
                .message("unknown", plan.unknown())
                .number("remaining", plan.remaining())
                .flag("mayLackDeleted", plan.mayLackDeleted())
                .texts(
                        "warnings",
                        plan.warnings().stream().map(one -> one.text().english()).toList());
    }

    /** Formats a time with the offset of this machine, in a form that {@code --to} accepts. */
    private static String iso(Instant time) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(ZoneId.systemDefault()));
    }
}
