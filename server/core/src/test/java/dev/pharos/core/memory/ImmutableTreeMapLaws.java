package dev.pharos.core.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Properties over random changes; {@code -Dseed=} repeats a failure. */
final class ImmutableTreeMapLaws {
    private static final int CHANGES = 200;
    private static final int KEYS = 60;

    @Test
    void equalsATreeMap() {
        Seeds.each(
                random -> {
                    TreeMap<Integer, String> model = new TreeMap<>();
                    ImmutableTreeMap<Integer, String> map = ImmutableTreeMap.empty();
                    for (int i = 0; i < CHANGES; i++) {
                        ImmutableTreeMap<Integer, String> before = map;
                        List<String> were = List.copyOf(map.values());
                        map = changed(random, map, model, i);
                        assertThat(before.values()).as("the original").isEqualTo(were);
                    }
                    assertThat(map.values()).containsExactlyElementsOf(model.values());
                    assertThat(map.size()).isEqualTo(model.size());
                    for (int key = 0; key < KEYS; key++) {
                        assertThat(map.get(key).orElse("")).isEqualTo(model.getOrDefault(key, ""));
                        Map.Entry<Integer, String> ceiling = model.ceilingEntry(key);
                        assertThat(map.ceiling(key).orElse(""))
                                .isEqualTo(ceiling == null ? "" : ceiling.getValue());
                    }
                    List<String> values = List.copyOf(model.values());
                    for (int i = 0; i < values.size(); i++) {
                        assertThat(map.values().get(i)).isEqualTo(values.get(i));
                    }
                });
    }

    @Test
    void reportsAllDifferences() {
        Seeds.each(
                random -> {
                    TreeMap<Integer, String> model = new TreeMap<>();
                    ImmutableTreeMap<Integer, String> one = ImmutableTreeMap.empty();
                    for (int i = 0; i < CHANGES; i++) {
                        one = changed(random, one, model, i);
                    }
                    TreeMap<Integer, String> was = new TreeMap<>(model);
                    ImmutableTreeMap<Integer, String> other = one;
                    for (int i = random.nextInt(10); i > 0; i--) {
                        other = changed(random, other, model, CHANGES + i);
                    }
                    List<String> expected = new ArrayList<>();
                    for (int key = 0; key < KEYS; key++) {
                        if (!Objects.equals(was.get(key), model.get(key))) {
                            expected.add(was.get(key) + ">" + model.get(key));
                        }
                    }
                    TreeMap<Integer, String> before = new TreeMap<>();
                    TreeMap<Integer, String> after = new TreeMap<>();
                    one.compare(other, before::put, after::put);
                    TreeMap<Integer, String> keys = new TreeMap<>(before);
                    keys.putAll(after);
                    assertThat(keys.keySet().stream().map(k -> before.get(k) + ">" + after.get(k)))
                            .containsExactlyElementsOf(expected);
                });
    }

    @Test
    void staysBalancedWhenKeysAreInOrder() {
        ImmutableTreeMap<Integer, Integer> map = ImmutableTreeMap.empty();
        for (int i = 0; i < 1 << 17; i++) {
            map = map.with(i, i);
        }
        int[] compared = {0};
        map.compare(map.with(5, -5), (_, _) -> compared[0]++, (_, _) -> compared[0]++);
        assertThat(compared[0]).isEqualTo(2);
        for (int i = 0; i < 1 << 17; i += 2) {
            map = map.without(i);
        }
        assertThat(map.size()).isEqualTo(1 << 16);
        assertThat(map.values().get(10)).isEqualTo(21);
    }

    private static ImmutableTreeMap<Integer, String> changed(
            Random random,
            ImmutableTreeMap<Integer, String> map,
            Map<Integer, String> model,
            int i) {
        int key = random.nextInt(KEYS);
        if (random.nextInt(3) == 0) {
            model.remove(key);
            return map.without(key);
        }
        model.put(key, "v" + i);
        return map.with(key, "v" + i);
    }
}
