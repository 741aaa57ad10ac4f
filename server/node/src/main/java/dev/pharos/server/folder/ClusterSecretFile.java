package dev.pharos.server.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file with the secret that a cluster generated when it formed. Only the operating system user
 * of the node can read it, and it is never sent to other machines.
 */
public record ClusterSecretFile(Path folder) {
    private static final String NAME = "cluster-secret";

    /**
     * Returns the stored secret, or empty if this node has not generated a secret.
     *
     * @throws IOException if the file is damaged
     */
    public Optional<String> read() throws IOException {
        Path file = folder.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String secret = Files.readString(file, UTF_8).strip();
        if (secret.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is empty, but should contain the secret of the cluster."
                                            + " Run pharos cluster token on another node, and set"
                                            + " pharos.cluster.secret on this node to the printed"
                                            + " secret")
                            .with("file", file));
        }
        return Optional.of(secret);
    }

    /**
     * Returns the stored secret. If there is none, generates a secret and writes it durably. Blocks
     * the caller.
     */
    public String make() throws IOException {
        Optional<String> before = read();
        if (before.isPresent()) {
            return before.get();
        }
        String secret = Secrets.random();
        AtomicFile.write(folder, NAME, secret);
        return secret;
    }

    @Override
    public String toString() {
        return folder.resolve(NAME).toString();
    }
}
