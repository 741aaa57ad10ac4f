package dev.pharos.server.cli.request;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.ForceOption;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.Edit;
import dev.pharos.server.cli.client.OpsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that name the removals of a request, and how its files are read. */
final class RequestFiles {
    /** Help for the files, whose position differs between the commands. */
    static final String HELP = "A file whose name is the data ID, or [GROUP/]DATA_ID=FILE.";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Group of names without one (DEFAULT_GROUP).")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--remove",
            paramLabel = "[GROUP/]DATA_ID",
            description = "Remove this configuration; may be repeated.")
    private List<String> removed = new ArrayList<>();

    @Mixin private ForceOption force = new ForceOption();

    @Mixin private ContentFile content = new ContentFile();

    /** The files that {@link #edits} has read. */
    private final Map<ConfigKey, Path> read = new HashMap<>();

    /** Returns the parameters for {@code --force}. Order: after {@link #edits}. */
    Map<String, String> forced() throws IOException {
        return force.parameters(read.keySet(), read);
    }

    /**
     * Returns the edits for files and removals.
     *
     * @param known the configurations that the request has already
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
                throw new IOException("standard input has no name (expected: DATA_ID=-)");
            }
            ConfigKey key = key(namespace, name, known);
            read.put(key, file);
            edits.add(Edit.put(key, content.read(file)));
        }
        for (String name : removed) {
            ConfigKey key = key(namespace, name, known);
            // The node would leave it out, and the request would lack a removal that was meant.
            if (new StoredConfigs(ops).find(key).isEmpty()) {
                throw new IOException("--remove: there is no configuration " + key);
            }
            edits.add(Edit.remove(key));
        }
        return edits;
    }

    /** Without a group, a name means the configuration that the request has with this data ID. */
    ConfigKey key(Namespace namespace, String name, List<ConfigKey> known) throws IOException {
        int slash = name.indexOf('/');
        if (slash >= 0) {
            return new ConfigKey(namespace, name.substring(0, slash), name.substring(slash + 1));
        }
        List<ConfigKey> same =
                known.stream().filter(key -> group.isEmpty() && key.dataId().equals(name)).toList();
        if (same.size() > 1) {
            throw new IOException(
                    name + " is in several groups of the request (expected: GROUP/" + name + ")");
        }
        return same.isEmpty()
                ? new ConfigKey(namespace, group.orElse("DEFAULT_GROUP"), name)
                : same.getFirst();
    }
}
