package dev.pharos.server.settings;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads variants of one file as different editors and keyboards produce them. */
final class PropertiesFileTest {
    private static final String CLEAN =
            """
            # 注册中心
            server.port=28850

            server.servlet.contextPath = /reg
            maxContent: 2KB
            nacos.naming.expireInstance=false
            """;

    @TempDir private Path folder;

    @Test
    void readsAllEncodings() throws Exception {
        for (Charset encoding : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            hasAll(("\uFEFF" + CLEAN).getBytes(encoding));
        }
        hasAll(CLEAN.getBytes(Charset.forName("GBK")));
    }

    @Test
    void refusesAValueThatIsNotUtf8() throws IOException {
        Path file = write("db.password=密码".getBytes(Charset.forName("GBK")));

        assertThatThrownBy(() -> PropertiesFile.read(file))
                .hasMessageContainingAll("db.password", "save the file as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=：",
                "=＝",
                "=\u00A0=\u00A0",
                "=\u3000＝\u3000",
                "KB=KB\u00A0",
                "KB=\u3000KB",
                "2=２",
                "false=off",
                "false=No",
                "#=＃",
                "\n=\r\n",
                "\n=\r",
                "/reg=\\\n    /reg",
                "/reg=\\u002freg",
                "/reg=${NOT_SET:/reg}",
                "28850=${PORT:28850}",
                "\nserver=\n\uFEFFserver",
                "\nserver=\n\u00A0server"
            })
    void readsVariantsOfSeparatorsSpacesAndLineEnds(String change) throws Exception {
        int middle = change.startsWith("=") ? 0 : change.indexOf('=');
        String from = middle == 0 ? "=" : change.substring(0, middle);
        hasAll(CLEAN.replace(from, change.substring(middle + 1)).getBytes(UTF_8));
    }

    @Test
    void remembersTheLineOfEachKey() throws Exception {
        SettingSource source =
                PropertiesFile.read(write("a=1\\\n  2\r\n\n#\\\nb=3\r\r\nb 4".getBytes(UTF_8)));

        assertThat(source.entries())
                .containsExactly(
                        new SettingSource.Entry("a", "12", 1),
                        new SettingSource.Entry("b", "3", 5),
                        new SettingSource.Entry("b", "4", 7));
    }

    @Test
    void errorNamesFileLineKeyAndCause() throws Exception {
        refuses("pharos.logs=C:\\users\\log", "pharos.logs: \\u without hex digits (expected: ");
        refuses("pharos.logs=D:\\logs", "pharos.logs: D:logs (expected: a path with / ");
        refuses("pharos.logs=D:\\temp", "pharos.logs: D:\\u0009emp (expected: a path with / ");
        refuses("maxContent=2KB\0\0", "maxContent: NUL characters in the line (expected: text)");
        refuses("server.port=88 48", "server.port: 88 48 (expected: a whole number, ");
        refuses("pharos.colour=blue", "pharos.colour: unknown setting, ");
    }

    @Test
    void masksSecretsInMessages() throws Exception {
        Path file = write("pharos.cluster.secret=abc${NOT_SET}".getBytes(UTF_8));

        assertThatThrownBy(() -> LoadedSettings.of(List.of(PropertiesFile.read(file))))
                .hasMessageStartingWith("pharos.cluster.secret: ****** (expected: NOT_SET set ");
    }

    private void refuses(String line, String beginning) throws IOException {
        Path file = write(("# a comment\n" + line + "\n").getBytes(UTF_8));

        assertThatThrownBy(() -> LoadedSettings.of(List.of(PropertiesFile.read(file))))
                .isInstanceOf(SettingException.class)
                .hasMessageStartingWith(beginning)
                .hasMessageContaining("in " + file + " line 2")
                .message()
                .doesNotContain("\n", "\0", "\t");
    }

    private void hasAll(byte[] content) throws IOException, SettingException {
        Settings settings =
                LoadedSettings.of(List.of(PropertiesFile.read(write(content)))).settings();

        assertThat(settings.of(SettingKeys.PORT)).isEqualTo(28850);
        assertThat(settings.of(SettingKeys.CONTEXT_PATH)).isEqualTo("/reg");
        assertThat(settings.of(SettingKeys.CONTENT_MAX)).isEqualTo(2048L);
        assertThat(settings.of(SettingKeys.EXPIRE_INSTANCE)).isFalse();
    }

    private Path write(byte[] content) throws IOException {
        return Files.write(folder.resolve("application.properties"), content);
    }
}
