package dev.pharos.server.cluster.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshot that is received from another member, with the calls that the library makes. */
final class DurableSnapshotWriterTest {
    private static final SnapshotMeta META =
            SnapshotMeta.newBuilder().setLastIncludedIndex(7).setLastIncludedTerm(2).build();

    private final DurableSnapshotStorage home;
    private final Path folder;
    private DurableSnapshotWriter writer;

    DurableSnapshotWriterTest(@TempDir Path temp) {
        this.folder = temp.resolve("snapshots");
        this.home =
                new DurableSnapshotStorage(folder, new RaftOptions(), temp.resolve("log"), () -> 1);
        assertThat(home.init(null)).isTrue();
        this.writer = (DurableSnapshotWriter) home.create(true);
    }

    @BeforeEach
    void receive() throws IOException {
        fill();
    }

    private void fill() throws IOException {
        Files.writeString(folder.resolve("temp/state"), "all of it");
        assertThat(writer.addFile("state")).isTrue();
        assertThat(writer.saveMeta(META)).isTrue();
    }

    @Test
    void installsACompleteSnapshot() throws IOException {
        assertInstalls();
    }

    private void assertInstalls() throws IOException {
        writer.close();
        try (SnapshotReader reader = Objects.requireNonNull(home.open())) {
            assertThat(reader.load()).isEqualTo(META);
        }
        assertThat(folder.resolve("snapshot_7")).isDirectoryContaining("glob:**/seal");
    }

    /** The library does not notice that it could not write the last bytes of a file. */
    @Test
    void discardsAnIncompleteSnapshot() throws IOException {
        Files.writeString(folder.resolve("temp/state"), "all of");
        assertThatThrownBy(writer::close)
                .hasMessageContaining("temp/state has 6 bytes (expected: 9)");
        assertThat(home.open()).isNull();
        assertThat(folder).as("and takes no room").isEmptyDirectory();
        writer = (DurableSnapshotWriter) home.create(true);
        fill();
        assertInstalls();
    }
}
