package dev.pharos.server.api.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NodeHealthTest {
    private static final Optional<Fault> FAULT =
            Optional.of(new Fault.Unavailable(Phrase.of("why"), Phrase.of("wait")));

    @Test
    void drainedNodeTakesDurableWrites() {
        NodeHealth health =
                new NodeHealth(
                        Optional::empty,
                        Optional::empty,
                        Optional::empty,
                        () -> FAULT,
                        List::of,
                        () -> "a:1");

        assertThat(health.durableCode()).isEqualTo(200);
        assertThat(new String(health.all(false), UTF_8))
                .contains("DEGRADED", "readiness", "why")
                .doesNotContain("durable");
    }

    @Test
    void saysWhichWritesAreRefused() {
        NodeHealth health =
                new NodeHealth(
                        () -> FAULT,
                        () -> Optional.of(NodeHealth.Part.LOG),
                        Optional::empty,
                        Optional::empty,
                        List::of,
                        () -> "a:1");

        assertThat(health.durableCode()).isEqualTo(503);
        assertThat(new String(health.durable(false), UTF_8)).contains("\"only\":\"services, ");
        assertThat(health.limitation().orElseThrow()).contains("refuses writes of services, ");
    }

    @Test
    void addsTheChineseCauseOnlyOnRequest() {
        Optional<Fault> fault =
                Optional.of(
                        new Fault.NoLeader(
                                new Phrase("a vote is running", "正在选举"),
                                new Phrase("wait", "请稍候")));
        NodeHealth health =
                new NodeHealth(
                        () -> fault,
                        Optional::empty,
                        Optional::empty,
                        Optional::empty,
                        List::of,
                        () -> "a:1");

        assertThat(new String(health.durable(true), UTF_8))
                .contains("\"causeZh\":\"没有 Leader：正在选举；请稍候\"");
        assertThat(new String(health.all(false), UTF_8)).doesNotContain("causeZh");
    }
}
