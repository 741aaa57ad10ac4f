package dev.pharos.core.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Properties over random metadata; {@code -Dseed=} repeats a failure. */
final class InstanceMetadataLaws {
    @Test
    void equalsATreeMap() {
        Seeds.each(
                random -> {
                    Map<String, String> given = new HashMap<>();
                    for (int i = random.nextInt(8); i > 0; i--) {
                        given.put("k" + random.nextInt(12), "v".repeat(random.nextInt(300)));
                    }
                    TreeMap<String, String> model = new TreeMap<>(given);

                    Map<String, String> copy = InstanceMetadata.copyOf(given);
                    given.clear();

                    assertThat(copy)
                            .isEqualTo(model)
                            .hasSameHashCodeAs(model)
                            .containsExactlyEntriesOf(model);
                    for (int key = 0; key < 12; key++) {
                        assertThat(copy.get("k" + key)).isEqualTo(model.get("k" + key));
                    }
                });
    }

    /** "Aa" and "BB" have the same hash code, and so the same place in the cache. */
    @Test
    void neverSharesUnequalValues() {
        Map<String, String> one = InstanceMetadata.copyOf(Map.of("k", "Aa"));
        Map<String, String> other = InstanceMetadata.copyOf(Map.of("k", "BB"));

        assertThat(one).containsExactly(Map.entry("k", "Aa"));
        assertThat(other).containsExactly(Map.entry("k", "BB"));
    }
}
