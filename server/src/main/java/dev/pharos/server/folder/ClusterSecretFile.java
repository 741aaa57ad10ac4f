package dev.pharos.server.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * File with the secret that a cluster generated when it formed. Only the user of the node can read
 * it, and it is never sent to other machines.
 */
public final class ClusterSecretFile {
    private static final String NAME = "cluster-secret";
    private static final int BYTES = 24;

    private final Path folder;
    private final Path file;

    /** File in the data folder of a node. */
    public ClusterSecretFile(Path folder) {
        this.folder = folder;
        this.file = folder.resolve(NAME);
    }

    /** Returns a new random secret in hex, without storing it. */
    public static String random() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /**
     * Returns the stored secret; absent when none was generated on this node.
     *
     * @throws IOException when the file is damaged
     */
    public Optional<String> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String secret = Files.readString(file, UTF_8).strip();
        if (secret.isEmpty()) {
            throw new IOException(
                    file
                            + " is empty (expected: the secret of the cluster; remedy: set the key"
                            + " pharos.cluster.secret to the secret of another node)");
        }
        return Optional.of(secret);
    }

    /** Returns the stored secret, or generates one that is durable on return. Blocks. */
    public String make() throws IOException {
        Optional<String> before = read();
        if (before.isPresent()) {
            return before.get();
        }
        String secret = random();
        AtomicFile.writeSecret(folder, NAME, secret);
        return secret;
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
