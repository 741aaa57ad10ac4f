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
import picocli.CommandLine.Option;

/** Options of a start, for commands that need the settings of a node without starting it. */
public final class StartOptions {
    @Option(
            names = "--conf",
            paramLabel = "FILE",
            description = "The settings file (conf/application.properties).")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--port", paramLabel = "PORT", description = "The HTTP port, as for start.")
    private Optional<String> port = Optional.empty();

    @Option(names = "--data", paramLabel = "DIR", description = "The data folder, as for start.")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = {"--set", "-D"},
            paramLabel = "KEY=VALUE",
            description = "Any setting, as for start.")
    private List<String> set = new ArrayList<>();

    @Option(
            names = "-m",
            paramLabel = "MODE",
            description = "standalone or cluster, as for startup.sh.")
    private Optional<String> mode = Optional.empty();

    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "The folder with conf, data and logs, as for startup.sh.")
    private Path home = Path.of(System.getProperty(LoadedSettings.HOME, ""));

    /** Set by the scripts of the distribution; see {@code Arguments.Start}. */
    @Option(names = "--script", hidden = true)
    private Optional<String> script = Optional.empty();

    public Path data() {
        return data.orElseGet(DataFolderOption::defaultPath);
    }

    /** Reads and checks the settings as a start does. */
    public StartCheck.Checked check() throws IOException, SettingException {
        return StartCheck.run(flags(), home);
    }

    /** Returns the data folder that a start with these options uses. */
    public Path dataOfStart() {
        boolean isUsualHome = home.equals(Path.of(System.getProperty(LoadedSettings.HOME, "")));
        return (isUsualHome ? data() : data.orElse(home.resolve("data"))).toAbsolutePath();
    }

    /**
     * Returns what would refuse or hamper a start. Settings that do not fit a cluster count as
     * those of a standalone node, unless the mode is given, or the data folder has been in a
     * cluster.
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
     * Reads the settings for a command that needs the node's database. Unlike startup.sh, commands
     * assume a standalone node, which ignores {@code db.url} without a platform.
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
            return loaded; // there is no cluster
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
