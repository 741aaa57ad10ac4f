package dev.pharos.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.link.LinkView.Synced;
import dev.pharos.core.link.LinkView.Synced.Phase;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A write of a link can take effect after the link has planned other writes. */
final class SyncedTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "G", "app.yaml");

    private static Synced importing(String last, String next) {
        return new Synced(KEY, last, Phase.IMPORTING, next);
    }

    @Test
    void recognizesALateRemovalAfterTheSourceHasPublishedAgain() {
        Synced record = importing("a", "").followedBy(importing("a", "b"));

        assertThat(record.allowsReplacing("", true)).isTrue();
        assertThat(record.allowsReplacing("b", true)).isTrue();
        assertThat(record.allowsReplacing("edited", true)).isFalse();
        assertThat(record.allowsReplacing("", false)).as("on the other side").isFalse();
    }

    @Test
    void recognizesALateCopyAfterBothSidesWereEqual() {
        Synced record = importing("", "a").followedBy(Synced.equal(KEY, ""));

        assertThat(record.allowsReplacing("a", true)).isTrue();
        assertThat(record.followedBy(Synced.equal(KEY, ""))).isEqualTo(record);
    }

    @Test
    void forgetsTheAttemptsButNotTheMarksOnceTheTargetHasChanged() {
        Synced record =
                importing("a", "")
                        .withReplaced(List.of("i"))
                        .followedBy(importing("a", "b"))
                        .followedBy(Synced.equal(KEY, "b"));

        assertThat(record).isEqualTo(Synced.equal(KEY, "b").withReplaced(List.of("i")));
    }

    @Test
    void storesNothingNewForARepeatedAttempt() {
        Synced record = importing("a", "b").followedBy(importing("a", "c"));

        assertThat(record.followedBy(importing("a", "c"))).isEqualTo(record);
        assertThat(record.replaced()).isEmpty();
    }

    @Test
    void keepsTheOldestAttemptsAndTheCurrentAttempt() {
        Synced record = importing("a", "v0");
        for (int i = 1; i <= 100; i++) {
            record = record.followedBy(importing("a", "v" + i));
        }

        assertThat(record.allowsReplacing("v0", true)).isTrue();
        assertThat(record.allowsReplacing("v99", true)).isFalse();
        assertThat(record.allowsReplacing("v100", true)).isTrue();
    }
}
