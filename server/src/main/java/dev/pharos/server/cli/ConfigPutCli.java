package dev.pharos.server.cli;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.service.config.ConfigTypes;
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
            "",
            "Examples:",
            "  pharos config put app.yaml app.yaml --group shop",
            "  pharos config put limits limits.txt --type json",
            "  pharos config put limits old.txt --encoding GBK            published in UTF-8",
            "  echo 'x: 1' | pharos config put app.yaml -",
            "  pharos config put app.yaml app.yaml --expect-md5 \"$md5\"    only if unchanged",
            "  pharos config put app.yaml app.yaml --new                  only if it is new"
        })
final class ConfigPutCli implements Callable<Integer> {
    /** Fields that a publish clears unless it repeats them. */
    private static final List<String> KEPT = List.of("desc", "use", "effect", "schema");

    @Mixin private TargetNode target = new TargetNode();
    @Mixin private OutputFormat format = new OutputFormat();
    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private ContentFile content = new ContentFile();

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The file with the content; - is stdin.")
    private Path file = Path.of("");

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            completionCandidates = Types.class,
            description = {
                "One of ${COMPLETION-CANDIDATES}.",
                "By default the type stays; that of a new configuration follows its extension."
            })
    private Optional<String> type = Optional.empty();

    @Option(
            names = "--expect-md5",
            paramLabel = "MD5",
            description = "Publish only if the current content has this md5.")
    private Optional<String> md5 = Optional.empty();

    @Option(names = "--new", description = "Publish only if the configuration does not exist.")
    private boolean fresh;

    @Override
    public Integer call() throws IOException {
        if (type.isPresent() && !ConfigContent.TYPES.contains(type.get())) {
            String types = String.join(", ", ConfigContent.TYPES);
            throw new IOException("--type: " + type.get() + " (expected: one of " + types + ")");
        }
        String text = content.read(file);
        NodeClient node = target.node();
        Optional<JsonObject> before = ConfigCli.find(node, options);
        Map<String, String> form = new TreeMap<>(options.toParameters(Map.of("content", text)));
        type.or(() -> before.flatMap(one -> one.text("type")).filter(name -> !name.isEmpty()))
                .or(() -> ConfigTypes.ofName(options.dataId()))
                .ifPresent(name -> form.put("type", name));
        for (String field : KEPT) {
            before.flatMap(one -> one.text(field)).ifPresent(value -> form.put(field, value));
        }
        NodeClient.Response response = node.send(ConfigCli.CONFIGS, expected(), form);
        if (response.status() == HTTP_CONFLICT && (fresh || md5.isPresent())) {
            throw new IOException(conflict(node));
        }
        if (!response.isSuccess()) {
            throw node.refused(response);
        }
        if (format.json()) {
            format.out().println(ConfigCli.find(node, options).map(JsonObject::json).orElse("{}"));
        } else {
            format.out().println("published " + options);
        }
        return 0;
    }

    /** Returns the condition as headers, so that the node checks it atomically with the publish. */
    private Map<String, String> expected() throws IOException {
        if (fresh && md5.isPresent()) {
            throw new IOException(
                    "--new and --expect-md5 exclude each other (expected: one of them)");
        }
        return fresh
                ? Map.of("If-None-Match", "*")
                : md5.map(tag -> Map.of("If-Match", '"' + tag + '"', "casMd5", tag))
                        .orElse(Map.of());
    }

    private String conflict(NodeClient node) throws IOException {
        Optional<String> found = ConfigCli.find(node, options).flatMap(one -> one.text("md5"));
        if (fresh) {
            return "not published: " + options + " exists already (without --new it is replaced)";
        }
        String expected = md5.orElse("");
        if (found.isEmpty()) {
            return absent(expected);
        }
        return "not published: the md5 of "
                + options
                + " is "
                + found.get()
                + " (expected: "
                + expected
                + "); it has changed meanwhile: review it, then put again";
    }

    private String absent(String expected) {
        return "not published: there is no configuration "
                + options
                + ", so no content has the md5 "
                + expected
                + " (without --expect-md5 it is created)";
    }

    /** Completion candidates of {@code --type}. */
    static final class Types extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        Types() {
            super(ConfigContent.TYPES);
        }
    }
}
