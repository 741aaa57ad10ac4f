package dev.pharos.server.bootstrap.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessView;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommonAccountsFileTest {
    /** The file is not synced, so a crash of the machine can leave it empty. */
    @Test
    void aDamagedFileCountsAsMissing(@TempDir Path folder) throws Exception {
        Path path = Files.createFile(folder.resolve("accounts"));

        assertThat(new CommonAccountsFile(path).load()).isSameAs(AccessView.EMPTY);
    }
}
