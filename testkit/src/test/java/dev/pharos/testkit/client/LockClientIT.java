package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the locks of nacos-client 3.1 and 3.2, which have no owner and no renewals. */
@EnabledIfSystemProperty(
        named = "tests.clients",
        matches = "true",
        disabledReason = "only with --clients")
final class LockClientIT {
    private static final String LONG = "600000";

    private final ClientFixture fixture = new ClientFixture("lock");

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"NACOS_3_1", "NACOS_3_2"})
    void givesALockToOneClientAtATime(ClientRelease release) {
        ClientProcess first = fixture.client(release, "first");
        ClientProcess second = fixture.client(release, "second");
        assertThat(lock(first, LONG)).isTrue();
        assertThat(lock(second, LONG)).isFalse();
        assertThat(unlock(first)).isTrue();

        assertThat(lock(second, "200")).isTrue();
        await("the lease runs out").until(() -> lock(first, LONG));
        assertThat(unlock(second)).as("the release of the former holder").isFalse();

        first.kill();
        assertThat(lock(second, LONG)).as("the lease outlives the connection").isFalse();
    }

    private static boolean lock(ClientProcess client, String millis) {
        return client.call("lock", "key", "job", "millis", millis).need("done").equals("true");
    }

    private static boolean unlock(ClientProcess client) {
        return client.call("unlock", "key", "job").need("done").equals("true");
    }
}
