package dev.pharos.server.cli.change;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.Edit;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of commands that show changes first, and then publish or propose them as one request. */
public final class ApplyOptions {
    public static final String REQUEST_INSTEAD = "use --request NOTE instead of --apply";

    @Option(names = "--apply", description = "Publish the changes: all or none.")
    private boolean applies;

    @Option(
            names = "--note",
            paramLabel = "TEXT",
            description = "With --apply: the reason, such as a commit.")
    private Optional<String> note = Optional.empty();

    @Option(
            names = "--request",
            paramLabel = "NOTE",
            description = "Make a change request with this note instead.")
    private Optional<String> request = Optional.empty();

    @Mixin private ForceOption force = new ForceOption();

    @Mixin private WaitOptions waiting = new WaitOptions();

    /** Refuses options that contradict each other. */
    public void check() throws IOException {
        if (request.isPresent() && (applies || note.isPresent())) {
            throw new IOException(
                    "--request NOTE excludes --apply and --note (expected: one of them)");
        }
        waiting.requirePublication(applies, "only --apply publishes");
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

    /** Ends a command that changes nothing, and returns its exit code. */
    public int shown(boolean differs, OutputFormat format, Consumer<JsonWriter> members) {
        if (differs) {
            format.line(
                    "nothing was changed: add --apply to publish this, or --request NOTE for a"
                            + " review");
        }
        format.result(members);
        return differs ? ExitCodes.NEGATIVE : 0;
    }

    /**
     * Does with edits of one namespace what the options say, and returns the exit code.
     *
     * @param forced the parameters that {@link ForceOption} has made for these edits
     * @param members what was shown, for {@code --json}
     */
    public int make(
            OpsClient ops,
            List<Edit> edits,
            Map<String, String> forced,
            String defaultNote,
            OutputFormat format,
            Consumer<JsonWriter> members)
            throws IOException {
        if (edits.isEmpty() || onlyShows()) {
            return shown(!edits.isEmpty(), format, members);
        }
        Namespace namespace = edits.getFirst().key().namespace();
        if (!applies) {
            return report(
                    ops, ops.propose(namespace, note(defaultNote), edits, forced), format, members);
        }
        ops.requireUnprotected(namespace, REQUEST_INSTEAD);
        Optional<JsonObject> published = ops.publish(namespace, note(defaultNote), edits, forced);
        if (published.isEmpty()) {
            format.line("nothing differs any more");
            return shown(false, format, members);
        }
        return report(ops, published.get(), format, members);
    }

    /** Prints a request that was created or published, waits, and returns the exit code. */
    public int report(
            OpsClient ops, JsonObject made, OutputFormat format, Consumer<JsonWriter> members) {
        new RequestText(ops, made).outcome(applies ? "published" : "created").forEach(format::line);
        if (applies) {
            new GrayWarnings(ops).ofRequest(made).forEach(format::note);
        }
        return waiting.finish(
                DeliveryWait.ofRequest(ops, made),
                format,
                members.andThen(json -> json.object("request", to -> to.members(made))));
    }
}
