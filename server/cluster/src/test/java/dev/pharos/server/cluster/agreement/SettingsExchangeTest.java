package dev.pharos.server.cluster.agreement;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.cluster.agreement.SharedSetting.Secrecy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingsExchangeTest {
    private static List<SharedSetting> secret(String value) {
        return List.of(new SharedSetting("key", value, Secrecy.SECRET, true));
    }

    private static Map<String, String> compare(List<SharedSetting> own, List<SharedSetting> other) {
        SettingsExchange asking = new SettingsExchange(own);
        return asking.differences(new SettingsExchange(other).answer(asking.question()));
    }

    @ParameterizedTest
    @CsvSource({"a,a,false", "a,b,true", "a,'',true", "'',a,true", "'','',false"})
    void findsOutWhetherSecretsDiffer(String own, String other, boolean differ) {
        assertThat(compare(secret(own), secret(other)).containsKey("key")).isEqualTo(differ);
    }

    /** A listener could test guesses against any value that depends on the secret alone. */
    @Test
    void neverSendsTheSameBytesForASecret() {
        List<SharedSetting> settings = secret("hunter2");
        byte[] question = new SettingsExchange(settings).question();
        byte[] answer = new SettingsExchange(settings).answer(question);

        assertThat(new SettingsExchange(settings).question()).isNotEqualTo(question);
        assertThat(new SettingsExchange(settings).answer(question)).isNotEqualTo(answer);
        assertThat(new String(question, ISO_8859_1) + new String(answer, ISO_8859_1))
                .doesNotContain("hunter2");
    }

    @Test
    void ignoresSettingsThatOnlyOneReleaseHas() {
        SharedSetting old = new SharedSetting("old", "1", Secrecy.PUBLIC, false);
        SharedSetting added = new SharedSetting("added", "1", Secrecy.PUBLIC, false);
        SharedSetting changed = new SharedSetting("old", "2", Secrecy.PUBLIC, false);

        assertThat(compare(List.of(old, added), List.of(changed))).isEqualTo(Map.of("old", "2"));
        assertThat(compare(List.of(old), List.of(old, added))).isEmpty();
    }

    /** Every key maps the point 0 to 0, so it would seem equal to any secret. */
    @Test
    void refusesAPointOfSmallOrder() {
        assertThatThrownBy(() -> new BlindingKey().blindAgain("0"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
