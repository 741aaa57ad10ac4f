package dev.pharos.server.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MessageBindingTest {
    record Inner(boolean isOn, Phrase reason) {
        public boolean isDerived() {
            return true;
        }
    }

    record Outer(
            @JsonUnwrapped ConfigKey key,
            @JsonUnwrapped AuditStamp stamp,
            @JsonUnwrapped Inner inner,
            Optional<Phrase> note,
            @JsonSetter(nulls = Nulls.SET) @Nullable String refusal,
            List<ServiceName> services,
            Map<String, String> metadata,
            Duration waitMillis) {}

    private static final Outer FULL =
            new Outer(
                    new ConfigKey(Namespace.PUBLIC, "G", "d"),
                    new AuditStamp(new Author("ann", "ip"), 7),
                    new Inner(true, new Phrase("why", "translated")),
                    Optional.empty(),
                    null,
                    List.of(new ServiceName(Namespace.ofId("dev"), "G", "s")),
                    new TreeMap<>(Map.of("a", "1", "aZh", "2")),
                    Duration.ofSeconds(1));

    @Test
    void writesEachComponentAsAField() {
        assertThat(written(FULL).textMap())
                .containsExactlyInAnyOrderEntriesOf(
                        Json.parse(
                                        """
                                        {"namespaceId": "public", "groupName": "G", "dataId": "d",
                                         "user": "ann", "ip": "ip", "connectionIp": "ip",
                                         "at": 7, "isOn": true,
                                         "reason": "why", "reasonZh": "translated",
                                         "services": [{"namespaceId": "dev", "groupName": "G",
                                           "serviceName": "s"}],
                                         "metadata": {"a": "1", "aZh": "2"}, "waitMillis": 1000}
                                        """)
                                .textMap());
        assertThat(written(FULL).names()).contains("refusal").doesNotContain("note");
    }

    @Test
    void readsWhatItHasWritten() {
        assertThat(written(FULL).as(Outer.class)).isEqualTo(FULL);
    }

    @Test
    void readsTheResponsesOfOlderAndNewerNodes() {
        Outer read = Json.parse("{\"note\": \"English\", \"added\": [1]}").as(Outer.class);

        assertThat(read.note()).contains(Phrase.of("English"));
        assertThat(read.inner()).isEqualTo(new Inner(false, Phrase.EMPTY));
        assertThat(read.key().dataId()).isEmpty();
        assertThat(read.services()).isEmpty();
        assertThat(read.metadata()).isEmpty();
    }

    @Test
    void readsATextBeyondJacksonsDefaultLimit() {
        String text = "x".repeat(20_000_001);

        assertThat(new JsonObject(Map.of("dataId", text)).as(ConfigKey.class).dataId().length())
                .isEqualTo(text.length());
    }

    @Test
    void refusesAFieldOfTheWrongType() {
        assertThatThrownBy(() -> Json.parse("{\"services\": 1}").as(Outer.class))
                .isInstanceOf(InvalidJsonException.class);
    }

    private static JsonObject written(Record message) {
        return Json.parse(JsonWriter.object(json -> json.members(message)));
    }
}
