package dev.pharos.server.api.endpoint;

import static dev.pharos.server.api.endpoint.EndpointCalls.value;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FieldTest {
    @Test
    void trimsTextAndTakesABlankOneForAbsent() {
        assertThat(value(text("a").optional(), "/v3?a=+x+")).contains("x");
        assertThat(value(text("b").optional(), "/v3?b=++")).isEmpty();
        assertThat(value(text("b").formerly("a").required(), "/v3?a=x&b=++")).isEqualTo("x");
        assertThatThrownBy(() -> value(text("b").required(), "/v3?b=++"))
                .isInstanceOf(FaultException.class)
                .hasMessage("b: missing (expected: a value)");
    }

    @Test
    void keepsOtherValuesAsSent() {
        assertThat(value(exact("a").or("none"), "/v3?a=+x")).isEqualTo(" x");
        assertThat(value(exact("a").or("none"), "/v3?a=")).isEqualTo("none");
        assertThat(value(raw("a").or("none"), "/v3?a=")).isEmpty();
    }

    @Test
    void joinsValuesOfOneNameOnlyForLists() {
        assertThat(value(Field.list("a").required(), "/v1/cs?a=x&a=y&a=x")).isEqualTo("x,y");
        assertThat(value(text("a").required(), "/v1/cs?a=x&a=x")).isEqualTo("x");
        assertThatThrownBy(() -> value(text("a").required(), "/v2/cs?a=x&a=y"))
                .hasMessageContaining("with different values");
    }

    @Test
    void readsFlagsByTheRulesOfTheApi() {
        assertThat(value(text("a").flag().or(false), "/v1/ns?a=Yes")).isTrue();
        assertThat(value(text("a").flag().or(true), "/v1/ns?a=maybe")).isFalse();
        assertThat(value(text("a").flag().or(true), "/v1/ns")).isTrue();
        assertThat(value(text("a").plainFlag().or(true), "/v1/ns?a=Yes")).isFalse();
        assertThat(value(text("a").strictFlag().or(false), "/v1/ns?a=1")).isTrue();
        assertThat(value(text("a").flag().or(true), "/v3?a=off")).isFalse();
        assertThatThrownBy(() -> value(text("a").flag().or(true), "/v3?a=maybe"))
                .hasMessage("a: maybe (expected: true or false)");
        assertThatThrownBy(() -> value(text("a").strictFlag().or(true), "/v1/ns?a=maybe"))
                .isInstanceOf(FaultException.class);
    }

    @Test
    void namesTheExpectedFormatOfNumbers() {
        assertThat(value(text("n").integer().required(), "/v3?n=12")).isEqualTo(12);
        assertThat(value(text("port").integerOr(3).required(), "/v3?port=80a")).isEqualTo(3);
        assertThatThrownBy(() -> value(text("port").integer().required(), "/v3?port=80a"))
                .hasMessageStartingWith("port: 80a (expected: ");
        assertThatThrownBy(() -> value(text("n").integer(0, 9).or(1), "/v3?n=10"))
                .hasMessage("n: 10 (expected: 0..9)");
        for (String none : List.of("heavy", "NaN", "Infinity", "-1e999")) {
            assertThatThrownBy(() -> value(text("weight").decimal().or(1.0), "/v3?weight=" + none))
                    .hasMessage("weight: " + none + " (expected: a number)");
        }
    }

    @Test
    void hasAnotherNameInOneApi() {
        Param<String> group = text("groupName").required().in(Api.V2, text("group").required());
        assertThat(value(group, "/v2/cs?group=a&groupName=b")).isEqualTo("a");
        assertThat(value(group, "/v3/admin?group=a&groupName=b")).isEqualTo("b");
    }
}
