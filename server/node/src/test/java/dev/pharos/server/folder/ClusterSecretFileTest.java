package dev.pharos.server.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterSecretFileTest {
    @TempDir private Path folder;

    @Test
    void generatesTheSecretOnce() throws Exception {
        ClusterSecretFile file = new ClusterSecretFile(folder);
        assertThat(file.read()).isEmpty();

        String made = file.make();

        assertThat(made).matches("[0-9a-f]{48}");
        assertThat(file.make()).isEqualTo(made);
        assertThat(new ClusterSecretFile(folder).read()).contains(made);
    }

    @Test
    void fileIsReadableByItsOwnerOnly() throws Exception {
        new ClusterSecretFile(folder).make();

        assertThat(Files.getPosixFilePermissions(folder.resolve("cluster-secret")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void refusesAnEmptyFile() throws Exception {
        Files.createFile(folder.resolve("cluster-secret"));

        assertThatThrownBy(() -> new ClusterSecretFile(folder).read())
                .hasMessageContaining("cluster-secret is empty, but should contain the secret");
    }
}
