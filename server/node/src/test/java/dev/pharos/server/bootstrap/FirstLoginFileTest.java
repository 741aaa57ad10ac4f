package dev.pharos.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FirstLoginFileTest {
    @TempDir private Path folder;
    private Path path;
    private FirstLoginFile file;

    @BeforeEach
    void create() {
        path = folder.resolve("first-login");
        file = new FirstLoginFile(path);
    }

    @Test
    void isEmptyUntilTheLoginIsKnown() throws IOException {
        file.announce(true);
        assertThat(path).isEmptyFile();

        file.pass(Optional.of("user and password"));
        assertThat(path).hasContent("user and password\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-------");
    }

    @Test
    void disappearsWithoutALogin() throws IOException {
        file.announce(true);
        file.pass(Optional.empty());
        assertThat(path).doesNotExist();
    }

    @Test
    void isNotThereWhenNoLoginIsExpected() throws IOException {
        Files.writeString(path, "of a start that was killed");
        file.announce(false);
        assertThat(path).doesNotExist();
    }

    @Test
    void keepsThePasswordFromAScriptThatNoLongerWaits() throws IOException {
        file.announce(true);
        Files.delete(path);
        file.pass(Optional.of("user and password"));
        assertThat(path).doesNotExist();
    }
}
