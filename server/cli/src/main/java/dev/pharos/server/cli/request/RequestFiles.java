package dev.pharos.server.cli.request;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.ForceOption;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for creating or revising a change request. They name the configurations to remove, and
 * control how the content files are read.
 */
final class RequestFiles {
    /**
     * The help text for the file arguments. The arguments are not declared in this class, because
     * their position differs from command to command.
     */
    static final String HELP =
            "A file with the new content. Its name is used as the data ID. To choose another data"
                    + " ID, write [GROUP/]DATA_ID=FILE.";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description =
                    "The group for data IDs that are given without a group (default:"
                            + " DEFAULT_GROUP).")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--remove",
            paramLabel = "[GROUP/]DATA_ID",
            description = "Remove this configuration. You can repeat this option.")
    private List<String> removed = new ArrayList<>();

    @Mixin private ForceOption force = new ForceOption();

    @Mixin private ContentFile content = new ContentFile();

    /** The files that {@link #edits} has read. */
    private final Map<ConfigKey, Path> read = new HashMap<>();

    /** Returns the request parameters for {@code --force}. Call this after {@link #edits}. */
    Map<String, String> forced() throws IOException {
        return force.parameters(read.keySet(), read);
    }

    /**
     * Returns one edit for each file and each removal.
     *
     * @param known the configurations that are already in the request
     */
    List<Edit> edits(OpsClient ops, Namespace namespace, List<String> files, List<ConfigKey> known)
            throws IOException {
        List<Edit> edits = new ArrayList<>();
        for (String one : files) {
            int equals = one.indexOf('=');
            Path file = Path.of(one.substring(equals + 1));
            String name =
                    equals < 0 ? String.valueOf(file.getFileName()) : one.substring(0, equals);
            if (one.equals("-")) {
                throw new PhrasedException(
                        new Phrase(
                                "to read a content from standard input, give its data ID too"
                                        + " (expected: DATA_ID=-)"));
            }
            ConfigKey key = key(namespace, name, known);
            read.put(key, file);
            edits.add(Edit.put(key, content.read(file), Optional.empty()));
        }
        for (String name : removed) {
            ConfigKey key = key(namespace, name, known);
            // Fails if the configuration to remove does not exist. The node would silently skip the
            // removal, so a mistyped name would go unnoticed.
            if (new StoredConfigs(ops).find(key).isEmpty()) {
                throw new NotFoundException(
                        new Phrase("--remove: there is no configuration {name}").with("name", key));
            }
            edits.add(Edit.removal(key));
        }
        return edits;
    }

    /**
     * Converts {@code [GROUP/]DATA_ID} to a key. Without a group, a configuration in {@code known}
     * with the same data ID is preferred.
     */
    ConfigKey key(Namespace namespace, String name, List<ConfigKey> known) throws IOException {
        int slash = name.indexOf('/');
        if (slash >= 0) {
            return new ConfigKey(namespace, name.substring(0, slash), name.substring(slash + 1));
        }
        List<ConfigKey> same =
                known.stream().filter(key -> group.isEmpty() && key.dataId().equals(name)).toList();
        if (same.size() > 1) {
            throw new PhrasedException(
                    new Phrase(
                                    "{name} matches configurations of several groups in the request"
                                            + " (expected: GROUP/{name})")
                            .with("name", name));
        }
        return same.isEmpty()
                ? new ConfigKey(namespace, group.orElse("DEFAULT_GROUP"), name)
                : same.getFirst();
    }
}
