package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterStateFileTest {
    private static final ClusterStateFile.Content PAGE =
            new ClusterStateFile.Content(
                    ClusterStateFile.Stage.MEMBER,
                    Optional.of("abc"),
                    new TreeMap<>(Map.of(new NodeId("n1"), new NodeAddress("::1", 8850))));

    @TempDir Path folder;

    @Test
    void readsWhatItWrote() throws IOException {
        Path file = folder.resolve("cluster");
        ClusterStateFile stateFile = ClusterStateFile.open(file);
        assertThat(stateFile.content()).isEqualTo(ClusterStateFile.Content.BLANK);

        stateFile.write(PAGE);

        assertThat(stateFile.content()).isEqualTo(PAGE);
        assertThat(ClusterStateFile.open(file).content()).isEqualTo(PAGE);
    }

    @Test
    void detectsEveryFlippedBit() throws IOException {
        Path file = folder.resolve("cluster");
        ClusterStateFile.open(file).write(PAGE);
        byte[] whole = Files.readAllBytes(file);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] changed = whole.clone();
            changed[bit / 8] = (byte) (changed[bit / 8] ^ (1 << (bit % 8)));
            Files.write(file, changed);
            assertThatThrownBy(() -> ClusterStateFile.open(file))
                    .as("bit %d", bit)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(file.toString());
        }
    }
}
