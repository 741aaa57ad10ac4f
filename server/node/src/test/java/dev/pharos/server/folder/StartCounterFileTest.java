package dev.pharos.server.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartCounterFileTest {
    @TempDir private Path folder;

    @Test
    void countsStarts() {
        assertThat(new StartCounterFile(folder).next()).isEqualTo(1);
        assertThat(new StartCounterFile(folder).next()).isEqualTo(2);
        assertThat(folder.resolve("starts")).hasContent("2");
    }

    @Test
    void startsFromOneAfterADamagedFile() throws Exception {
        Files.writeString(folder.resolve("starts"), "-12");
        assertThat(new StartCounterFile(folder).next()).isEqualTo(1);
        Files.write(folder.resolve("starts"), new byte[] {(byte) 0xff, 0});
        assertThat(new StartCounterFile(folder).next()).isEqualTo(1);
    }

    @Test
    void ignoresAFileThatCannotBeWritten() throws Exception {
        Files.createDirectories(folder.resolve("starts.new").resolve("in the way"));
        assertThat(new StartCounterFile(folder).next()).isEqualTo(1);
    }
}
