package dev.pharos.server.cluster.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateSnapshotFileTest {
    @TempDir private Path folder;

    private StateSnapshot snapshot() {
        ConfigState state = new ConfigState();
        state.apply(new CreateNamespace(new Namespace("one"), "größer", "", 1));
        state.apply(new CreateNamespace(new Namespace("two"), "更多", "", 2));
        return new StateSnapshot(
                state.snapshot(), new NamingState(1, true).snapshot(), AccessView.EMPTY);
    }

    private Path written() throws IOException {
        Path file = folder.resolve("state");
        new StateSnapshotFile(file).write(snapshot());
        return file;
    }

    @Test
    void readsWhatWasWritten() throws IOException {
        assertThat(new StateSnapshotFile(written()).read()).isEqualTo(snapshot());
    }

    @Test
    void refusesAFileThatIsCutAtAnyByte() throws IOException {
        Path file = written();
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> new StateSnapshotFile(file).read())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(file.toString());
        }
    }

    @Test
    void refusesAFileWithAnyBitChanged() throws IOException {
        Path file = written();
        byte[] whole = Files.readAllBytes(file);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] changed = whole.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file, changed);
            assertThatThrownBy(() -> new StateSnapshotFile(file).read())
                    .as("bit %s", bit)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(file.toString());
        }
    }
}
