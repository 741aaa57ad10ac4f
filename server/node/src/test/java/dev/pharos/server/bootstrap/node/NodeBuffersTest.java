package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeBuffersTest {
    private static final long PERCENT = Runtime.getRuntime().maxMemory() / 100;

    private final NodeBuffers buffers = new NodeBuffers();
    private final BufferBudget grpc = port(true);
    private final BufferBudget http = port(false);

    @Test
    void growingDataEvictsHttpConnectionsBeforeGrpcConnections() {
        addData(60);
        assertThat(http.used()).isEqualTo(10 * PERCENT);
        assertThat(grpc.used()).isEqualTo(15 * PERCENT);

        addData(10);
        assertThat(http.used()).isEqualTo(BufferBudget.GUARANTEED_BYTES);
        assertThat(buffers.freeBytes()).isZero();

        addData(20);
        assertThat(grpc.used()).isEqualTo(BufferBudget.GUARANTEED_BYTES);
    }

    @Test
    void unreadResponsesEvictNoConnection() {
        buffers.addOtherUse(() -> 25 * PERCENT);
        addData(55);

        assertThat(http.used() + grpc.used()).isEqualTo(30 * PERCENT);
    }

    private void addData(int percent) {
        buffers.addData(() -> percent * PERCENT);
        buffers.evictConnections();
    }

    /** Adds a port whose connections hold 15 % of the heap. */
    private BufferBudget port(boolean hasSessions) {
        BufferBudget budget = BufferBudget.ofHeap("test", Phrase.of("connections"), 3);
        BufferBudget.Holding held = budget.holding();
        held.resize(15 * PERCENT);
        buffers.addPort(
                new NodeBuffers.Port(budget, hasSessions, bytes -> held.add(-bytes) ? bytes : 0),
                List.of());
        return budget;
    }
}
