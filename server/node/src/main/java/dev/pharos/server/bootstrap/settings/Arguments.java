package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.SettingKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parsed command line of a node. This is the only parser of a node's flags. The start scripts
 * take out their own flags, and pass on all other words unchecked. {@code StartOptions} does the
 * same for the commands that predict a start.
 */
public sealed interface Arguments {
    /** The output of {@code --help}. */
    Phrase USAGE =
            new Phrase(
                    """
            usage: start [flags]       start a node in the foreground

              --port PORT      HTTP port (default: 8848); the gRPC port is PORT + 1000
              --data DIR       data folder, which only this node may use (default: data)
              --conf FILE      settings file (default: conf/application.properties, if it exists)
              --set KEY=VALUE  set any setting; the same as -DKEY=VALUE
              -m MODE          standalone or cluster; overrides the setting nacos.standalone
              -c HOST:PORT,... the node list of a cluster, instead of conf/cluster.conf
              -p embedded      keep configurations in the data folder, even if db.num is set
              --report FILE    if the node cannot start, also write the error to FILE
              --version        print the version
              --help           print this help

            Settings are read from the defaults, the file, the environment, the JVM's -D flags and
            the command line. A later source overrides an earlier source. --port is short for
            --set server.port=PORT. docs/reference/settings.md describes every setting.
            """);

    /**
     * The command to start a node.
     *
     * @param set the settings from the command line, by key
     * @param file the settings file to read instead of the default file
     * @param data the data folder
     * @param mode {@code standalone} or {@code cluster}, which overrides the setting
     * @param script the start script, as the user typed it. If it is present, the default mode is
     *     cluster, and the environment variables of Nacos' container image apply.
     * @param report the file that also receives the error message if the start fails
     * @param firstLogin the file that passes the first administrator's password to the start
     *     script, or empty to print the password
     */
    record Start(
            Map<String, String> set,
            Optional<String> file,
            String data,
            Optional<String> mode,
            Optional<String> script,
            Optional<String> report,
            Optional<String> firstLogin)
            implements Arguments {}

    /** The user has asked for the help text. */
    record Help() implements Arguments {}

    /** The user has asked for the version. */
    record Version() implements Arguments {}

    /**
     * An invalid command line, with a one-line error message.
     *
     * @param report the file that also receives the message
     */
    record Wrong(Phrase line, Optional<String> report) implements Arguments {}

    static Arguments parse(List<String> words) {
        if (words.contains("--help") || words.contains("-h")) {
            return new Help();
        }
        if (words.contains("--version")) {
            return new Version();
        }
        if (words.isEmpty() || !words.getFirst().equals("start")) {
            Phrase found =
                    words.isEmpty()
                            ? new Phrase("no command")
                            : new Phrase("unknown command: {command}")
                                    .with("command", words.getFirst());
            return new Wrong(
                    new Phrase("{problem} (expected: start; see --help)").with("problem", found),
                    Optional.empty());
        }
        return new Flags(words.subList(1, words.size())).read();
    }

    /** Parses the flags of {@code start} in order. */
    final class Flags {
        /**
         * The flags of Nacos' start scripts that are shortcuts for settings. Their values may be
         * empty.
         */
        private static final Map<String, String> SETTINGS =
                Map.of(
                        "-f",
                        "nacos.functionMode",
                        "-s",
                        "nacos.server.jar",
                        "-p",
                        "embeddedStorage",
                        "-d",
                        "nacos.deployment.type",
                        "-c",
                        SettingKeys.MEMBER_LIST.name());

        private static final List<String> OTHERS =
                List.of(
                        "--port",
                        "--data",
                        "--conf",
                        "--set",
                        "-m",
                        "--script",
                        "--report",
                        "--first-login");

        private final List<String> words;
        private final Map<String, String> set = new TreeMap<>();
        private final Map<String, String> others = new HashMap<>();
        private int next;

        private Flags(List<String> words) {
            this.words = words;
        }

        private Arguments read() {
            while (next < words.size()) {
                Optional<Phrase> wrong = flag(words.get(next++));
                if (wrong.isPresent()) {
                    return new Wrong(wrong.get(), value("--report"));
                }
            }
            return new Start(
                    Map.copyOf(set),
                    value("--conf"),
                    value("--data").orElse("data"),
                    value("-m"),
                    value("--script"),
                    value("--report"),
                    value("--first-login"));
        }

        private Optional<String> value(String flag) {
            return Optional.ofNullable(others.get(flag));
        }

        private Optional<Phrase> flag(String argument) {
            if (argument.startsWith("-D")) {
                return pair(argument.substring(2), "-D");
            }
            int equals = argument.startsWith("--") ? argument.indexOf('=') : -1;
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (!SETTINGS.containsKey(name) && !OTHERS.contains(name)) {
                return Optional.of(
                        new Phrase("unknown flag: {flag} (see --help)").with("flag", name));
            }
            // A following flag is never a value. The start scripts append their own flags, so a
            // user's "--conf" without a file would otherwise take "--first-login=..." as its file.
            boolean hasNoValue =
                    equals < 0 && (next == words.size() || words.get(next).startsWith("--"));
            String value =
                    equals >= 0
                            ? argument.substring(equals + 1)
                            : hasNoValue ? "" : words.get(next++);
            String key = name.equals("--port") ? SettingKeys.PORT.name() : SETTINGS.get(name);
            if (hasNoValue || (value.isEmpty() && OTHERS.contains(name))) {
                return Optional.of(
                        new Phrase("{flag}: a value is missing (see --help)").with("flag", name));
            }
            if (name.equals("--set")) {
                return pair(value, name);
            }
            if (key == null) {
                others.put(name, value);
            } else {
                set.put(key, value);
            }
            return Optional.empty();
        }

        private Optional<Phrase> pair(String text, String flag) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                return Optional.of(
                        new Phrase("{flag}: {text} (expected: KEY=VALUE)")
                                .with("flag", flag)
                                .with("text", text));
            }
            set.put(text.substring(0, equals), text.substring(equals + 1));
            return Optional.empty();
        }
    }
}
