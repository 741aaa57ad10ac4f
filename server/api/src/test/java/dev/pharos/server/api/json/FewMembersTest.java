package dev.pharos.server.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FewMembersTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 8, 9, 16, 17, 40})
    void keepsTheOrderAndTheLastValueOfARepeatedName(int size) {
        List<String> names = IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
        String fields =
                names.stream().map(name -> '"' + name + "\":1,").collect(Collectors.joining());

        JsonObject parsed = Json.parse("{" + fields + "\"n0\":2}");

        assertThat(parsed.names()).containsExactlyElementsOf(names);
        assertThat(parsed.integer("n0", 0)).isEqualTo(2);
        assertThat(parsed.has(names.getLast())).isTrue();
        assertThat(parsed.has("other")).isFalse();
    }
}
