package dev.pharos.server.cluster.raft.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupFileTest {
    @Test
    void namesTheBackupInWhichAFileNameIsDamaged(@TempDir Path folder) throws IOException {
        new ChecksummedFile(folder.resolve("state"), StateSnapshotFile.KIND).write(_ -> {});
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (BackupFile backup = new BackupFile(folder, List.of("state"), 7, 8, () -> {})) {
            backup.writeTo(written);
        }
        byte[] bytes = written.toByteArray();
        bytes[written.toString(ISO_8859_1).indexOf("state")] = (byte) 0xff;
        Path file = Files.write(folder.resolve("backup"), bytes);

        assertThatThrownBy(() -> BackupFile.unpack(file, folder))
                .hasMessage(file + " is damaged: a file name in it is not valid text");
    }
}
