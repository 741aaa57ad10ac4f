package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests a node that is cut off from the leader while a client renews a lock. */
final class StuckRenewalTest {
    private static final String RENEW =
            """
            {"lockOperationEnum":"RENEW",
             "lockInstance":{"key":"k","lockType":"REENTRANT","owner":"ann"}}""";

    @Test
    void sendsTheClientToAnotherNode() {
        NodeComponents plain = InMemoryStorage.components();
        try (RpcNode node =
                new RpcNode(
                        InMemoryStorage.components(
                                () -> new CutOff(plain.storageFactory().open())))) {
            RpcProbe client = node.client();
            var _ =
                    client.askLater(
                            RpcProbe.bytes(RpcProbe.payload("LockOperationRequest", RENEW)));
            assertThat(client.next().type()).isEqualTo("ConnectResetRequest");
        }
    }

    private record CutOff(DurableStorage storage) implements DurableStorage {
        @Override
        public ConfigHistoryStore historyStore() {
            return storage.historyStore();
        }

        @Override
        public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
                throws IOException {
            DurableLog log = storage.start(runtime, state, meter);
            return new DurableLog(new LeaderlessLog(log.commands()), log.backups(), log.member());
        }
    }

    private record LeaderlessLog(CommandLog log) implements CommandLog {
        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            return OutcomeStages.refused(
                    new Fault.NoLeader(
                            Phrase.of("no node answers"), Phrase.of("mend the network")));
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return log.barrier();
        }

        @Override
        public void close() {
            log.close();
        }
    }
}
