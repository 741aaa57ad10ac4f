package dev.pharos.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which of two records names the primary. */
final class PrimaryTest {
    private static final Primary OLD = new Primary(7, 0, 3, 100, false);

    @Test
    void higherTermWins() {
        Primary next = new Primary(7, 0, 4, 200, false);
        assertThat(OLD.orNewer(next)).isEqualTo(next);
        assertThat(next.orNewer(OLD)).isEqualTo(next);
    }

    @Test
    void succeedingDatabaseWinsOnceItHasAPrimary() {
        Primary successor = new Primary(8, 7, 1, 200, false);
        assertThat(OLD.orNewer(successor)).isEqualTo(successor);
        assertThat(successor.orNewer(OLD)).isEqualTo(successor);
        assertThat(OLD.orNewer(new Primary(8, 7, 0, 0, false))).isEqualTo(OLD);
    }
}
