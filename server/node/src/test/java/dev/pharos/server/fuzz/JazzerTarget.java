package dev.pharos.server.fuzz;

import dev.pharos.server.fixtures.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Entry point that Jazzer calls in its own process, for the parser that {@code -Dparser=} names.
 */
public final class JazzerTarget {
    private static Parser parser;

    private JazzerTarget() {}

    /**
     * Creates the parser before the time limit of the first input begins. Creates no other group of
     * parsers, because Jazzer is slow to instrument their classes.
     */
    public static void fuzzerInitialize() throws IOException {
        Path folder = Files.createDirectories(Path.of("files"));
        parser =
                Parsers.ofGroup(Integer.getInteger("group"), folder).stream()
                        .filter(one -> one.name().equals(System.getProperty("parser")))
                        .findFirst()
                        .orElseThrow();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        parser.check(input);
    }
}
