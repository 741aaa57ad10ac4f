package dev.pharos.server.cli.change;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options for commands that do a dry run by default. With these options, a command publishes
 * its changes, or proposes them as one change request.
 */
public final class ApplyOptions {
    public static final Phrase REQUEST_INSTEAD =
            new Phrase("use --request NOTE instead of --apply");

    @Option(
            names = "--apply",
            description = "Publish the changes. Either all of them are published, or none.")
    private boolean applies;

    @Option(
            names = "--note",
            paramLabel = "TEXT",
            description = "With --apply: the reason for the changes, such as a commit ID.")
    private Optional<String> note = Optional.empty();

    @Option(
            names = "--request",
            paramLabel = "NOTE",
            description = "Create a change request with this note, instead of publishing.")
    private Optional<String> request = Optional.empty();

    @Mixin private ForceOption force = new ForceOption();

    @Mixin private WaitOptions waiting = new WaitOptions();

    /** Refuses options that contradict each other. */
    public void check() throws IOException {
        if (request.isPresent() && (applies || note.isPresent())) {
            throw new PhrasedException(
                    new Phrase("--request NOTE cannot be used together with --apply or --note"));
        }
        waiting.requirePublication(applies, new Phrase("nothing is published without --apply"));
    }

    public boolean applies() {
        return applies;
    }

    public boolean onlyShows() {
        return !applies && request.isEmpty();
    }

    public ForceOption force() {
        return force;
    }

    public String note(String fallback) {
        return request.or(() -> note).orElse(fallback);
    }

    /** Prints the result of a command that has changed nothing, and returns its exit code. */
    public int shown(boolean differs, OutputFormat format, Consumer<JsonWriter> members) {
        if (differs) {
            format.line(
                    new Phrase(
                            "nothing was changed: add --apply to publish these changes, or"
                                    + " --request NOTE to submit them for a review"));
        }
        format.result(members);
        return differs ? ExitCodes.NEGATIVE : 0;
    }

    /**
     * Shows, publishes or proposes the edits, depending on the options, and returns the exit code.
     *
     * @param forced the request parameters that {@link ForceOption} created for these edits
     * @param members a callback that adds the differences to the output of {@code --json}
     */
    public int make(
            NodeCommand command,
            Namespace namespace,
            List<Edit> edits,
            Map<String, String> forced,
            String defaultNote,
            Consumer<JsonWriter> members)
            throws IOException {
        if (edits.isEmpty() || onlyShows()) {
            if (!edits.isEmpty()) {
                command.ops().check(namespace, edits, forced);
            }
            return shown(!edits.isEmpty(), command, members);
        }
        return report(command, submit(command, namespace, edits, forced, defaultNote), members);
    }

    /** Publishes or proposes the edits. Returns empty if they would change nothing any more. */
    public Optional<RequestSummary> submit(
            NodeCommand command,
            Namespace namespace,
            List<Edit> edits,
            Map<String, String> forced,
            String defaultNote)
            throws IOException {
        OpsClient ops = command.ops();

        new StoredConfigs(ops).warnUnlessCreated(namespace, command);
        if (applies) {
            ops.requireUnprotected(namespace, REQUEST_INSTEAD);
            return ops.publish(namespace, note(defaultNote), edits, forced);
        }
        return Optional.of(ops.propose(namespace, note(defaultNote), edits, forced));
    }

    /** Prints the result of {@link #submit}, and returns the exit code. */
    public int report(
            NodeCommand command, Optional<RequestSummary> made, Consumer<JsonWriter> members)
            throws IOException {
        if (made.isEmpty()) {
            command.line(
                    new Phrase(
                            "the namespace already contains these changes, so nothing was"
                                    + " published"));
            return shown(false, command, members);
        }
        return report(command, made.get(), members.andThen(json -> json.message("request", made)));
    }

    /** Publishes a part of the changes, because they exceed one change request. */
    public Optional<RequestSummary> publishPart(
            NodeCommand command,
            Namespace namespace,
            List<Edit> edits,
            Map<String, String> forced,
            String defaultNote)
            throws IOException {
        command.ops().requireUnprotected(namespace, REQUEST_INSTEAD);
        Optional<RequestSummary> made =
                command.ops().publish(namespace, note(defaultNote), edits, forced);
        if (made.isPresent()) {
            new RequestText(command, made.get()).printPublished();
        }
        return made;
    }

    /** With {@code --wait}, waits for the listeners of a part. Returns the exit code. */
    public int awaitPart(NodeCommand command, RequestSummary part) throws IOException {
        return waiting.finish(
                DeliveryWait.ofRequest(command.ops(), part), command.withoutResult(), _ -> {});
    }

    /**
     * Prints a change request that was created or published, and returns the exit code. With {@code
     * --wait}, also waits until the listeners have the new contents.
     */
    public int report(NodeCommand command, RequestSummary made, Consumer<JsonWriter> members)
            throws IOException {
        if (applies) {
            new RequestText(command, made).printPublished();
        } else {
            new RequestText(command, made).printCreated();
        }
        return waiting.finish(command, made, members);
    }
}
