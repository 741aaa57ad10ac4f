package dev.pharos.server.api.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.contact.ConnectionEnd;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientActivityTest {
    private final ClientActivity activity = new ClientActivity(Duration.ofSeconds(20), 0);

    @Test
    void noticesOneMissingHealthCheck() {
        checksAt(5, 10);
        assertThat(activity.isUnusuallySilent(second(17))).isFalse();
        assertThat(activity.isUnusuallySilent(second(18))).isTrue();
    }

    @Test
    void expectsTheNextHealthCheckLaterAfterARequest() {
        checksAt(5, 10);
        activity.recordRequest(false, second(11));
        assertThat(activity.isUnusuallySilent(second(21))).isFalse();
    }

    @Test
    void noticesThatTheFirstHealthCheckIsMissing() {
        activity.recordRequest(false, second(1));
        assertThat(activity.isUnusuallySilent(second(13))).isFalse();
        assertThat(activity.isUnusuallySilent(second(14))).isTrue();
    }

    @Test
    void acceptsLongSilenceFromAClientWithoutHealthChecks() {
        activity.recordRequest(false, second(1));
        activity.recordMessage(second(21));
        assertThat(activity.isUnusuallySilent(second(42))).isFalse();
        assertThat(activity.isUnusuallySilent(second(44))).isTrue();
    }

    @Test
    void noticesTheShutdownOfAClientWithoutHealthChecks() {
        activity.recordRequest(false, second(1));
        activity.recordGoodbye(second(18));
        assertThat(activity.classifyClose(second(18))).isEqualTo(ConnectionEnd.ORDERLY);
    }

    @Test
    void givesARedirectedClientAMinuteToMove() {
        assertThat(activity.isMoving(0)).isFalse();
        activity.recordRedirect(second(4));
        checksAt(5);
        activity.recordRequest(false, second(20));
        assertThat(activity.isMoving(second(63))).isTrue();
        assertThat(activity.isMoving(second(64))).isFalse();
    }

    @Test
    void noticesThatARedirectedClientStays() {
        activity.recordRedirect(second(4));
        checksAt(5, 10, 15);
        assertThat(activity.isMoving(second(16))).isFalse();
    }

    @Test
    void tellsAShutdownFromAKill() {
        checksAt(5, 10);
        assertThat(activity.classifyClose(second(12))).isEqualTo(ConnectionEnd.BROKEN);
        activity.recordGoodbye(second(12));
        assertThat(activity.classifyClose(second(12))).isEqualTo(ConnectionEnd.ORDERLY);
    }

    @Test
    void takesACloseAfterAnInterruptionForAReconnect() {
        checksAt(5, 10, 55, 55);
        activity.recordGoodbye(second(56));
        assertThat(activity.classifyClose(second(56))).isEqualTo(ConnectionEnd.REPLACED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void takesALateCloseForAReconnectUntilTheClientUsesTheConnectionAgain(boolean hasChecked) {
        activity.recordRequest(hasChecked, second(5));
        activity.recordMessage(second(75));
        activity.recordMessage(second(77));

        for (int at = 77; at < 120; at++) {
            activity.recordGoodbye(second(at));
            assertThat(activity.classifyClose(second(at)))
                    .as("a close at second %d", at)
                    .isEqualTo(ConnectionEnd.REPLACED);
        }
    }

    @Test
    void noticesAKillAndAShutdownOfAClientThatHasStayedAfterAnInterruption() {
        checksAt(5, 75, 80);
        assertThat(activity.classifyClose(second(85))).isEqualTo(ConnectionEnd.BROKEN);
        checksAt(85);
        activity.recordGoodbye(second(86));
        assertThat(activity.classifyClose(second(86))).isEqualTo(ConnectionEnd.ORDERLY);
    }

    @Test
    void noticesAnInterruptionBeforeTheFirstHealthCheck() {
        activity.recordRequest(false, second(1));
        activity.recordRequest(false, second(19));
        checksAt(19);
        activity.recordGoodbye(second(20));
        assertThat(activity.classifyClose(second(20))).isEqualTo(ConnectionEnd.REPLACED);
    }

    @Test
    void doesNotWaitForAFrozenClientThatIsKilled() {
        checksAt(5, 10);
        assertThat(activity.classifyClose(second(30))).isEqualTo(ConnectionEnd.BROKEN);
    }

    private void checksAt(int... seconds) {
        IntStream.of(seconds).forEach(at -> activity.recordRequest(true, second(at)));
    }

    private static long second(int number) {
        return Duration.ofSeconds(number).toNanos();
    }
}
