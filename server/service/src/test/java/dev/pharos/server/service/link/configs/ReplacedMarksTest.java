package dev.pharos.server.service.link.configs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReplacedMarksTest {
    @Test
    void recognizesVersionsThatAreOlderThanAllRememberedVersions() {
        List<String> marks = List.of("i");
        for (int second = 100; second < 200; second++) {
            marks = ReplacedMarks.plus(Optional.of("iold@" + second), marks);
        }
        List<String> kept = marks;

        assertThat(kept).hasSize(33);
        assertThat(List.of("i", "iold@100", "iold@199"))
                .allMatch(mark -> ReplacedMarks.covers(kept, mark));
        assertThat(List.of("iold@200", "iuser@199", "eold@100", "e"))
                .noneMatch(mark -> ReplacedMarks.covers(kept, mark));
    }

    @Test
    void anOldTimeAloneProvesNothingWhileAllVersionsAreRemembered() {
        assertThat(ReplacedMarks.covers(List.of("iold@100", "i"), "iuser@50")).isFalse();
    }
}
