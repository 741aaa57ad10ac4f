package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when an instance without heartbeats becomes unhealthy, and when it is removed. */
final class HeartbeatTimesTest {
    private static final String AT = "?serviceName=s&ip=10.0.0.1&port=80";
    private static final String QUICK =
            "&metadata=preserved.heart.beat.interval%3D1000,preserved.heart.beat.timeout%3D3000"
                    + ",preserved.ip.delete.timeout%3D12000";

    private final NamingApiFixture api;

    HeartbeatTimesTest() throws IOException {
        api = new NamingApiFixture();
    }

    @AfterEach
    void end() {
        api.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PATCH instance", "PUT instance", "PUT instance/metadata/batch"})
    void appliesTimesThatAnOperatorSets(String how) {
        api.send("POST", "instance" + AT);
        String[] call = how.split(" ", -1);
        assertThat(api.send(call[0], call[1] + AT + QUICK)).doesNotStartWith("4");
        assertThat(api.send("PUT", "instance/beat" + AT)).contains(":1000,");
        api.pass(Duration.ofSeconds(9));
        assertThat(api.hosts("s").getFirst().flag("healthy", true)).isFalse();
        api.pass(Duration.ofSeconds(9));
        assertThat(api.hosts("s")).isEmpty();
    }

    @Test
    void checksTimesOfAnOperatorAgainstThoseOfTheClient() {
        api.send("POST", "instance" + AT + QUICK);
        String later = "&metadata=preserved.heart.beat.timeout%3D2000";
        assertThat(api.send("PATCH", "instance" + AT + later)).isEqualTo("ok");
        assertThat(api.send("PATCH", "instance" + AT + later.replace("2000", "500")))
                .startsWith("400 preserved.heart.beat.interval: 1000 ");
    }

    @Test
    void acceptsRepeatedCallsWithATimeoutBelowTheInterval() {
        String seldom = "&metadata=preserved.heart.beat.timeout%3D3000";
        assertThat(api.send("PUT", "instance" + AT + seldom)).isEqualTo("ok");
        assertThat(api.send("PUT", "instance" + AT + seldom)).isEqualTo("ok");
        assertThat(api.send("PATCH", "instance" + AT + "&weight=2")).isEqualTo("ok");
    }
}
