package dev.pharos.testkit.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class ToolsTest {
    @Test
    void aMissingToolFailsOnlyWhereToolsAreRequired() {
        assertThat(Tools.found(false, "no dig", "")).isFalse();
        assertThat(Tools.found(true, "no dig", "required")).isTrue();
        assertThatThrownBy(() -> Tools.found(false, "no dig", "required"))
                .hasMessage("a required tool is missing: no dig");
    }
}
