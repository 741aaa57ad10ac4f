package dev.pharos.testkit.client;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests clients of all generations at one node: each must see the changes of the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MixedClientIT {
    private final List<ClientProcess> clients = new ArrayList<>();
    private final List<ClientProcess> ignoringEmptyLists = new ArrayList<>();
    private ClientFixture fixture;

    @BeforeAll
    void open() {
        fixture = new ClientFixture("mixed");
        for (ClientRelease release : ClientRelease.values()) {
            if (release != ClientRelease.MAINTAINER
                    && release != ClientRelease.GO_2_2
                    && (UnderTestExtension.ALL || !release.isOptional())
                    && release.possible()) {
                ClientProcess client = fixture.client(release, release.name());
                clients.add(client);
                if (!release.notifiesOfEmptyLists()) {
                    ignoringEmptyLists.add(client);
                }
            }
        }
    }

    @AfterAll
    void close() {
        fixture.close();
    }

    @Test
    void sharesInstancesBetweenAllGenerations() {
        String service = "mixed";
        clients.forEach(client -> client.call("subscribe", "service", service));
        for (int i = 0; i < clients.size(); i++) {
            clients.get(i).call("register", ClientScenario.instance(service, "20.18.8." + i));
            int expected = i + 1;
            for (ClientProcess client : clients) {
                client.expectInstances(service, seen -> seen.size() == expected);
            }
        }
        for (int i = 0; i < clients.size(); i++) {
            clients.get(i).call("deregister", ClientScenario.instance(service, "20.18.8." + i));
            int expected = clients.size() - i - 1;
            for (ClientProcess client : clients) {
                if (expected > 0 || !ignoringEmptyLists.contains(client)) {
                    client.expectInstances(service, seen -> seen.size() == expected);
                }
            }
        }
    }

    /** The configuration exists before, since the Rust SDK does not notify of a first content. */
    @Test
    void sharesConfigurationsBetweenAllGenerations() {
        String dataId = "mixed.properties";
        clients.getFirst().publish(dataId, "first");
        clients.forEach(client -> client.call("listen", "dataId", dataId));
        for (int i = 0; i < clients.size(); i++) {
            String content = "größe=" + i;
            clients.get(i).publish(dataId, content);
            for (ClientProcess client : clients) {
                client.expectContent(dataId, content);
            }
        }
    }
}
