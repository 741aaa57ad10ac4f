package dev.pharos.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

final class MainTest {
    @Test
    void errorNamesAFileWithoutPermission() {
        assertThat(Main.reason(new AccessDeniedException("/data/raft")).english())
                .isEqualTo(
                        "/data/raft: permission denied (expected: all files in the data folder"
                                + " belong to the user who starts the node)");
        assertThat(
                        Main.reason(
                                        new AccessDeniedException(
                                                "/data/raft", null, "it is read-only"))
                                .english())
                .isEqualTo("/data/raft: it is read-only");
    }
}
