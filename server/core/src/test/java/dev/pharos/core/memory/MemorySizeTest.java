package dev.pharos.core.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All releases must compute the same sizes, because the sizes decide which rows a node trims. */
final class MemorySizeTest {
    @ParameterizedTest
    @CsvSource({"'', 48, 0", "abc, 51, 3", "aéc, 51, 4", "aĀc, 54, 4", "ab中, 54, 5", "😀, 52, 4"})
    void countsTheBytesOfAText(String text, long inMemory, long inUtf8) {
        assertThat(MemorySize.of(text)).isEqualTo(inMemory);
        assertThat(MemorySize.utf8(text)).isEqualTo(inUtf8);
    }
}
