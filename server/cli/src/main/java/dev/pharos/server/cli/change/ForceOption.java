package dev.pharos.server.cli.change;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.TreeSet;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The option {@code --force}, which accepts contents with syntax errors. It applies either to all
 * configurations of a command or only to the named configurations.
 */
public final class ForceOption {
    /** The value of {@code --force} when the user names no configuration. */
    private static final String ALL = "true";

    private static final String NONE = "false";

    @Option(
            names = "--force",
            arity = "0..1",
            paramLabel = "FILE",
            preprocessor = OnlyAttachedValue.class,
            description =
                    "Accept contents that have syntax errors. To accept errors in only one"
                            + " configuration, write --force=FILE or --force=[GROUP/]DATA_ID. You"
                            + " can repeat this option.")
    private List<String> names = new ArrayList<>();

    /**
     * Makes {@code --force} take a value only in the form {@code --force=NAME}. In {@code --force
     * NAME}, the name remains a parameter of the command.
     */
    static final class OnlyAttachedValue implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // Picocli's interface requires a Stack.
        public boolean preprocess(
                Stack<String> words,
                CommandSpec command,
                ArgSpec option,
                Map<String, Object> info) {
            if (" ".equals(info.get("separator"))) {
                words.push(ALL);
            }
            return false;
        }
    }

    /** Returns whether the user has allowed syntax errors in this configuration. */
    public boolean accepts(ConfigKey key, Optional<Path> file) {
        return names.stream().anyMatch(name -> name.equals(ALL) || matches(name, key, file));
    }

    /**
     * Returns the request parameters that tell the node which contents to accept despite syntax
     * errors.
     *
     * @param keys all configurations of the command
     * @param files the file of each configuration that comes from a file
     * @throws IOException if a name given with {@code --force} matches no configuration
     */
    public Map<String, String> parameters(Collection<ConfigKey> keys, Map<ConfigKey, Path> files)
            throws IOException {
        Set<String> forced = new TreeSet<>();
        for (String name : names) {
            List<ConfigKey> found =
                    keys.stream()
                            .filter(key -> matches(name, key, Optional.ofNullable(files.get(key))))
                            .toList();
            if (found.isEmpty() && !name.equals(ALL) && !name.equals(NONE)) {
                throw new PhrasedException(
                        new Phrase(
                                        "--force={name} matches no configuration of this command"
                                                + " (expected: a file, DATA_ID or GROUP/DATA_ID)")
                                .with("name", name));
            }
            found.forEach(key -> forced.add(Words.name(key)));
        }
        if (names.contains(ALL)) {
            return Map.of("force", "true");
        }
        return forced.isEmpty() ? Map.of() : Map.of("forceOnly", String.join(",", forced));
    }

    private static boolean matches(String name, ConfigKey key, Optional<Path> file) {
        return name.equals(key.dataId())
                || name.equals(Words.name(key))
                || file.filter(path -> isSame(path, name)).isPresent();
    }

    private static boolean isSame(Path file, String name) {
        try {
            return file.toAbsolutePath()
                    .normalize()
                    .equals(Path.of(name).toAbsolutePath().normalize());
        } catch (InvalidPathException _) {
            return false;
        }
    }
}
