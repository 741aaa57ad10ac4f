package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Storage that loses everything when the node stops, so that tests start nodes quickly. */
public record InMemoryStorage(ConfigHistoryStore historyStore) implements DurableStorage {
    /** Stands for the token in the data folder, with which the command line logs in. */
    public static final String OPERATOR_TOKEN = "token-of-the-operator";

    /** Returns the parts of a standalone node with this storage. */
    public static NodeComponents components() {
        return components(() -> new InMemoryStorage(new InMemoryHistoryStore()));
    }

    /** Returns the parts of a standalone node with another storage. */
    public static NodeComponents components(DurableStorage.Factory storage) {
        return components(
                storage,
                new FindingRegistry(),
                Optional.of(
                        new OperatorAccess(
                                new HttpAuthenticator.Secret(OPERATOR_TOKEN), Optional.empty())));
    }

    public static NodeComponents components(
            DurableStorage.Factory storage, Findings findings, Optional<OperatorAccess> operator) {
        return new NodeComponents(
                Optional.empty(),
                storage,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                AccessListener.NONE,
                findings,
                operator,
                new PasswordHasher(/* cost= */ 4));
    }

    @Override
    public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter) {
        return withoutBackups(new InMemoryCommandLog(runtime, state));
    }

    public static DurableLog withoutBackups(CommandLog commands) {
        return new DurableLog(
                commands,
                InMemoryStorage::refused,
                new DurableLog.Member(
                        new NoRaft(),
                        Optional.empty(),
                        Optional::empty,
                        Optional::empty,
                        List.of()));
    }

    private static <T> CompletionStage<T> refused() {
        return CompletableFuture.failedStage(
                new FaultException(
                        new Fault.Unavailable(
                                Phrase.of("this node has no durable storage"), Phrase.of(""))));
    }

    private record NoRaft() implements RaftControl {
        @Override
        public CompletionStage<Void> takeSnapshot() {
            return refused();
        }

        @Override
        public CompletionStage<Void> transferLeadership(NodeId to) {
            return refused();
        }
    }
}
