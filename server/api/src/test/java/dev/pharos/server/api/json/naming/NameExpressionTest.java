package dev.pharos.server.api.json.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import org.junit.jupiter.api.Test;

final class NameExpressionTest {
    @Test
    void matchesAnywhereInTheName() {
        assertThat(matches("", "g@@orders")).isTrue();
        assertThat(matches("rder", "g@@orders")).isTrue();
        assertThat(matches("o.d", "g@@orders")).isTrue();
        assertThat(matches("^orders", "g@@orders")).isFalse();
        assertThat(matches("orders|users", "g@@users")).isTrue();
        assertThat(matches("Orders", "g@@orders")).isFalse();
    }

    @Test
    void refusesAMalformedExpressionWithItsReason() {
        assertThatThrownBy(() -> new NameExpression("expr", "a("))
                .isInstanceOf(FaultException.class)
                .hasMessageStartingWith("expr: a( (expected: a regular expression; ");
        assertThatThrownBy(() -> new NameExpression("expr", "a".repeat(513)))
                .hasMessage("expr: 513 (expected: at most 512)");
    }

    @Test
    void stopsAnExpressionThatBacktracksTooLong() {
        NameExpression endless = new NameExpression("expr", "(a+)+b");
        assertThatThrownBy(() -> endless.test("a".repeat(500)))
                .isInstanceOf(FaultException.class)
                .hasMessageContaining("too slow to match");
    }

    private static boolean matches(String expression, String name) {
        return new NameExpression("expr", expression).test(name);
    }
}
