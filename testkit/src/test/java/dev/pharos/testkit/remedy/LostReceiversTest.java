package dev.pharos.testkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.fixtures.ForwardingRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.client.ConfigClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets the gRPC clients of a node disconnect after a change, and uses the command line. */
final class LostReceiversTest {
    @TempDir private Path folder;

    private final AtomicLong skippedMillis = new AtomicLong();
    private final int port = FreePorts.forNode();
    private EmbeddedNode node;
    private List<ConfigClient> clients;

    @BeforeEach
    void start() throws Exception {
        node =
                EmbeddedNode.start(
                        folder,
                        port,
                        Map.of(),
                        system ->
                                new ForwardingRuntime(system) {
                                    @Override
                                    public long steadyMillis() {
                                        return system.steadyMillis() + skippedMillis.get();
                                    }
                                });
        node.curl().publish("g", "a", "good");
        clients =
                Stream.generate(() -> new ConfigClient(port, "127.0.0.1", "", "g", "a").load())
                        .limit(2)
                        .toList();
    }

    @AfterEach
    void stop() {
        clients.forEach(ConfigClient::close);
        node.close();
    }

    @Test
    @RunsRemedy(FindingKind.RECEIVERS_LOST)
    void rollsBackAChangeWhoseReceiversHaveDisappeared() {
        String instance =
                "{\"type\": \"registerInstance\", \"groupName\": \"DEFAULT_GROUP\","
                        + " \"serviceName\": \"shop\", \"instance\": {\"ip\": \"127.0.0.1\","
                        + " \"port\": 80}}";
        clients.getFirst().connection().ask("InstanceRequest", instance);
        node.curl().publish("g", "a", "bad");
        receiveAndDisconnect();
        await().untilAsserted(
                        () ->
                                assertThat(pharos("service history shop"))
                                        .containsPattern(
                                                "received a change of \\S*a and"
                                                        + " disconnected \\d+ s"));

        PrintedRemedy remedy = awaitFinding(FindingKind.RECEIVERS_LOST);
        assertThat(node.curl().read("g", "a")).isEqualTo("bad");
        remedy.run("config rollback", "--apply");
        assertThat(node.curl().read("g", "a")).isEqualTo("good");
        remedy.awaitEnd();
    }

    @Test
    @RunsRemedy(FindingKind.GRAY_RECEIVERS_LOST)
    void stopsAGrayReleaseWhoseReceiversHaveDisappeared() throws IOException {
        pharos("config gray a " + badFile() + " --group g --address 127.0.0.1");
        receiveAndDisconnect();

        PrintedRemedy remedy = awaitFinding(FindingKind.GRAY_RECEIVERS_LOST);
        remedy.run("config gray");
        remedy.awaitEnd();
    }

    @Test
    void warnsBeforeAPromotionOnlyIfTheClientsOfTheGrayReleaseAreGone() throws IOException {
        pharos("config gray a " + badFile() + " --group g --address 127.0.0.1");
        assertThat(pharos("config gray a --group g")).contains("no listener has the gray release");
        clients.forEach(ConfigClient::load);
        assertThat(pharos("config gray a --group g")).doesNotContain("warning");

        clients.getFirst().close();
        await().untilAsserted(
                        () ->
                                assertThat(pharos("config listeners a --group g"))
                                        .contains("1 of 2 clients disappeared"));
        assertThat(pharos("config gray a --group g --promote"))
                .contains("warning: 1 of 2", "127.0.0.1 received this content and disconnected");
    }

    @Test
    void warnsBeforeItPublishesARequestWhoseGrayClientsAreGone() throws IOException {
        pharos("request create g/a=" + badFile() + " --note test");
        pharos("request gray 1 --address 127.0.0.1");
        receiveAndDisconnect();

        await().untilAsserted(
                        () ->
                                assertThat(pharos("request show 1"))
                                        .contains("2 of 2 clients disappeared"));
        assertThat(pharos("request publish 1")).contains("warning: 2 of 2 clients disappeared");
    }

    private void receiveAndDisconnect() {
        clients.forEach(client -> client.load().close());
    }

    /** Skips the grace period once the node has noticed the disconnects. */
    private PrintedRemedy awaitFinding(FindingKind kind) {
        await().untilAsserted(
                        () ->
                                assertThat(pharos("config listeners a --group g"))
                                        .contains("no client is listening"));
        skippedMillis.set(30_000);
        return PrintedRemedy.await(kind, folder);
    }

    private Path badFile() throws IOException {
        return Files.writeString(folder.resolve("bad"), "bad");
    }

    private String pharos(String words) {
        Cli.Result result = Cli.run((words + " --data=" + folder).split(" "));
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }
}
