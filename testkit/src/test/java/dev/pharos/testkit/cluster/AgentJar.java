package dev.pharos.testkit.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Writes the jar of a Java agent from classes of the tests. */
public final class AgentJar {
    private AgentJar() {}

    /**
     * Writes the jar, and returns its absolute path. The first class has the method {@code
     * premain}.
     */
    public static Path write(Path file, Class<?>... classes) {
        Path jar = file.toAbsolutePath();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", classes[0].getName());
        try {
            Files.createDirectories(jar.getParent());
            try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
                for (Class<?> type : classes) {
                    put(type, out);
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(jar.toString(), failure);
        }
        return jar;
    }

    private static void put(Class<?> type, JarOutputStream jar) throws IOException {
        String entry = type.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(entry));
        try (InputStream in = type.getClassLoader().getResourceAsStream(entry)) {
            in.transferTo(jar);
        }
    }
}
