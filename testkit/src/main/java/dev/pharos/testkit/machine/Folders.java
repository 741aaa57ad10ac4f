package dev.pharos.testkit.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Folders that each test run creates anew, since files of an earlier run can hide faults. */
public final class Folders {
    private Folders() {}

    /** Deletes the content of a folder, or creates it. */
    public static Path emptied(Path folder) {
        try {
            Files.createDirectories(folder);
            try (Stream<Path> inside = Files.walk(folder)) {
                for (Path path : inside.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
            return Files.createDirectories(folder);
        } catch (IOException failure) {
            throw new UncheckedIOException("empty " + folder, failure);
        }
    }
}
