package dev.pharos.testkit.client;

import static dev.pharos.testkit.client.SeenInstance.addresses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Repetitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills and restarts a node repeatedly, and stops it in the end, while clients register and
 * subscribe. No client may receive a shorter list.
 */
@Tag("all")
final class RestartClientIT {
    private static final int KILLS = Repetitions.of(3, 10);
    private static final String SERVICE = "restarts";
    private static final List<ClientRelease> RELEASES =
            List.of(ClientRelease.NACOS_2_5, ClientRelease.NACOS_1_4, ClientRelease.NACOS_1_1);

    private final Set<String> allAddresses = new TreeSet<>();
    private final List<ClientProcess> providers = new ArrayList<>();
    private final List<ClientProcess> subscribers = new ArrayList<>();
    private ClientFixture fixture;

    @BeforeEach
    void open() {
        fixture = new ClientFixture("restarts", "pharos.registry.restart-grace=66s");
        for (ClientRelease release : RELEASES) {
            providers.add(fixture.client(release, release + "-provider"));
            subscribers.add(fixture.client(release, release + "-subscriber"));
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void keepsAllInstancesDuringRestarts() {
        subscribers.forEach(client -> client.call("subscribe", "service", SERVICE));
        for (int i = 0; i < providers.size(); i++) {
            String ip = "20.18.9." + i;
            providers.get(i).call("register", ClientScenario.instance(SERVICE, ip));
            allAddresses.add(ip + ":8080");
        }
        for (ClientProcess client : subscribers) {
            client.expectInstances(SERVICE, seen -> addresses(seen).equals(allAddresses));
        }
        ClientFixture.awaitSilence(subscribers, SERVICE);
        for (int kill = 1; kill <= KILLS; kill++) {
            fixture.node().kill();
            fixture.node().restart();
            assertThat(fixture.curl().instances(SERVICE)).contains(ips());
            ClientFixture.warm(fixture.curl());
            for (ClientProcess client : subscribers) {
                Awaitility.await("asked again after kill " + kill).until(() -> polled(client));
            }
        }
        fixture.node().stop();
        checkReceivedLists();
        checkExpiryOfALostProvider();
    }

    /**
     * Kills the first provider together with its node: only its instance must disappear after the
     * grace period.
     */
    private void checkExpiryOfALostProvider() {
        providers.getFirst().kill();
        fixture.node().restart();
        assertThat(fixture.curl().instances(SERVICE)).contains(ips());
        Set<String> others = new TreeSet<>(allAddresses);
        others.remove("20.18.9.0:8080");
        for (ClientProcess client : subscribers) {
            client.expectInstances(
                    SERVICE, seen -> addresses(seen).equals(others), ClientScenario.EXPIRED);
        }
    }

    private void checkReceivedLists() {
        for (ClientProcess client : subscribers) {
            assertThat(client.drainInstances(SERVICE))
                    .allSatisfy(
                            received -> assertThat(addresses(received)).isEqualTo(allAddresses));
        }
    }

    /**
     * Returns whether the client reaches the node, and checks that the response then contains all
     * instances.
     */
    private boolean polled(ClientProcess client) {
        DriverMessage reply = client.attempt("query", "service", SERVICE);
        if (reply.need("ok").equals("false")) {
            return false;
        }
        assertThat(addresses(reply.instances())).as("polled").isEqualTo(allAddresses);
        return true;
    }

    private String[] ips() {
        return allAddresses.stream().map(at -> at.split(":", -1)[0]).toArray(String[]::new);
    }
}
