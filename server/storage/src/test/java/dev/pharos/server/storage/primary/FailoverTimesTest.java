package dev.pharos.server.storage.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.connection.Server;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The time that a server gets to catch up, and the promise to leave the old primary. */
final class FailoverTimesTest {
    private static final long OLD = 1;
    private static final long NEW = 2;

    private final ManualRuntime runtime = new ManualRuntime();

    private static ServerState server(long name, long progress) {
        return new ServerState(
                0,
                new Server("s" + name, true),
                new ServerName(name, false),
                Replication.STOPPED,
                Primary.NONE,
                true,
                progress);
    }

    @Test
    void serverIsOverdueOnlyAfterItHasStoppedCatchingUp() {
        CatchUpClock clock = new CatchUpClock(runtime, Duration.ofSeconds(30));
        for (int revision = 1; revision <= 3; revision++) {
            assertThat(clock.overdue(List.of(server(NEW, revision)))).isEmpty();
            runtime.pass(Duration.ofSeconds(29));
            assertThat(clock.overdue(List.of(server(NEW, revision)))).isEmpty();
        }
        runtime.pass(Duration.ofSeconds(1));
        assertThat(clock.overdue(List.of(server(NEW, 3)))).containsExactly(0);
    }

    @Test
    void nodePromisesOnlyWhileItCannotWrite() {
        AtomicBoolean hasFailed = new AtomicBoolean();
        WritePermit permit = new WritePermit(runtime, hasFailed::get);
        assertThat(permit.grant(server(OLD, 0))).isTrue();
        assertThat(permit.promise(NEW)).isFalse();

        hasFailed.set(true);

        assertThat(permit.promise(NEW)).isTrue();
        assertThat(permit.isGranted()).isFalse();
        assertThat(permit.grant(server(NEW, 0))).isTrue();
    }

    @Test
    void promiseExcludesOtherServersUntilItEnds() {
        WritePermit permit = new WritePermit(runtime, () -> true);
        assertThat(permit.promise(NEW)).isTrue();
        runtime.pass(Duration.ofSeconds(4));
        permit.beginSurvey();
        assertThat(permit.promise(3)).isFalse();
        assertThat(permit.grant(server(OLD, 0))).isFalse();

        runtime.pass(Duration.ofSeconds(1));

        assertThat(permit.mayHaveMissedFailover()).isTrue();
        assertThat(permit.grant(server(OLD, 0))).as("chosen before the promise").isFalse();
        permit.beginSurvey();
        assertThat(permit.grant(server(OLD, 0))).isTrue();
    }
}
