package dev.pharos.server.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DatabaseOutageTest {
    private static final String ERROR = "the database a:1 takes no writes: refused";
    private static final Phrase REFUSAL = Phrase.of(ERROR + "; use another node");

    @Test
    void refersToTheFindingInsteadOfRepeatingItsError() {
        JsonObject own = finding("database-unreachable", ERROR);
        DatabaseOutage outage = DatabaseOutage.in(List.of(own));

        assertThat(outage.shorten(REFUSAL).english())
                .isEqualTo("see the finding database-unreachable below");
        assertThat(outage.isRepeatedBy(finding("node-in-trouble", "node b:1: " + REFUSAL)))
                .isTrue();
        assertThat(outage.isRepeatedBy(own)).isFalse();
    }

    @Test
    void keepsOtherProblems() {
        DatabaseOutage outage = DatabaseOutage.in(List.of(finding("database-unreachable", ERROR)));

        assertThat(outage.shorten(Phrase.of("no space left"))).hasToString("no space left");
        assertThat(outage.isRepeatedBy(finding("node-in-trouble", "no space left"))).isFalse();
        assertThat(DatabaseOutage.in(List.of()).shorten(REFUSAL)).isEqualTo(REFUSAL);
    }

    private static JsonObject finding(String name, String cause) {
        return Json.parse("{\"name\":\"%s\",\"cause\":\"%s\"}".formatted(name, cause));
    }
}
