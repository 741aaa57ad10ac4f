package dev.pharos.server.cluster.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.login.LoginReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerLoginReportsTest {
    @ParameterizedTest
    @CsvSource({"false, 4711", "true, 0"})
    void getsThePortsUnlessTheOtherNodeIsOlder(boolean isOlder, int port) {
        var client = new LoginReport.Client("", "10.0.0.1", 4711, "", "", Phrase.EMPTY);
        var entry = new LoginReport.Entry(client, "r", "x", 1, true, 0);
        var report = new LoginReport(LoginReport.Mode.ENFORCED, 0, false, List.of(entry));
        LoginReport.Peers peers =
                PeerLoginReports.open(
                        new Echo(isOlder), _ -> CompletableFuture.completedStage(report));

        LoginReport answer =
                peers.ask(new NodeId("b"), new LoginReport.Query(false, Optional.empty()))
                        .toCompletableFuture()
                        .join();

        assertThat(answer.entries()).map(one -> one.client().port()).containsExactly(port);
    }

    /** Passes each request to the node's own handler. An older node knows only query 2. */
    private static final class Echo implements PeerNetwork {
        private final boolean isOlder;
        private MessageHandler handler;

        Echo(boolean isOlder) {
            this.isOlder = isOlder;
        }

        @Override
        public void handle(Topic topic, MessageHandler given) {
            handler = given;
        }

        @Override
        public CompletionStage<byte[]> request(
                NodeId peer, Topic topic, byte[] message, Duration timeout) {
            return isOlder && message[0] != 2
                    ? PeerQuery.dispatch(message, List.of())
                    : handler.answer(peer, message);
        }

        @Override
        public boolean reaches(NodeId peer) {
            return true;
        }

        @Override
        public void send(NodeId peer, Topic topic, byte[] message) {}

        @Override
        public void addListener(ReachabilityListener listener) {}
    }
}
