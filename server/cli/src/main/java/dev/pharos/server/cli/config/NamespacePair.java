package dev.pharos.server.cli.config;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.change.LineDiff;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.service.config.search.ConfigPair;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options that select a source and a target namespace. This class also compares the two
 * namespaces.
 */
final class NamespacePair {
    @Option(
            names = "--from",
            required = true,
            paramLabel = "ID",
            description = "The source namespace, such as test.")
    private String from = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "ID",
            description = "The target namespace, such as prod.")
    private String to = "";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Include only the configurations of this group.")
    private Optional<String> group = Optional.empty();

    Namespace from() {
        return Namespace.of(from);
    }

    Namespace to() {
        return Namespace.of(to);
    }

    List<ConfigPair> compare(OpsClient ops) throws IOException {
        if (from.isBlank() || to.isBlank()) {
            throw new PhrasedException(
                    new Phrase("--from or --to is empty (expected: an ID, such as public)"));
        }
        Map<String, String> search =
                Map.of(
                        "namespaceId",
                        from().id(),
                        "targetNamespaceId",
                        to().id(),
                        "groupName",
                        group.orElse(""));
        // Filters by group again, because the node returns every group whose name contains the
        // given text.
        List<ConfigPair> pairs =
                ops.pages("/config/compare", search, Integer.MAX_VALUE, ConfigPair.class).stream()
                        .filter(
                                one ->
                                        group.isEmpty()
                                                || group.get().equals(one.name().groupName()))
                        .toList();
        if (pairs.isEmpty() && group.isPresent()) {
            throw new PhrasedException(
                    new Phrase("neither namespace has the group {group}")
                            .with("group", group.get()));
        }
        return pairs;
    }

    /** Returns how a configuration differs, in a few words. */
    Phrase state(ConfigPair pair) {
        Phrase onlyIn = new Phrase("only in {namespace}");
        List<Phrase> parts = pair.differences().stream().map(NamespacePair::part).toList();
        return switch (pair.state()) {
            case MISSING -> onlyIn.with("namespace", from().id());
            case EXTRA -> onlyIn.with("namespace", to().id());
            case DIFFERENT, SAME ->
                    new Phrase("differs in {parts}").with("parts", Phrase.list(parts));
        };
    }

    private static Phrase part(ConfigPair.Part part) {
        return switch (part) {
            case CONTENT -> new Phrase("content");
            case TYPE -> new Phrase("type");
            case DESC -> new Phrase("desc");
            case APP_NAME -> new Phrase("appName");
            case CONFIG_TAGS -> new Phrase("configTags");
        };
    }

    /**
     * Returns a diff that shows how the target configuration would change if the source
     * configuration were copied over it.
     */
    List<Phrase> diff(OpsClient ops, ConfigPair pair) throws IOException {
        List<Phrase> lines = new ArrayList<>();
        Optional<List<String>> target =
                pair.target().map(one -> RequestText.values(one.attributes()));
        pair.source()
                .map(one -> RequestText.values(one.attributes()))
                .ifPresent(source -> lines.addAll(RequestText.metadata(target, source)));
        if (!pair.metadataOnly()) {
            StoredConfigs stored = new StoredConfigs(ops);
            String before = pair.target().isPresent() ? stored.text(pair.name().in(to())) : "";
            String after = pair.source().isPresent() ? stored.text(pair.name().in(from())) : "";
            lines.addAll(LineDiff.between(before, after));
        }
        return lines;
    }
}
