package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.fixtures.DelayedBarrierLog;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a node that catches up with the log late. */
final class LateCommitTest {
    private static final String CONTEXTS =
            ",\"configListenContexts\":[{\"dataId\":\"d\",\"group\":\"g\",\"md5\":\"0\"}]}";

    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private final RpcNode node = new RpcNode(slow());
    private final RpcProbe client = node.client();

    @AfterEach
    void close() {
        caughtUp.complete(null);
        node.close();
    }

    @Test
    void appliesListenRequestsInOrder() {
        CompletableFuture<Payload> begins = listen(true);
        CompletableFuture<Payload> ends = listen(false);
        client.ask("ConfigQueryRequest", "{\"dataId\":\"d\",\"group\":\"g\"}");
        assertThat(begins).as("waits until the node has caught up").isNotDone();

        caughtUp.complete(null);

        assertThat(RpcProbe.await(begins).type()).isEqualTo("ConfigChangeBatchListenResponse");
        assertThat(RpcProbe.await(ends).type()).isEqualTo("ConfigChangeBatchListenResponse");
        assertThat(node.http("GET", "/nacos/v1/cs/configs/listener?dataId=d&group=g"))
                .contains("\"lisentersGroupkeyStatus\":{}");
    }

    private CompletableFuture<Payload> listen(boolean isWanted) {
        String json = "{\"listen\":" + isWanted + CONTEXTS;
        return client.askLater(RpcProbe.bytes(RpcProbe.payload("ConfigBatchListenRequest", json)));
    }

    private NodeComponents slow() {
        NodeComponents plain = InMemoryStorage.components();
        return InMemoryStorage.components(() -> new Slow(plain.storageFactory().open()));
    }

    private final class Slow implements DurableStorage {
        private final DurableStorage storage;

        Slow(DurableStorage storage) {
            this.storage = storage;
        }

        @Override
        public ConfigHistoryStore historyStore() {
            return storage.historyStore();
        }

        @Override
        public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
                throws IOException {
            DurableLog log = storage.start(runtime, state, meter);
            return new DurableLog(
                    new DelayedBarrierLog(log.commands(), () -> caughtUp),
                    log.backups(),
                    log.member());
        }
    }
}
