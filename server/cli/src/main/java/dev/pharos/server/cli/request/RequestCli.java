package dev.pharos.server.cli.request;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.change.GrayDoubts;
import dev.pharos.server.cli.change.GrayOptions;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.change.WaitOptions;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code request}: proposes, reviews and publishes changes of configurations. */
@Command(
        name = "request",
        description = "Propose, review, publish and roll back changes.",
        footer = {
            "  pharos request create app.yaml db.yaml --namespace prod --note 'New pool'",
            "  pharos request list",
            "  pharos request show 7",
            "  pharos request approve 7            as a second user",
            "  pharos request publish 7 --wait",
            "  pharos request rollback 7",
            "",
            "To log in, set the environment variables PHAROS_USER and PHAROS_PASSWORD."
        })
public final class RequestCli {
    private static final String ID = "The number of the request.";
    private static final String REVISION =
            "Continue only if the request is still at revision N, which means that nobody has"
                    + " revised it since. Run pharos request show to see the revision.";
    private static final int NOTE_COLUMNS = 60;

    @Command(
            description = "List the pending change requests, newest first.",
            footer = {"  pharos request list", "  pharos request list --all --namespace prod"})
    void list(
            @Mixin NodeCommand command,
            @Option(
                            names = "--namespace",
                            paramLabel = "ID",
                            description = "List only the requests of this namespace.")
                    Optional<String> namespace,
            @Option(
                            names = "--all",
                            description = "Also list published, rejected and withdrawn requests.")
                    boolean showsAll)
            throws IOException {
        OpsClient ops = command.ops();
        Map<String, String> search = new TreeMap<>(Map.of("pending", String.valueOf(!showsAll)));
        namespace.ifPresent(id -> search.put("namespaceId", Namespace.of(id).id()));
        List<RequestSummary> found =
                ops.pages("/request/list", search, Integer.MAX_VALUE, RequestSummary.class);
        if (found.isEmpty() && namespace.isPresent()) {
            new StoredConfigs(ops).failIfUnknown(Namespace.of(namespace.get()));
        }
        command.result(json -> json.message("requests", found));
        if (found.isEmpty()) {
            command.note(
                    showsAll
                            ? new Phrase("there are no requests")
                            : new Phrase(
                                    "there are no pending requests (--all also lists the closed"
                                            + " requests)"));
            return;
        }
        command.listing(found)
                .column("ID", RequestSummary::id)
                .column(new Phrase("NAMESPACE"), one -> one.namespaceId().id())
                .column(new Phrase("STATUS"), RequestCli::status)
                .column(
                        Phrase.inContext("author of a request", "BY"),
                        one -> BuiltInUsers.describe(one.author()))
                .column(new Phrase("CHANGED"), one -> Words.time(one.modifyTime()))
                .column(new Phrase("CONFIGS"), RequestSummary::changeCount)
                .column(
                        new Phrase("NOTE"),
                        one -> shortened(one.note().lines().findFirst().orElse("")))
                .print();
    }

    private static Phrase status(RequestSummary one) {
        return one.status()
                .words()
                .plus(one.gray().isPresent() ? new Phrase(", gray") : Phrase.EMPTY)
                .plus(one.outdated() ? new Phrase(", outdated") : Phrase.EMPTY);
    }

    private static String shortened(String note) {
        return note.replaceFirst("^(.{" + NOTE_COLUMNS + "}).+", "$1...");
    }

    @Command(
            description =
                    "Show a change request with its diffs, its discussion and the possible next"
                            + " steps.",
            footer = "  pharos request show 7")
    int show(@Mixin NodeCommand command, @Parameters(paramLabel = "ID", description = ID) long id)
            throws IOException {
        Optional<RequestDetail> found = command.ops().findRequest(id);
        if (found.isEmpty()) {
            return command.negative(
                    new Phrase("pharos: there is no request {id} (see {command})")
                            .with("id", id)
                            .with("command", command.suggest("request list --all")));
        }
        new RequestText(command, found.get().summary()).printDetail(found.get());
        new GrayDoubts(command).print(found.get().summary());
        command.result(json -> json.members(found.get()));
        return 0;
    }

    @Command(
            description =
                    "Create a change request that adds, changes or removes configurations in one"
                            + " namespace.",
            footer = {
                "  pharos request create app.yaml db.yaml --namespace prod --note 'New pool'",
                "  pharos request create shop/limits=new.json --remove shop/old --note Limits",
                "",
                "For a whole folder: pharos config sync DIR --request NOTE"
            })
    void create(
            @Mixin NodeCommand command,
            @Mixin RequestFiles options,
            @Option(
                            names = "--namespace",
                            defaultValue = "",
                            paramLabel = "ID",
                            description = "The namespace of the configurations (default: public).")
                    String namespaceId,
            @Option(
                            names = "--note",
                            required = true,
                            paramLabel = "TEXT",
                            description = "The reason for the change, which the reviewer will see.")
                    String note,
            @Parameters(paramLabel = "FILE", arity = "0..*", description = RequestFiles.HELP)
                    @Nullable List<String> files)
            throws IOException {
        OpsClient ops = command.ops();
        Namespace namespace = Namespace.of(namespaceId);
        List<Edit> edits =
                options.edits(ops, namespace, files == null ? List.of() : files, List.of());
        if (edits.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                            "the request would contain no changes (expected: a FILE, or --remove"
                                    + " DATA_ID)"));
        }
        new StoredConfigs(ops).requireKnown(namespace);
        new StoredConfigs(ops).warnUnlessCreated(namespace, command);
        RequestSummary made = ops.propose(namespace, note, edits, options.forced());
        int same = edits.size() - made.changeCount();
        if (same > 0) {
            command.note(
                    new Phrase(
                                    "left out of the request, since nothing would change: {count}"
                                            + " {count:file|files}")
                            .with("count", same));
        }
        new RequestText(command, listChanges(command, made)).printCreated();
        command.result(json -> json.members(made));
    }

    @Command(
            description =
                    "Add or replace changes in your request. The request then needs a new"
                            + " approval.",
            footer = {
                "  pharos request revise 7 app.yaml",
                "  pharos request revise 7 --drop db.yaml --note 'Only the pool'"
            })
    void revise(
            @Mixin NodeCommand command,
            @Mixin RequestFiles options,
            @Option(
                            names = "--note",
                            paramLabel = "TEXT",
                            description = "Replace the note of the request.")
                    Optional<String> note,
            @Option(
                            names = "--drop",
                            paramLabel = "[GROUP/]DATA_ID",
                            description = "Take this configuration out of the request.")
                    @Nullable List<String> dropped,
            @Parameters(index = "0", paramLabel = "ID", description = ID) long id,
            @Parameters(
                            index = "1..*",
                            paramLabel = "FILE",
                            arity = "0..*",
                            description = RequestFiles.HELP)
                    @Nullable List<String> files)
            throws IOException {
        OpsClient ops = command.ops();
        RequestDetail request = ops.request(id);
        Namespace namespace = request.summary().namespaceId();
        List<ConfigKey> known = request.keys();
        List<Edit> edits = options.edits(ops, namespace, files == null ? List.of() : files, known);
        for (String name : dropped == null ? List.<String>of() : dropped) {
            ConfigKey key = options.key(namespace, name, known);
            if (!known.contains(key)) {
                throw new NotFoundException(
                        new Phrase("--drop: request {id} does not change {name}")
                                .with("id", id)
                                .with("name", key));
            }
            edits.add(Edit.dropping(key));
        }
        if (edits.isEmpty() && note.isEmpty()) {
            throw new PhrasedException(
                    new Phrase("nothing to revise (expected: a FILE, --remove, --drop or --note)"));
        }
        RequestSummary revised =
                listChanges(command, ops.revise(id, note, edits, options.forced()));
        report(command, new Phrase("revised request {id}"), revised);
    }

    @Command(
            description = "Comment on a request.",
            footer = "  pharos request comment 7 'Why so many?' --on shop/app.yaml:12")
    void comment(
            @Mixin NodeCommand command,
            @Option(
                            names = "--on",
                            defaultValue = "",
                            paramLabel = "GROUP/DATA_ID[:LINE]",
                            description = "The configuration or line that the comment refers to.")
                    String place,
            @Parameters(index = "0", paramLabel = "ID", description = ID) long id,
            @Parameters(index = "1", paramLabel = "TEXT", description = "The comment.") String text)
            throws IOException {
        RequestSummary request =
                command.ops().step("POST", "comment", id, Map.of("text", text, "place", place));
        command.line(new Phrase("commented on request {id}").with("id", id));
        command.result(json -> json.members(request));
    }

    @Command(
            description = "Approve another user's request. Approving does not publish it.",
            footer = {
                "  pharos request approve 7",
                "  pharos request approve 7 'Checked on test' --revision 2"
            })
    void approve(
            @Mixin NodeCommand command,
            @Option(
                            names = "--revision",
                            paramLabel = "N",
                            description =
                                    "The revision that you have reviewed, as printed by pharos"
                                            + " request show. This option is required if the"
                                            + " request has been revised.")
                    Optional<Integer> revision,
            @Parameters(index = "0", paramLabel = "ID", description = ID) long id,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "An optional comment.")
                    String text)
            throws IOException {
        OpsClient ops = command.ops();
        if (revision.isEmpty() && ops.request(id).summary().revision() != 1) {
            throw new PhrasedException(
                    new Phrase(
                                    "not approved: request {id} has been revised; read it with"
                                            + " {command}, then approve it with --revision and the"
                                            + " revision number shown there")
                            .with("id", id)
                            .with("command", command.suggest("request show " + id)));
        }
        Map<String, String> form =
                Map.of("revision", String.valueOf(revision.orElse(1)), "text", text);
        RequestSummary request = ops.step("POST", "approve", id, form);
        report(command, new Phrase("approved request {id}"), request);
    }

    @Command(
            description = "Reject a request. Its author can then revise it.",
            footer = "  pharos request reject 7 'The pool is too large'")
    void reject(
            @Mixin NodeCommand command,
            @Parameters(index = "0", paramLabel = "ID", description = ID) long id,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "REASON",
                            description =
                                    "The reason for the rejection, so that the author knows what to"
                                            + " change.")
                    String reason)
            throws IOException {
        RequestSummary request = command.ops().step("POST", "reject", id, Map.of("text", reason));
        report(command, new Phrase("rejected request {id}"), request);
    }

    @Command(
            description = "Close your request without publishing it.",
            footer = "  pharos request withdraw 7")
    void withdraw(
            @Mixin NodeCommand command, @Parameters(paramLabel = "ID", description = ID) long id)
            throws IOException {
        RequestSummary request = command.ops().step("POST", "withdraw", id, Map.of());
        report(command, new Phrase("withdrew request {id}"), request);
    }

    @Command(
            description =
                    "Publish all changes of a request. Nothing is published if one of its"
                            + " configurations has changed since the request was saved.",
            footer = "  pharos request publish 7 --wait")
    int publish(
            @Mixin NodeCommand command,
            @Mixin WaitOptions waiting,
            @Option(names = "--revision", paramLabel = "N", description = REVISION)
                    Optional<Integer> revision,
            @Parameters(paramLabel = "ID", description = ID) long id)
            throws IOException {
        new GrayDoubts(command).print(id);
        RequestSummary request = command.ops().step("POST", "publish", id, seen(revision));
        new RequestText(command, request).printPublished();
        warnUnlessCreated(command, request);
        return waiting.finish(command, request, json -> json.members(request));
    }

    @Command(
            description = {
                "Undo all changes of a published request.",
                "In a protected namespace, this command only creates a new request that needs an"
                        + " approval. The exit code is then 1."
            },
            footer = "  pharos request rollback 7 --wait")
    int rollback(
            @Mixin NodeCommand command,
            @Mixin WaitOptions waiting,
            @Parameters(paramLabel = "ID", description = ID) long id)
            throws IOException {
        RequestSummary undoing = command.ops().step("POST", "rollback", id, Map.of());
        if (!undoing.isPublished()) {
            command.note(
                    new Phrase(
                                    "pharos: request {id} is NOT rolled back yet: {namespace} is"
                                            + " protected, so request {undoing} has to be approved"
                                            + " and published")
                            .with("id", id)
                            .with("namespace", undoing.namespaceId().id())
                            .with("undoing", undoing.id()));
            new RequestText(command, undoing).printCreated();
            command.result(json -> json.members(undoing));
            return ExitCodes.NEGATIVE;
        }
        Phrase done =
                new Phrase("rolled back request {id} with request {undoing}")
                        .with("id", id)
                        .with("undoing", undoing.id());
        new RequestText(command, undoing).print(done);
        warnUnlessCreated(command, undoing);
        new GrayWarnings(command).print(undoing);
        return waiting.finish(command, undoing, json -> json.members(undoing));
    }

    @Command(
            description =
                    "Start a gray release: only selected clients get the contents of a change"
                            + " request.",
            footer = {
                "  pharos request gray 7 --address 10.0.0.5,10.0.0.6 --wait",
                "  pharos request gray 7 --percent 25",
                "  pharos request publish 7            publish for all clients",
                "  pharos request gray 7 --stop"
            })
    int gray(
            @Mixin NodeCommand command,
            @Mixin GrayOptions gray,
            @Mixin WaitOptions waiting,
            @Option(names = "--revision", paramLabel = "N", description = REVISION)
                    Optional<Integer> revision,
            @Parameters(paramLabel = "ID", description = ID) long id)
            throws IOException {
        Map<String, String> form = gray.rule();
        if (form.isEmpty() && !gray.stops()) {
            throw new PhrasedException(
                    new Phrase(
                            "no clients are selected (expected: --percent N, --address IP or"
                                    + " --stop)"));
        }
        form.putAll(seen(revision));
        OpsClient ops = command.ops();
        RequestSummary request = ops.step(gray.stops() ? "DELETE" : "PUT", "gray", id, form);
        Phrase done =
                gray.stops()
                        ? new Phrase("stopped the gray release of request {id}").with("id", id)
                        : new Phrase("started a gray release for {clients} with request {id}")
                                .with("clients", gray.clients())
                                .with("id", id);
        if (!gray.stops()) {
            warnUnlessCreated(command, request);
            Phrase kept =
                    new Phrase(
                            "{name}: a gray release removes nothing, so all clients keep this"
                                    + " configuration until the request is published");
            ops.request(id).changes().stream()
                    .filter(change -> change.after().isEmpty())
                    .forEach(change -> command.note(kept.with("name", change.name())));
        }
        new RequestText(command, request).print(done);
        return waiting.finish(command, request, json -> json.members(request));
    }

    /**
     * Warns if the namespace does not exist. It may have been removed after the request was saved.
     */
    private static void warnUnlessCreated(NodeCommand command, RequestSummary request)
            throws IOException {
        new StoredConfigs(command.ops()).warnUnlessCreated(request.namespaceId(), command);
    }

    private static Map<String, String> seen(Optional<Integer> revision) {
        return revision.map(number -> Map.of("revision", String.valueOf(number))).orElse(Map.of());
    }

    /**
     * Prints one line for each change of a saved request, and returns the current state of the
     * request. The line says whether the configuration is new, so that the user can notice a
     * mistyped name.
     */
    private static RequestSummary listChanges(NodeCommand command, RequestSummary saved)
            throws IOException {
        if (command.json()) {
            return saved;
        }
        RequestDetail detail = command.ops().request(saved.id());
        detail.changes().forEach(change -> command.line(RequestText.title(change)));
        return detail.summary();
    }

    private static void report(NodeCommand command, Phrase done, RequestSummary request) {
        new RequestText(command, request).print(done.with("id", request.id()));
        command.result(json -> json.members(request));
    }
}
