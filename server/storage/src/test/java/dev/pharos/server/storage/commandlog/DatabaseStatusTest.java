package dev.pharos.server.storage.commandlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.WaitRule;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DatabaseStatusTest {
    private static final Duration QUICK = Duration.ofMillis(100);
    private static final Duration SLOW = Duration.ofSeconds(3);

    private final ManualRuntime runtime = new ManualRuntime();
    private final WaitRule rule = new WaitRule(runtime, Duration.ofSeconds(10));
    private final DatabaseStatus status = new DatabaseStatus(runtime, rule);

    @BeforeEach
    void writeQuickly() {
        status.begins();
        runtime.pass(QUICK);
        status.works("db:3306");
        status.rests();
        assertThat(status.refusal()).isEmpty();
    }

    @Test
    void doesNotBlameTheDatabaseForAPauseOfTheNode() {
        var wait = rule.begin(Deadline.CLIENT);
        status.begins();
        runtime.pause(Duration.ofMinutes(1));
        assertThat(status.refusal(wait)).isEmpty();
        assertThat(status.finding()).isEmpty();
    }

    @Test
    void doesNotBlameTheDatabaseForWorkBetweenTwoStatements() {
        status.begins();
        status.answered();
        runtime.pass(SLOW);
        assertThat(status.finding()).isEmpty();

        status.sends(Duration.ZERO);
        runtime.pass(SLOW);
        status.answered();
        assertThat(status.finding()).isPresent();
    }

    @Test
    void holdsWritesUntilTheirDeadlineUnlessTheOutageLasts() {
        failWith(new SQLException("Connection refused", "08000", -1));
        var wait = rule.begin(Deadline.CLIENT);
        runtime.pass(Deadline.CLIENT.time().minus(QUICK));
        assertThat(status.refusal(wait)).isEmpty();
        runtime.pass(QUICK);
        assertThat(status.refusal(wait).orElseThrow().message()).contains("Connection refused");

        runtime.pass(WaitRule.LASTING_OUTAGE);
        assertThat(status.refusal(rule.begin(Deadline.CLIENT))).isPresent();
    }

    @Test
    void namesTheLockOfAnotherSession() {
        var wait = rule.begin(Deadline.CLIENT);
        status.begins();
        runtime.pass(Duration.ofSeconds(2));
        status.waitsForLock();
        runtime.pass(Duration.ofSeconds(1));
        assertThat(status.refusal(wait).orElseThrow().message()).contains("holds the lock");
        assertThat(status.finding()).isEmpty();
    }

    @Test
    void callsAClosedConnectionUnreachable() {
        assertThat(failWith(new SQLException("Connection is closed", "08000", 1220)).name())
                .isEqualTo("database-unreachable");
    }

    @Test
    void refusesWritesBetweenTwoSlowAnswers() {
        status.begins();
        runtime.pass(SLOW);
        assertThat(status.refusal()).isPresent();
        status.asks();
        runtime.pass(QUICK);
        assertThat(status.refusal()).as("after the first answer").isPresent();
        runtime.pass(SLOW);
        status.works("db:3306");
        status.rests();
        assertThat(status.refusal()).as("after the second answer").isPresent();
    }

    @Test
    void tellsAWrongPasswordFromADatabaseThatIsDown() {
        assertThat(failWith(new SQLException("Access denied", "28000", 1045)).remedy())
                .contains("db.user", "db.password");
        assertThat(failWith(new SQLException("Connection refused", "08000", -1)).name())
                .isEqualTo("database-unreachable");
        assertThat(failWith(SqlErrors.readOnly(Dialect.MYSQL)).name())
                .isEqualTo("database-unusable");
        assertThat(status.refusal().orElseThrow().message()).doesNotContain("reads");

        status.works("db:3306");
        assertThat(status.finding()).isEmpty();
        status.begins();
        runtime.pass(SLOW);
        assertThat(status.finding().map(Finding::name)).contains("database-unreachable");
    }

    private Finding failWith(SQLException failure) {
        status.fails(SqlErrors.findingOf(failure), Phrase.of("db:3306: " + failure.getMessage()));
        return status.finding().orElseThrow();
    }

    @Test
    void acceptsWritesAgainAfterQuickAnswers() {
        status.begins();
        runtime.pass(SLOW);
        status.asks();
        status.works("db:3306");
        status.rests();
        status.begins();
        runtime.pass(QUICK);
        status.works("db:3306");
        status.rests();
        assertThat(status.refusal()).isEmpty();
    }
}
