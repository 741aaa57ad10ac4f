package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CipherAssetLevelTest {
    /**
     * A command that 0.5.0 can write must keep its level. Its replay would otherwise allow all new
     * commands.
     */
    @ParameterizedTest
    @CsvSource({
        "SKILL.md, clear, 1",
        "cipher-a, pharos-aes-gcm:x, 1",
        "SKILL.md, pharos-aes-gcm:x, 6"
    })
    void needsTheNewLevelOnlyForAContentThatOlderNodesCannotDecrypt(
            String dataId, String text, int level) {
        var key = new ConfigKey(Namespace.PUBLIC, "skill_enc.6369706865722d78__enc.7631", dataId);
        var publish =
                new ConfigCommand.Publish(
                        key,
                        ConfigContent.of(text, "", ""),
                        ConfigMetadata.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        new Author("", ""),
                        0);
        assertThat(publish.declaration().level().number()).isEqualTo(level);
    }
}
