package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.cli.change.ApplyOptions;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.search.ConfigPair;
import dev.pharos.server.service.config.search.ConfigPair.ComparedConfig;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code config promote}: copies configurations to another namespace, as one change. */
@Command(
        name = "promote",
        description = {
            "Copy configurations to another namespace, including their type, description, app and"
                    + " tags. Nothing is removed.",
            "Without --apply or --request, the command only shows what would change, and exits with"
                    + " 1 if anything would change."
        },
        footer = {
            "  pharos config promote --from test --to prod app.yaml shop/db.yaml",
            "  pharos config promote --from test --to prod app.yaml --apply --wait",
            "  pharos config promote --from test --to prod --all --request 'Release 2.4'"
        })
final class ConfigPromoteCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private NamespacePair namespaces = new NamespacePair();
    @Mixin private ApplyOptions apply = new ApplyOptions();

    @Parameters(
            paramLabel = "[GROUP/]DATA_ID",
            arity = "0..*",
            description = "The configurations to copy.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--all",
            description =
                    "Copy all configurations that are missing or different in the target"
                            + " namespace.")
    private boolean takesAll;

    @Override
    public Integer call() throws IOException {
        apply.check();
        if (takesAll != names.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                            "choose the configurations to copy: give either data IDs or --all"
                                    + " (config compare lists the configurations that differ)"));
        }
        OpsClient ops = command.ops();
        List<ConfigPair> sources =
                namespaces.compare(ops).stream().filter(one -> one.source().isPresent()).toList();
        List<ConfigPair> pairs =
                chosen(sources).stream()
                        .filter(one -> one.state() != ConfigPair.State.SAME)
                        .toList();
        List<Edit> edits = new ArrayList<>();
        Set<ConfigKey> keys = new HashSet<>();
        Progress progress = command.progress().of(new Phrase("comparing"));
        for (ConfigPair pair : pairs) {
            if (!command.json()) {
                Phrase title = RequestText.title(pair.name(), pair.target().isPresent(), true);
                command.line(Phrase.of("=== ").plus(title));
                namespaces.diff(ops, pair).forEach(command::line);
            }
            ConfigKey key = pair.name().in(namespaces.to());
            String base = pair.target().map(ComparedConfig::md5).orElse(ConfigContent.NO_MD5);
            keys.add(key);
            edits.add(
                    Edit.copy(key, namespaces.from(), pair.source().orElseThrow().md5())
                            .basedOn(base)
                            .expecting(pair.targetDigest(), pair.sourceDigest()));
            progress.show(edits.size(), pairs.size());
        }
        String from = namespaces.from().id();
        String to = namespaces.to().id();
        Phrase nothing =
                new Phrase("nothing to copy from {from} to {to}").with("from", from).with("to", to);
        Phrase some =
                new Phrase(
                                "{count} {count:configuration|configurations} to copy from {from}"
                                        + " to {to}")
                        .with("count", pairs.size())
                        .with("from", from)
                        .with("to", to);
        command.line(pairs.isEmpty() ? nothing : some);
        if (apply.onlyShows()) {

            new GrayWarnings(command).print(namespaces.to(), keys::contains);
        }
        List<ConfigKey> known =
                sources.stream().map(one -> one.name().in(namespaces.to())).toList();
        return apply.make(
                command,
                namespaces.to(),
                edits,
                apply.force().parameters(known, Map.of()),
                "Promote from " + from + " to " + to,
                json -> json.flag("same", pairs.isEmpty()).message("configs", pairs));
    }

    private List<ConfigPair> chosen(List<ConfigPair> sources) throws IOException {
        if (takesAll) {
            return sources;
        }
        Map<String, ConfigPair> chosen = new TreeMap<>();
        for (String name : names) {
            List<ConfigPair> found = sources.stream().filter(one -> isNamed(one, name)).toList();
            if (found.isEmpty()) {
                throw new NotFoundException(
                        new Phrase("there is no configuration {name} in {namespace}")
                                .with("name", name)
                                .with("namespace", namespaces.from().id()));
            }
            if (found.size() > 1) {
                List<ConfigName> candidates = found.stream().map(ConfigPair::name).toList();
                throw new PhrasedException(
                        new Phrase("{name} is in several groups (expected: one of {names})")
                                .with("name", name)
                                .with("names", Phrase.list(candidates)));
            }
            chosen.put(found.getFirst().name().toString(), found.getFirst());
        }
        return List.copyOf(chosen.values());
    }

    private static boolean isNamed(ConfigPair config, String name) {
        return name.equals(config.name().toString()) || name.equals(config.name().dataId());
    }
}
