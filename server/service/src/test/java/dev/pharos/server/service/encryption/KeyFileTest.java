package dev.pharos.server.service.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Key files as people save them, and the stored form of a content. */
final class KeyFileTest {
    private static final ConfigKey NAME = new ConfigKey(Namespace.PUBLIC, "g", "cipher-a");
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String ID = "8adc89f9";
    private static final ConfigContent CLEAR = ConfigContent.of("密码: hunter2", "yaml", "");

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsMarksLineEndsAndComments(String encoding) throws IOException {
        String text = "\uFEFF# production\r\n\r\n  " + KEY + " # since spring\r\n";
        assertThat(read(text, encoding).ids()).containsExactly(ID);
    }

    @Test
    void keepsItsKeysWhileALineIsWrong() throws IOException {
        KeyFile keys = read(KEY, "UTF-8");
        Files.writeString(folder.resolve("keys"), KEY + "\nhunter2");

        assertThat(keys.read()).isFalse();
        assertThat(keys.problem().orElseThrow().english())
                .contains("line 2")
                .doesNotContain("hunter2");
        assertThat(keys.ids()).containsExactly(ID);
    }

    /** The expected text is from another implementation of the format, and must never change. */
    @Test
    void keepsTheStoredForm() throws IOException {
        KeyFile keys = read(KEY, "UTF-8");
        ConfigContent stored = keys.encrypt(ID, NAME, CLEAR);

        assertThat(stored.text())
                .isEqualTo(
                        "pharos-aes-gcm:"
                                + ID
                                + ":q8uVyGwjvl8V/hSg2w2y3hqsnB09tuXVt/59Scgs8mgWV8GuN6GdNu0U7Q==");
        assertThat(keys.apply(NAME, stored)).isEqualTo(CLEAR);
    }

    @Test
    void noticesEveryCutAndEveryChangedCharacter() throws IOException {
        KeyFile keys = read(KEY, "UTF-8");
        String stored = keys.encrypt(ID, NAME, CLEAR).text();
        for (int at = stored.lastIndexOf(':') + 1; at < stored.length() - 3; at++) {
            String changed =
                    stored.substring(0, at)
                            + (stored.charAt(at) == 'A' ? 'B' : 'A')
                            + stored.substring(at + 1);
            for (String damaged : List.of(changed, stored.substring(0, at))) {
                assertThat(keys.apply(NAME, CLEAR.withText(damaged)).isReadable()).isFalse();
            }
        }
    }

    private KeyFile read(String text, String encoding) throws IOException {
        KeyFile keys =
                new KeyFile(
                        Optional.of(
                                Files.writeString(
                                        folder.resolve("keys"), text, Charset.forName(encoding))));
        keys.read();
        return keys;
    }
}
