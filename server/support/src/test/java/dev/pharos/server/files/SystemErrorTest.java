package dev.pharos.server.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** These tests pass in every locale. {@code StoryClientIT} runs nodes in a Chinese locale. */
final class SystemErrorTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void recognizesAFullDiskInACause() {
        Throwable full = catchThrowable(() -> Files.writeString(Path.of("/dev/full"), "a"));

        assertThat(errorsOf(new IOException("cannot save", full)))
                .containsExactly(SystemError.NO_SPACE);
    }

    @Test
    void recognizesATakenPort() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket first = new ServerSocket(0, 1, loopback)) {
            Throwable taken =
                    catchThrowable(
                            () -> new ServerSocket(first.getLocalPort(), 1, loopback).close());

            assertThat(errorsOf(taken)).containsExactly(SystemError.ADDRESS_IN_USE);
        }
    }

    @Test
    void ignoresTheNameOfAFile() {
        assertThat(errorsOf(new NoSuchFileException("No space left on device"))).isEmpty();
    }

    private static List<SystemError> errorsOf(Throwable failure) {
        return Stream.of(SystemError.values()).filter(one -> one.hasCaused(failure)).toList();
    }
}
