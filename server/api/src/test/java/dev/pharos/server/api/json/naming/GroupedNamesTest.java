package dev.pharos.server.api.json.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class GroupedNamesTest {
    @ParameterizedTest
    @CsvSource({
        ", orders, DEFAULT_GROUP, orders",
        "g, orders, g, orders",
        "g, other@@orders, other, orders",
        "g, @@orders, '', orders",
        "g, other@@, other, ''",
        "g, a@@b@@c, a, b@@c",
        "g@x, orders, g@x, orders",
        "a@@b, orders, a, b@@orders",
        "a@, orders, a, @orders",
    })
    void splitsGroupAndNameAtTheFirstSeparator(
            String group, String spelling, String ofGroup, String name) {
        ServiceName service = GroupedNames.service(Namespace.PUBLIC, group, spelling);
        assertThat(service).isEqualTo(new ServiceName(Namespace.PUBLIC, ofGroup, name));
        assertThat(GroupedNames.service(Namespace.PUBLIC, null, service.grouped()))
                .isEqualTo(service);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "@@"})
    void refusesAnEmptyName(String spelling) {
        assertThatThrownBy(() -> GroupedNames.service(Namespace.PUBLIC, "g", spelling))
                .isInstanceOf(FaultException.class)
                .hasMessageContaining("serviceName");
    }

    @Test
    void refusesAnAbsentName() {
        assertThatThrownBy(() -> GroupedNames.service(Namespace.PUBLIC, null, null))
                .isInstanceOf(FaultException.class);
    }
}
