package dev.pharos.server.bootstrap.settings;

import dev.pharos.server.settings.SettingKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parsed command line of a node. */
public sealed interface Arguments {
    /** Text of {@code --help}. */
    String USAGE =
            """
            usage: start [flags]       start a node in the foreground

              --port PORT      HTTP port (8848), key server.port; the gRPC port is 1000 above
              --data DIR       data folder, used by this node only (data)
              --conf FILE      settings file (conf/application.properties, if it exists)
              --set KEY=VALUE  set any setting; the same as -DKEY=VALUE
              -m MODE          standalone or cluster, key nacos.standalone
              -c HOST:PORT,... the nodes of a cluster, instead of conf/cluster.conf
              -p embedded      keep configurations in the data folder, although db.num is set
              --report FILE    also write the reason to FILE when the node cannot start
              --version        print the version
              --help           print this help

            Later sources override earlier ones: defaults, file, environment, -D of the JVM,
            command line. docs/settings.md describes every key.
            """;

    /**
     * Starts a node.
     *
     * @param set settings by key
     * @param file settings file that replaces the default one
     * @param data data folder
     * @param mode {@code standalone} or {@code cluster}; overrides the setting
     * @param script start script of the distribution as the user typed it. When present, the
     *     default mode is cluster, and the environment variables of Nacos' container image apply
     * @param report file to which the reason is also written when the start fails
     * @param firstLogin file for the password of the first administrator, which the start script
     *     shows and removes; absent: it is printed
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

    record Help() implements Arguments {}

    record Version() implements Arguments {}

    /** Invalid command line, with the problem in one line. */
    record Wrong(String line) implements Arguments {}

    static Arguments parse(List<String> words) {
        if (words.contains("--help") || words.contains("-h")) {
            return new Help();
        }
        if (words.contains("--version")) {
            return new Version();
        }
        if (words.isEmpty() || !words.getFirst().equals("start")) {
            String found = words.isEmpty() ? "no command" : "unknown command: " + words.getFirst();
            return new Wrong(found + " (expected: start; see --help)");
        }
        return new Flags(words.subList(1, words.size())).read();
    }

    /** Parses the flags of {@code start} in order. */
    final class Flags {
        /**
         * Flags of Nacos' start scripts that are short for a setting. Their values may be empty.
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
        private Optional<String> file = Optional.empty();
        private Optional<String> mode = Optional.empty();
        private Optional<String> script = Optional.empty();
        private Optional<String> report = Optional.empty();
        private Optional<String> firstLogin = Optional.empty();
        private String data = "data";
        private int next;

        private Flags(List<String> words) {
            this.words = words;
        }

        private Arguments read() {
            while (next < words.size()) {
                Optional<String> wrong = flag(words.get(next++));
                if (wrong.isPresent()) {
                    return new Wrong(wrong.get());
                }
            }
            return new Start(Map.copyOf(set), file, data, mode, script, report, firstLogin);
        }

        private Optional<String> flag(String argument) {
            if (argument.startsWith("-D")) {
                return pair(argument.substring(2), "-D");
            }
            int equals = argument.startsWith("--") ? argument.indexOf('=') : -1;
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (!SETTINGS.containsKey(name) && !OTHERS.contains(name)) {
                return Optional.of("unknown flag: " + name + " (see --help)");
            }
            if (equals < 0 && next == words.size()) {
                return Optional.of(name + ": a value is missing (see --help)");
            }
            String value = equals < 0 ? words.get(next++) : argument.substring(equals + 1);
            String key = SETTINGS.get(name);
            if (key != null) {
                set.put(key, value);
                return Optional.empty();
            }
            if (value.isEmpty()) {
                return Optional.of(name + ": a value is missing (see --help)");
            }
            switch (name) {
                case "--port" -> set.put(SettingKeys.PORT.name(), value);
                case "--data" -> data = value;
                case "--report" -> report = Optional.of(value);
                case "--first-login" -> firstLogin = Optional.of(value);
                case "-m" -> mode = Optional.of(value);
                case "--script" -> script = Optional.of(value);
                case "--conf" -> file = Optional.of(value);
                default -> {
                    return pair(value, name);
                }
            }
            return Optional.empty();
        }

        private Optional<String> pair(String text, String flag) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                return Optional.of(flag + ": " + text + " (expected: KEY=VALUE)");
            }
            set.put(text.substring(0, equals), text.substring(equals + 1));
            return Optional.empty();
        }
    }
}
