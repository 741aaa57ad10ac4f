package dev.pharos.server.cli.options;

import dev.pharos.server.bootstrap.StartCheck;
import dev.pharos.server.bootstrap.StartFindings;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/**
 * The options with which a node is started. Commands use these options to read the node's settings
 * without starting the node. The options are declared here for the help and the completion. The
 * node's own parser, {@code Arguments}, interprets their values.
 */
public final class StartOptions {
    @Option(
            names = "--conf",
            paramLabel = "FILE",
            description = "The settings file (default: conf/application.properties).")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The HTTP port that you start the node with.")
    private Optional<String> port = Optional.empty();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data folder that you start the node with.")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = {"--set", "-D"},
            paramLabel = "KEY=VALUE",
            description = "A setting that you start the node with. You can repeat this option.")
    private List<String> set = new ArrayList<>();

    @Option(
            names = "-m",
            paramLabel = "MODE",
            description = "The mode that you pass to startup.sh: standalone or cluster.")
    private Optional<String> mode = Optional.empty();

    @Option(
            names = "--home",
            converter = AbsolutePath.class,
            paramLabel = "DIR",
            description = "The node's home folder, which contains conf, data and logs.")
    private Path home = Path.of(System.getProperty(LoadedSettings.HOME, ""));

    /**
     * A hidden option with the name of the start script that ran this command, such as startup.sh.
     * See {@code Arguments.Start}.
     */
    @Option(names = "--script", hidden = true)
    private Optional<String> script = Optional.empty();

    /** Makes a path absolute, because the relative paths in settings are resolved against it. */
    static final class AbsolutePath implements ITypeConverter<Path> {
        @Override
        public Path convert(String typed) {
            return Path.of(typed).toAbsolutePath();
        }
    }

    public Path data() {
        return data.orElseGet(DataFolderOption::defaultPath);
    }

    /** Reads and checks the settings in the same way as a starting node. */
    public StartCheck.Checked check() throws IOException, SettingException {
        return StartCheck.run(flags(), home);
    }

    /** Returns the data folder that a node would use if it were started with these options. */
    public Path dataOfStart() {
        boolean isUsualHome = home.equals(Path.of(System.getProperty(LoadedSettings.HOME, "")));
        return (isUsualHome ? data() : data.orElse(home.resolve("data"))).toAbsolutePath();
    }

    /**
     * Returns the problems that would prevent a start or impair the node.
     *
     * <p>If a setting is invalid, the check runs in standalone mode, because the settings may be
     * meant for that mode. This fallback is not used with {@code -m}, or for the data folder of a
     * cluster member.
     */
    public List<Finding> findings() {
        List<String> flags = flags();
        if (mode.isEmpty()
                && !Files.exists(dataOfStart().resolve(DataFolder.CLUSTER_STATE))
                && hasUnfitSetting()) {
            flags.addAll(List.of("-m", "standalone"));
        }
        return StartFindings.of(flags, home, dataOfStart());
    }

    private boolean hasUnfitSetting() {
        try {
            var _ = check();
            return false;
        } catch (IOException | SettingException e) {
            return e instanceof SettingException;
        }
    }

    /**
     * Reads the settings for a command that needs the node's database.
     *
     * <p>The settings are read in standalone mode first, where {@code db.url} alone does not turn
     * on the database. If that gives no database, they are read again in cluster mode, which is the
     * default of startup.sh. The option {@code -m} turns this second attempt off.
     */
    public LoadedSettings withDatabase() throws IOException, SettingException {
        LoadedSettings loaded = check().loaded();
        if (loaded.database().isPresent() || mode.isPresent()) {
            return loaded;
        }
        List<String> flags = flags();
        flags.addAll(List.of("-m", "cluster"));
        try {
            return StartCheck.run(flags, home).loaded();
        } catch (SettingException _) {
            // The settings are invalid in cluster mode, so use the result of standalone mode.
            return loaded;
        }
    }

    private List<String> flags() {
        List<String> flags = new ArrayList<>();
        file.ifPresent(path -> flags.add("--conf=" + path));
        port.ifPresent(number -> flags.add("--port=" + number));
        data.ifPresent(folder -> flags.add("--data=" + folder));
        set.forEach(pair -> flags.add("--set=" + pair));
        mode.ifPresent(word -> flags.addAll(List.of("-m", word)));
        script.ifPresent(command -> flags.add("--script=" + command));
        return flags;
    }
}
