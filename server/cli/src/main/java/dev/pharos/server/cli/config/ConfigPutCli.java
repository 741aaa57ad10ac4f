package dev.pharos.server.cli.config;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.DeliveryWait;
import dev.pharos.server.cli.change.ForceOption;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.change.WaitOptions;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code config put}: publishes the content of a file as a configuration. */
@Command(
        name = "put",
        description = "Publish a configuration.",
        footer = {
            "  pharos config put app.yaml app.yaml --group shop",
            "  pharos config put limits limits.txt --type json",
            "  pharos config put limits old.txt --encoding GBK            convert to UTF-8",
            "  echo 'x: 1' | pharos config put app.yaml -",
            "  pharos config put app.yaml app.yaml --expect-md5 \"$md5\"    only if unchanged",
            "  pharos config put app.yaml app.yaml --new                  only if it is new",
            "  pharos config put app.yaml app.yaml --check --wait",
            "  pharos config put app.yaml app.yaml --request 'More threads'"
        })
final class ConfigPutCli implements Callable<Integer> {
    /**
     * The metadata fields that this command does not change. The command lists these fields in the
     * request parameter {@code keep}.
     */
    private static final List<String> KEPT = List.of("desc", "use", "effect", "schema");

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private ContentFile content = new ContentFile();
    @Mixin private WaitOptions waiting = new WaitOptions();

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The file with the content. Use - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            completionCandidates = Types.class,
            description = {
                "The type of the content: ${COMPLETION-CANDIDATES}.",
                "By default, an existing configuration keeps its type, and a new configuration gets"
                        + " the type that matches the extension of its data ID."
            })
    private Optional<String> type = Optional.empty();

    @Option(
            names = "--expect-md5",
            paramLabel = "MD5",
            description = "Publish only if the current content has this md5.")
    private Optional<String> md5 = Optional.empty();

    @Option(names = "--new", description = "Publish only if the configuration does not exist.")
    private boolean fresh;

    @Option(
            names = "--check",
            description =
                    "Refuse YAML, JSON, XML or properties that have syntax errors. Without this"
                            + " option, the command only prints a warning.")
    private boolean isChecked;

    @Option(
            names = "--request",
            paramLabel = "NOTE",
            description =
                    "Create a change request with this note, instead of publishing. Add --force to"
                            + " accept syntax errors in the request.")
    private Optional<String> request = Optional.empty();

    @Mixin private ForceOption force = new ForceOption();

    @Override
    public Integer call() throws IOException {
        if (type.isPresent() && !ConfigContent.TYPES.contains(type.get())) {

            throw new PhrasedException(
                    new Phrase("--type: {value} (expected: one of {types})")
                            .with("value", type.get())
                            .with("types", Phrase.list(ConfigContent.TYPES)));
        }
        Map<String, String> condition = expected();
        waiting.requirePublication(request.isEmpty(), new Phrase("--request publishes nothing"));
        String text = content.read(file);
        OpsClient ops = command.ops();
        NodeClient node = ops.node();
        StoredConfigs stored = new StoredConfigs(ops);
        Optional<JsonObject> before = stored.detailToReplace(options);
        Map<String, String> form = new TreeMap<>(options.toParameters(Map.of("content", text)));
        type.or(() -> before.flatMap(one -> one.text("type")).filter(name -> !name.isEmpty()))
                .or(() -> ConfigTypes.ofName(options.dataId()))
                .ifPresent(name -> form.put("type", name));
        check(ConfigContent.of(text, form.getOrDefault("type", ""), ""));
        stored.warnUnlessCreated(options.key().namespace(), command);
        if (request.isPresent()) {
            return propose(ops, text, request.get());
        }
        waiting.requireSupport(ops, options.key());
        form.put("keep", String.join(",", KEPT) + (type.isEmpty() ? ",type" : ""));
        NodeClient.Response response = node.send(StoredConfigs.CONFIGS, condition, form);
        if (response.status() == HTTP_CONFLICT && (fresh || md5.isPresent())) {
            throw new PhrasedException(conflict(stored));
        }
        node.requireSuccess(response);
        command.line(new Phrase("published {name}").with("name", options));
        new GrayWarnings(command).print(options.key());
        Optional<JsonObject> after = command.json() ? stored.detail(options) : Optional.empty();
        String published = ConfigContent.of(text, "", "").md5();
        return waiting.finish(
                DeliveryWait.ofConfig(ops, options.key(), published),
                command,
                json -> after.ifPresent(json::members));
    }

    private void check(ConfigContent proposed) throws IOException {
        Optional<SyntaxProblem> problem = ConfigTypes.check(options.key(), proposed);
        if (problem.isEmpty()) {
            return;
        }
        Phrase what = ContentFile.syntaxError(ContentFile.name(file), problem.get());
        if (isChecked) {
            throw new PhrasedException(
                    new Phrase("not published: {problem}").with("problem", what));
        }
        if (request.isPresent() && !force.accepts(options.key(), Optional.of(file))) {
            throw new PhrasedException(
                    new Phrase(
                                    "no change request was created: {problem} (add --force to"
                                            + " create the request anyway)")
                            .with("problem", what));
        }
        command.note(
                new Phrase(
                                "pharos: warning: {problem} (add --check to refuse a content with"
                                        + " syntax errors)")
                        .with("problem", what));
    }

    private int propose(OpsClient ops, String text, String note) throws IOException {
        ConfigKey key = options.key();
        Edit edit = Edit.put(key, text, type);
        Optional<String> base = fresh ? Optional.of(ConfigContent.NO_MD5) : md5;
        List<Edit> edits = List.of(base.map(edit::basedOn).orElse(edit));
        Map<String, String> forced = force.parameters(List.of(key), Map.of(key, file));
        RequestSummary made = ops.propose(key.namespace(), note, edits, forced);
        new RequestText(command, made).printCreated();
        command.result(json -> json.message("request", made));
        return 0;
    }

    /**
     * Returns the HTTP headers for {@code --new} or {@code --expect-md5}. With these headers, the
     * node checks the condition and publishes in one atomic step.
     */
    private Map<String, String> expected() throws IOException {
        if (fresh && md5.isPresent()) {
            throw new PhrasedException(
                    new Phrase("--new and --expect-md5 cannot be used together"));
        }
        return fresh
                ? Map.of("If-None-Match", "*")
                : md5.map(tag -> Map.of("If-Match", '"' + tag + '"', "casMd5", tag))
                        .orElse(Map.of());
    }

    private Phrase conflict(StoredConfigs stored) throws IOException {
        Optional<String> found = stored.detail(options).flatMap(one -> one.text("md5"));
        if (fresh) {
            return new Phrase(
                            "not published: {name} exists already (leave out --new to replace it)")
                    .with("name", options);
        }
        String expected = md5.orElse("");
        if (found.isEmpty()) {
            return new Phrase(
                            "not published: there is no configuration {name}, so no content has the"
                                    + " md5 {md5} (leave out --expect-md5 to create the"
                                    + " configuration)")
                    .with("name", options)
                    .with("md5", expected);
        }
        return new Phrase(
                        "not published: the md5 of {name} is {found} (expected: {expected}); the"
                                + " configuration has changed, so review it before you publish"
                                + " again")
                .with("name", options)
                .with("found", found.get())
                .with("expected", expected);
    }

    /** The values that tab completion offers for {@code --type}. */
    static final class Types extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        Types() {
            super(ConfigContent.TYPES);
        }
    }
}
