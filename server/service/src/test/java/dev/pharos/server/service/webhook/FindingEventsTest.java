package dev.pharos.server.service.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import org.junit.jupiter.api.Test;

final class FindingEventsTest {
    @Test
    void neverQuotesTheError() {
        assertThat(cause(FindingKind.DATABASE_UNREACHABLE, "secret: Connection refused"))
                .isEqualTo(
                        FindingKind.DATABASE_UNREACHABLE
                                .cause()
                                .headline()
                                .plus(
                                        new Phrase(
                                                "; run `pharos doctor` for details",
                                                "；详情见 `pharos doctor`")));
        assertThat(cause(FindingKind.DATABASE_UNREACHABLE, "secret").english())
                .startsWith("the database is unreachable")
                .doesNotContain("secret");
        assertThat(cause(FindingKind.DATABASE_UNUSABLE, "secret"))
                .hasToString(
                        "the database accepts no writes, so configurations cannot be changed; run"
                                + " `pharos doctor` for details");
    }

    private static Phrase cause(FindingKind kind, String reason) {
        return FindingEvents.cause(kind.at("db").with("reason", reason));
    }
}
