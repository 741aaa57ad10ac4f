package dev.pharos.server.cli.options;

import dev.pharos.server.settings.LoadedSettings;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --data}, which selects the data folder that a command works on. */
public final class DataFolderOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "The data folder of the node (default: the data folder of this installation).")
    private Path path = defaultPath();

    public Path path() {
        return path;
    }

    /** Returns the default data folder: {@code PHAROS_DATA}, or {@code data} in the home folder. */
    public static Path defaultPath() {
        String set = System.getenv().getOrDefault("PHAROS_DATA", "");
        return set.isEmpty()
                ? Path.of(System.getProperty(LoadedSettings.HOME, ""), "data")
                : Path.of(set);
    }
}
