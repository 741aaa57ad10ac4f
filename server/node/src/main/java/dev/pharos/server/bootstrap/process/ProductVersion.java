package dev.pharos.server.bootstrap.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The version of Pharos that is running. */
public final class ProductVersion {
    private ProductVersion() {}

    /** Returns the version, from a resource that the build writes. */
    public static String current() {
        try (InputStream version = ProductVersion.class.getResourceAsStream("version.txt")) {
            return version == null ? "unknown" : new String(version.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("version.txt", e);
        }
    }
}
