package dev.pharos.server.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LanguageTest {
    @Test
    void followsTheFirstVariableThatIsSet() {
        assertThat(TerminalLanguage.of(Map.of())).isEqualTo(Language.ENGLISH);
        assertThat(TerminalLanguage.of(Map.of("LC_ALL", "", "LANG", "zh_CN.UTF-8")))
                .isEqualTo(Language.CHINESE);
        assertThat(TerminalLanguage.of(Map.of("PHAROS_LANGUAGE", "en", "LC_ALL", "zh_CN")))
                .isEqualTo(Language.ENGLISH);
    }

    @Test
    void staysEnglishInATerminalThatWouldGarbleUtf8() {
        assertThat(TerminalLanguage.of(Map.of("LANG", "zh_CN.GBK"))).isEqualTo(Language.ENGLISH);
    }

    @Test
    void alignsColumnsWithChineseText() {
        TextTable table = new TextTable(new Phrase("NAME", "名称"), "ID");
        table.row("abcde", 1);
        StringWriter out = new StringWriter();
        table.print(new PrintWriter(out), Language.CHINESE);
        assertThat(out.toString().lines()).containsExactly("名称   ID", "abcde  1");
    }
}
