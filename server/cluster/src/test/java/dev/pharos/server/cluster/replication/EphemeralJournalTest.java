package dev.pharos.server.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.replication.Delta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EphemeralJournalTest {
    private static final Delta ONE = new Delta.Put(EphemeralSnapshotFileTest.ONE);
    private static final Delta OTHER = new Delta.Put(EphemeralSnapshotFileTest.OTHER);
    private static final Delta GONE =
            new Delta.Removal(
                    EphemeralSnapshotFileTest.OTHER.id(),
                    EphemeralSnapshotFileTest.ONE.key(),
                    EphemeralSnapshotFileTest.ONE.birth(),
                    EphemeralSnapshotFileTest.ONE.id(),
                    EphemeralSnapshotFileTest.ONE.timestamp());

    @TempDir private Path folder;
    private Path picture = Path.of("");

    @BeforeEach
    void place() {
        picture = folder.resolve("instances");
    }

    @Test
    void readsAllFilesInOrder() throws IOException {
        EphemeralJournal journal = new EphemeralJournal(picture);
        assertThat(journal.read()).isEmpty();
        journal.append(List.of(ONE, OTHER));
        long first = journal.startNewFile();
        journal.append(List.of(GONE));

        assertThat(new EphemeralJournal(picture).read()).containsExactly(ONE, OTHER, GONE);
        journal.deleteUpTo(first);
        assertThat(new EphemeralJournal(picture).read()).containsExactly(GONE);
        journal.deleteUpTo(journal.startNewFile());
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void continuesAfterExistingFiles() throws IOException {
        new EphemeralJournal(picture).append(List.of(ONE));
        EphemeralJournal next = new EphemeralJournal(picture);
        next.append(List.of(OTHER));

        assertThat(next.read()).containsExactly(ONE, OTHER);
        next.deleteUpTo(next.startNewFile());
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void readsCompleteBatchesOfATruncatedFile() throws IOException {
        EphemeralJournal journal = new EphemeralJournal(picture);
        journal.append(List.of(ONE));
        Path file = file();
        long one = Files.size(file);
        journal.append(List.of(OTHER));
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThat(new EphemeralJournal(picture).read())
                    .as("%s bytes", length)
                    .isEqualTo(length < one ? List.of() : List.of(ONE));
        }
    }

    @Test
    void dropsADamagedBatchAndEverythingAfterIt() throws IOException {
        EphemeralJournal journal = new EphemeralJournal(picture);
        journal.append(List.of(ONE));
        journal.append(List.of(OTHER));
        Path file = file();
        byte[] whole = Files.readAllBytes(file);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] changed = whole.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file, changed);
            assertThat(new EphemeralJournal(picture).read())
                    .as("bit %s", bit)
                    .isIn(List.of(), List.of(ONE));
        }
    }

    private Path file() throws IOException {
        try (var files = Files.list(folder)) {
            return files.findFirst().orElseThrow();
        }
    }
}
