package dev.pharos.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class NamespaceTest {
    @Test
    void acceptsEverySpellingOfThePublicNamespace() {
        for (String spelling : new String[] {null, "", " ", "public", "PUBLIC", "null"}) {
            assertThat(Namespace.of(spelling)).as("%s", spelling).isEqualTo(Namespace.PUBLIC);
        }
        assertThat(Namespace.of("public-1").isPublic()).isFalse();
    }

    @Test
    void acceptsOnlyAnAbsentNameAsPublicForServices() {
        for (String spelling : new String[] {null, "", " ", "public"}) {
            assertThat(Namespace.ofServices(spelling)).isEqualTo(Namespace.PUBLIC);
        }
        for (String id : new String[] {"PUBLIC", "Public", "null", "NULL"}) {
            assertThat(Namespace.ofServices(id).id()).isEqualTo(id);
        }
    }

    @Test
    void ordersServicesByNamespaceGroupAndName() {
        ServiceName first = new ServiceName(new Namespace("a"), "z", "z");
        ServiceName second = new ServiceName(new Namespace("b"), "a", "b");
        ServiceName third = new ServiceName(new Namespace("b"), "a", "c");
        assertThat(first).isLessThan(second);
        assertThat(second).isLessThan(third);
        assertThat(second.grouped()).isEqualTo("a@@b");
    }

    /** A database would give such a namespace back as the public one, past its protection. */
    @Test
    void blanksDoNotMakeAnotherNamespaceOfThePublicOne() {
        assertThat(List.of(Namespace.of("null "), Namespace.of(" PUBLIC")))
                .containsOnly(Namespace.PUBLIC);
    }
}
