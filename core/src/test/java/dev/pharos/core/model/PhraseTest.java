package dev.pharos.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class PhraseTest {
    private static final Phrase FILES =
            new Phrase("{count} {count:file|files} in {place}", "{place} 中有 {count} 个文件");

    @Test
    void fillsEachLanguageInItsOwnOrder() {
        assertThat(FILES.with(1, "a")).isEqualTo(new Phrase("1 file in a", "a 中有 1 个文件"));
        assertThat(FILES.with(2, new Phrase("the zip", "压缩包")))
                .isEqualTo(new Phrase("2 files in the zip", "压缩包 中有 2 个文件"));
    }

    @Test
    void keepsBracesInAValue() {
        assertThat(FILES.with(0, "{count} $1").english()).isEqualTo("0 files in {count} $1");
    }

    @Test
    void takesBothLanguagesFromAnException() {
        assertThat(Phrase.messageOf(FaultException.notFound(Fault.Topic.SERVICE, "a")))
                .isEqualTo(new Phrase("service a not found", "找不到服务 a"));
        assertThat(Phrase.messageOf(new IOException("EIO"))).isEqualTo(Phrase.of("EIO"));
    }
}
