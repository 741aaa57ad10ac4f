package dev.pharos.testkit.client;

import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/** The npm client and its linters, installed from their lock file. */
public final class NpmClient {
    private static final List<String> FILES =
            List.of("driver.js", "eslint.config.js", "package.json", "package-lock.json");

    private NpmClient() {}

    /** Returns whether node and npm are installed. */
    public static boolean possible() {
        return Tools.has("node") && Tools.has("npm");
    }

    /**
     * Returns the folder of the installation. Thread: may block while npm runs. Fails: when npm
     * fails.
     */
    public static synchronized Path prepared() {
        Installation installation = new Installation("npm", ".");
        Path target = installation.folder().resolve("target");
        try {
            Optional<String> failure =
                    installation.once(
                            () -> {
                                for (String name : FILES) {
                                    Files.copy(
                                            installation.folder().resolve(name),
                                            target.resolve(name),
                                            StandardCopyOption.REPLACE_EXISTING);
                                }
                                return installation.run(
                                        List.of(
                                                "npm",
                                                "--prefix=target",
                                                "ci",
                                                "--no-audit",
                                                "--no-fund",
                                                "--prefer-offline",
                                                "--ignore-scripts"));
                            });
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("npm client in " + target, failure);
        }
        return target;
    }
}
