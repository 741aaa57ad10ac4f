package dev.pharos.server.spi.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NamedRefusalsTest {
    private final NamedRefusals refusals =
            new NamedRefusals(Optional.of(new NodeAddress("10.0.0.1", 8848)));

    @Test
    void namesThisNodeUnlessOneIsNamed() {
        assertThat(
                        refusals.name(
                                        new Fault.Unavailable(
                                                Phrase.of("the database is away"),
                                                Phrase.of("wait")))
                                .message())
                .isEqualTo("node 10.0.0.1:8848: the database is away; wait");
        assertThat(refusals.name(new Fault.Busy(Phrase.of("the queue"), 1)).message())
                .startsWith("node 10.0.0.1:8848: the queue");
        Fault ofLeader =
                new Fault.Unavailable(
                        Phrase.of("node 10.0.0.2:8848: its disk is full"), Phrase.of("make room"));
        assertThat(refusals.name(ofLeader)).isEqualTo(ofLeader);
    }
}
