package dev.pharos.server.cli.change;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.cli.output.Words;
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
 * The option {@code --force}, which accepts contents that do not parse: all of them, or the named
 * ones.
 */
public final class ForceOption {
    /**
     * Value of the option without a name. Scripts for release 0.3.0 may also write {@code
     * --force=true}.
     */
    private static final String ALL = "true";

    private static final String NONE = "false";

    @Option(
            names = "--force",
            arity = "0..1",
            paramLabel = "FILE",
            preprocessor = OnlyAttachedValue.class,
            description =
                    "Accept contents that do not parse. --force=FILE accepts only this file or"
                            + " [GROUP/]DATA_ID, and may be repeated.")
    private List<String> names = new ArrayList<>();

    /**
     * Keeps {@code --force} from taking the next word as its value, because that word may be a
     * parameter of the command.
     */
    static final class OnlyAttachedValue implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // the type is the library's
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

    /** Returns whether the content of a configuration is accepted although it does not parse. */
    public boolean accepts(ConfigKey key, Optional<Path> file) {
        return names.stream().anyMatch(name -> name.equals(ALL) || matches(name, key, file));
    }

    /**
     * Returns the parameters that tell the node which contents to accept.
     *
     * @param keys the configurations that the command has
     * @param files the files of those configurations that have one
     * @throws IOException if a name matches none of them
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
                throw new IOException(
                        "--force="
                                + name
                                + " matches no configuration of this command (expected: a file,"
                                + " DATA_ID or GROUP/DATA_ID)");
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
