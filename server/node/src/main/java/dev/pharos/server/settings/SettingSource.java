package dev.pharos.server.settings;

import static java.util.Objects.requireNonNull;

import dev.pharos.core.model.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A source of settings, such as a file, the environment or the command line.
 *
 * @param name the description for messages, such as "on the command line"
 * @param entries the entries as written. If a name occurs several times, the last entry wins.
 * @param kind the kind of source, which determines how names are spelled and how unknown names are
 *     treated
 */
public record SettingSource(Phrase name, List<Entry> entries, Kind kind) {
    /** The kinds of sources. */
    public enum Kind {
        /**
         * The system properties of the JVM. An unknown name is an error only if it starts with
         * {@code pharos.}.
         */
        SYSTEM_PROPERTIES,
        /**
         * A settings file. An unknown name is an error if it starts with {@code pharos.}, and is
         * only reported otherwise.
         */
        FILE,
        /**
         * The command line. An unknown name is an error if it starts with {@code pharos.} or
         * resembles a setting.
         */
        COMMAND_LINE,
        /**
         * The environment variables, in upper case with underscores. Most unknown names belong to
         * other programs and are ignored.
         */
        ENVIRONMENT,
        /** The defaults that a start script of the distribution sets. */
        SCRIPT
    }

    /**
     * The name and the value of a setting.
     *
     * @param line the line number, starting at 1, or 0 if the source has no lines
     */
    public record Entry(String name, String value, int line) {}

    private static final String IN = "in ";

    /** Creates the source for a file. */
    static SettingSource of(Path file, List<Entry> entries) {
        return new SettingSource(
                Phrase.inContext("source of settings", "in {file}").with("file", file),
                entries,
                Kind.FILE);
    }

    public SettingSource {
        entries = List.copyOf(entries);
    }

    /** Creates a source without line numbers. */
    public SettingSource(Phrase name, Map<String, String> entries, Kind kind) {
        this(
                name,
                entries.keySet().stream()
                        .sorted()
                        .map(key -> new Entry(key, requireNonNull(entries.get(key)), 0))
                        .toList(),
                kind);
    }

    /** Returns the path if the source is a file. */
    public Optional<String> file() {
        return kind == Kind.FILE
                ? Optional.of(name.english().substring(IN.length()))
                : Optional.empty();
    }
}
