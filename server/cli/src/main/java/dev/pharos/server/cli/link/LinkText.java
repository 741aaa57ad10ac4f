package dev.pharos.server.cli.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.service.link.LinkPreview;
import dev.pharos.server.service.link.LinkReport.Options;
import dev.pharos.server.service.link.LinkReport.RunningLink;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import dev.pharos.server.spi.link.LinkStatus;
import dev.pharos.server.spi.link.LinkStatus.Names;
import dev.pharos.server.spi.link.LinkStatus.State;
import dev.pharos.server.spi.link.MoveStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the status and the preview of a link for people. */
record LinkText(OutputFormat format, String link) {
    private static final int NAMES_MAX = 10;
    private static final int PROBLEMS_MAX = 20;
    private static final int LABEL_COLUMNS = 16;

    /**
     * The headings of the problems that are no known difference between the sides, by their code.
     */
    private static final Map<Kind, Phrase> NOTES =
            Map.of(
                    Kind.EDIT_UNDONE,
                    new Phrase("undone: {reason}:"),
                    Kind.GRAY_UNKNOWN,
                    new Phrase("note: {reason}:"),
                    Kind.LOGIN_OUTDATED,
                    new Phrase("warning: {reason}:"));

    private static final Phrase SERVICES = new Phrase("services");
    private static final Phrase CONFIGURATIONS = new Phrase("configurations");

    void status(RunningLink running) {
        Options options = running.options();
        LinkStatus status = running.status();
        format.line(headline(status).with("link", link).with("reason", status.failure()));
        if (status.state() == State.UNKNOWN) {
            return;
        }

        row(
                new Phrase("other side"),
                status.server().isEmpty() ? Phrase.list(options.to()) : status.server());
        row(new Phrase("runs on node"), Phrase.of(status.node()));
        Link.Scope scope = options.scope();
        if (!scope.namespaces().isEmpty()) {
            row(new Phrase("namespaces"), Phrase.list(scope.namespaces()));
        }
        if (!scope.services().isEmpty()) {
            row(SERVICES, Phrase.list(scope.services()));
        }

        copies(options, status);
        problems(
                status.problems(),
                status.problemCount(),
                new Phrase("not in sync, because {reason}:"));
        if (status.state() == State.IN_SYNC || status.state() == State.NOT_IN_SYNC) {
            checklist(scope, status);
        }
    }

    private static Phrase headline(LinkStatus status) {
        return switch (status.state()) {
            case IN_SYNC -> inSync(status);
            case NOT_IN_SYNC -> new Phrase("{link}: not in sync");
            case SYNCING -> new Phrase("{link}: still copying");
            case UNREACHABLE ->
                    new Phrase(
                            "{link}: the other side is unreachable or refuses the link: {reason}");
            case UNKNOWN -> new Phrase("{link}: the status is unknown: {reason}");
        };
    }

    private static Phrase inSync(LinkStatus status) {
        if (status.checklist().stream().anyMatch(one -> one.state() == MoveStep.State.CHECKING)) {
            return new Phrase("{link}: in sync so far, but not all gray releases are checked yet");
        }
        return status.problems().stream().allMatch(one -> NOTES.containsKey(one.kind()))
                ? new Phrase("{link}: in sync")
                : new Phrase(
                        "{link}: in sync, except for the configurations that are listed below");
    }

    private void copies(Options options, LinkStatus status) {
        Phrase direction = direction(options.instances());
        if (options.fallback()) {
            direction = direction.plus(new Phrase(", only as a fallback"));
        }
        row(
                new Phrase("instances"),
                new Phrase(
                                "{imported} copied from {link}, {exported} copied to {link}"
                                        + " ({direction})")
                        .with("imported", status.copies().imported())
                        .with("link", link)
                        .with("exported", status.copies().exported())
                        .with("direction", direction));
        row(CONFIGURATIONS, configurations(direction(options.configurations()), status));
        LinkStatus.Stale stale = status.stale();
        if (stale.instances() > 0) {
            row(
                    new Phrase("unconfirmed"),
                    new Phrase(
                                    "{count} copied {count:instance|instances}, last confirmed by"
                                            + " {link} at least {age} s ago; removal in {left} s")
                            .with("count", stale.instances())
                            .with("link", link)
                            .with("age", stale.ageSeconds())
                            .with("left", stale.leftSeconds()));
            if (status.state() != State.UNREACHABLE) {
                row(
                        Phrase.EMPTY,
                        new Phrase(
                                        "{link} suddenly lists no instances for their services. If"
                                                + " you have stopped them on purpose, set --grace 0"
                                                + " for a moment with pharos link change")
                                .with("link", link));
            }
        }
    }

    private static Phrase configurations(Phrase direction, LinkStatus status) {
        if (status.copies().sharesDatabase()) {
            return new Phrase("both sides use one database, so the link copies no configurations");
        }

        return status.state() == State.UNREACHABLE
                ? new Phrase("not compared while the other side is unreachable ({direction})")
                        .with("direction", direction)
                : new Phrase("{count} equal on both sides ({direction})")
                        .with("count", status.copies().configs())
                        .with("direction", direction);
    }

    private Phrase direction(Link.Direction direction) {
        return switch (direction) {
            case BOTH -> new Phrase("copying both ways");
            case NONE -> new Phrase("copying is off");
            case FROM -> new Phrase("copying from {link}").with("link", link);
            case TO -> new Phrase("copying to {link}").with("link", link);
        };
    }

    private void checklist(Link.Scope scope, LinkStatus status) {
        format.line("");
        List<MoveStep> steps = status.checklist();
        if (steps.isEmpty()) {
            format.line(
                    new Phrase(
                            "The checklist for a move is not ready yet. Run this command"
                                    + " again when the link has finished copying."));
            return;
        }
        format.line(new Phrase("Checklist for a move away from {link}:").with("link", link));
        steps.forEach(this::step);
        if (status.isMoveFinished()) {
            format.line("");
            format.line(
                    (scope.namespaces().isEmpty() && scope.services().isEmpty()
                                    ? new Phrase(
                                            "No instance and no client uses {link}. If you are"
                                                    + " moving away from {link}, the move is"
                                                    + " finished: pharos link remove {link}")
                                    : new Phrase(
                                            "No instance and no client uses {link} for the selected"
                                                    + " namespaces and services. For them, the move"
                                                    + " is finished: pharos link remove {link}. The"
                                                    + " link has not checked the rest of {link}."))
                            .with("link", link));
        } else if (steps.stream().noneMatch(MoveStep::blocksTheMove)) {
            format.line("");
            format.line(
                    new Phrase(
                            "No step is open. To finish the move, first fix what is not in sync."));
        }
    }

    private void step(MoveStep step) {
        Phrase state =
                switch (step.state()) {
                    case DONE -> new Phrase("done");
                    case CHECKING -> new Phrase("checking");
                    case STAYS_BEHIND -> new Phrase("stays behind");
                    case OPEN -> Phrase.inContext("step of a move", "open");
                };
        Phrase text = step.text();
        row(state, text.isEmpty() ? step.title() : step.title().plus(new Phrase(": ")).plus(text));
        names(Phrase.EMPTY, step.items());
        if (!step.command().isEmpty()) {
            row(Phrase.EMPTY, new Phrase("run: {command}").with("command", step.command()));
        }
    }

    void preview(LinkPreview preview) {
        format.line(
                new Phrase("{link} is {server}")
                        .with("link", link)
                        .with("server", preview.server()));
        flow(new Phrase("from {link} to this cluster").with("link", link), preview.from());
        flow(new Phrase("from this cluster to {link}").with("link", link), preview.to());
        format.line("");
        format.line(
                new Phrase("Configurations that are already equal on both sides: {count}")
                        .with("count", preview.equalConfigurations()));
        if (preview.mayShareDatabase()) {
            format.line(
                    new Phrase(
                            "Both sides may use one database. The link checks this when it starts,"
                                    + " and then copies no configurations."));
        }
        problems(
                preview.problems(),
                preview.problemCount(),
                new Phrase("would not be copied, because {reason}:"));
        format.line("");
        format.line(
                new Phrase(
                        "Either server can still refuse some instances or configurations, for"
                                + " example because of long metadata. pharos link status then names"
                                + " them."));
        format.line(
                new Phrase(
                        "Nothing was changed. To start the link, repeat the command with"
                                + " --apply."));
    }

    private void flow(Phrase direction, LinkPreview.Flow flow) {
        format.line("");
        format.line(
                new Phrase(
                                "The link would copy {direction}: {instances}"
                                        + " {instances:instance|instances} of {services}"
                                        + " {services:service|services}, and {configs}"
                                        + " {configs:configuration|configurations}")
                        .with("direction", direction)
                        .with("instances", flow.instances())
                        .with("services", flow.services().count())
                        .with("configs", flow.configurations().count()));
        names(new Phrase("new namespaces"), flow.namespaces());
        names(SERVICES, flow.services());
        names(CONFIGURATIONS, flow.configurations());
    }

    /**
     * Prints the problems, grouped by their reason.
     *
     * @param title the heading of a group that needs action, with a placeholder for the reason
     */
    private void problems(List<LinkProblem> problems, int count, Phrase title) {
        Map<Phrase, List<LinkProblem>> byReason = new LinkedHashMap<>();
        problems.forEach(
                one -> byReason.computeIfAbsent(one.reason(), _ -> new ArrayList<>()).add(one));

        long listed = 0;
        for (List<LinkProblem> group : byReason.values().stream().limit(PROBLEMS_MAX).toList()) {
            LinkProblem first = group.getFirst();
            boolean needsAction = first.needsAction();
            Phrase note =
                    NOTES.getOrDefault(first.kind(), new Phrase("not copied, because {reason}:"));
            format.line("");
            format.line((needsAction ? title : note).with("reason", first.reason()));

            int shown = Math.min(group.size(), needsAction ? PROBLEMS_MAX : NAMES_MAX);
            group.subList(0, shown).forEach(one -> format.line(Phrase.of("  ").plus(one.item())));
            if (!needsAction && shown < group.size()) {
                format.line(new Phrase("  and more; --json lists the first 200"));
            }
            listed += needsAction ? shown : 0;
        }
        if (listed < count) {
            format.line("");
            format.line(
                    new Phrase(
                                    "{count} more problems are not shown. --json lists the first"
                                            + " 200.")
                            .with("count", count - listed));
        }
    }

    private void names(Phrase label, Names names) {
        List<String> first = names.first().stream().limit(NAMES_MAX).toList();
        int more = names.count() - first.size();
        if (!first.isEmpty()) {
            Phrase list = Phrase.list(first);
            row(
                    label,
                    more > 0
                            ? new Phrase("{names} and {count} more")
                                    .with("names", list)
                                    .with("count", more)
                            : list);
        }
    }

    private void row(Phrase label, Phrase text) {
        Language language = format.language();
        format.line(
                "  " + TextTable.padded(language.text(label), LABEL_COLUMNS) + language.text(text));
    }
}
