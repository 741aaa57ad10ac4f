package dev.pharos.server.cli.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class ContentFileTest {
    private static ContentFile withEncoding(String name) {
        return CommandLine.populateCommand(new ContentFile(), "--encoding", name);
    }

    @ParameterizedTest
    @CsvSource({
        "GBK, GBK, name: 订单服务",
        "GBK, UTF-8, plain",
        "UTF-8, UTF-8, café",
        "windows-1252, windows-1252, café"
    })
    void fileOfAFolderKeepsItsText(String option, String saved, String text) throws IOException {
        byte[] bytes = text.getBytes(Charset.forName(saved));
        assertThat(withEncoding(option).decodeOneOfMany("a.yml", bytes)).isEqualTo(text);
    }

    @Test
    void fileOfAFolderWithTwoPlausibleReadingsIsRefused() {
        assertThatThrownBy(
                        () -> withEncoding("GBK").decodeOneOfMany("a.yml", "café".getBytes(UTF_8)))
                .hasMessageStartingWith("a.yml is valid both in UTF-8 and in GBK");
    }

    @Test
    void utf16WithoutAMarkNeedsTheOption() throws IOException {
        byte[] bytes = "a=1".getBytes(Charset.forName("UTF-16LE"));

        assertThatThrownBy(() -> new ContentFile().decodeOneOfMany("a", bytes))
                .hasMessageContaining("--encoding");
        assertThat(withEncoding("UTF-16LE").decodeOneOfMany("a", bytes)).isEqualTo("a=1");
    }

    @Test
    void aMarkedUtf8FileIsNotGarbledByTheOption(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.yml"), "\uFEFFname: café1");

        assertThat(withEncoding("GBK").read(file)).isEqualTo("\uFEFFname: café1");
    }

    @Test
    void aByteOrderMarkWinsOverTheOption(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.yml"), "café", Charset.forName("UTF-16"));

        assertThat(withEncoding("GBK").read(file)).isEqualTo("café");
    }
}
