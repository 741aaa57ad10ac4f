package dev.pharos.server.bootstrap.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The release of Pharos that is running. */
public final class Release {
    private Release() {}

    /** Returns the version, from a resource that the build writes. */
    public static String version() {
        try (InputStream version = Release.class.getResourceAsStream("version.txt")) {
            return version == null ? "unknown" : new String(version.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("version.txt", e);
        }
    }
}
