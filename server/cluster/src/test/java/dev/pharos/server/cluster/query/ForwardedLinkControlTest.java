package dev.pharos.server.cluster.query;

import static dev.pharos.server.spi.StageFailures.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.spi.link.LinkControl;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ForwardedLinkControlTest {
    private static final NodeId PEER = new NodeId("peer");

    private final InProcessNetworks networks = new InProcessNetworks();

    @AfterEach
    void close() {
        networks.close();
    }

    @Test
    void sendsEveryKindOfProblemWithItsTexts() {
        List<LinkProblem> problems =
                Stream.of(LinkProblem.Kind.values())
                        .map(kind -> kind.at(kind.name(), new Phrase("why " + kind, "原因")))
                        .toList();
        var status =
                new LinkStatus(
                        LinkStatus.State.NOT_IN_SYNC,
                        "node",
                        Phrase.of("Nacos"),
                        Phrase.EMPTY,
                        new LinkStatus.Copies(1, 2, 3, false),
                        LinkStatus.Stale.NONE,
                        problems.size(),
                        LinkProblem.first(problems),
                        new LinkStatus.Names(0, List.of()),
                        Optional.empty(),
                        List.of());
        ForwardedLinkControl.serve(networks.network(PEER), new FixedStatus(status));
        var forwarded = new ForwardedLinkControl(networks.network(new NodeId("asking")), PEER);

        assertThat(await(forwarded.status("link", false))).isEqualTo(status);
    }

    private record FixedStatus(LinkStatus status) implements LinkControl {
        @Override
        public CompletionStage<LinkStatus> status(String link, boolean withClients) {
            return CompletableFuture.completedStage(status);
        }

        @Override
        public CompletionStage<List<String>> overwrite(String link, List<String> configs) {
            return CompletableFuture.completedStage(List.of());
        }
    }
}
