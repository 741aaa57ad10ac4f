package dev.pharos.server.cli.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.service.link.LinkReport.RunningLink;
import dev.pharos.server.spi.link.LinkStatus;
import org.junit.jupiter.api.Test;

/** The command line reads the links that other releases send. */
final class LinkMessagesTest {
    @Test
    void readsASilentLink() {
        RunningLink link =
                Json.parse(
                                """
                {"name": "old", "instances": "both", "namespaces": ["dev"], "services": [],
                 "state": "unknown", "failure": "no answer"}
                """)
                        .as(RunningLink.class);

        assertThat(link.options().name()).isEqualTo("old");
        assertThat(link.status().state()).isEqualTo(LinkStatus.State.UNKNOWN);
        assertThat(link.status().failure().english()).isEqualTo("no answer");
    }

    @Test
    void readsAStatusWithoutAChecklistAndWithAnUnknownProblem() {
        LinkStatus status =
                Json.parse(
                                """
                {"state": "in-sync", "importedInstances": 2, "moveFinished": true,
                 "clientsThere": {"count": 1, "names": ["shop"], "failure": ""},
                 "problems": [{"code": "new", "item": "a", "reason": "b", "needsAction": false}]}
                """)
                        .as(RunningLink.class)
                        .status();

        assertThat(status.copies().imported()).isEqualTo(2);
        assertThat(status.checklist()).isEmpty();
        assertThat(status.clients().orElseThrow().found().first()).containsExactly("shop");
        assertThat(status.problems().getFirst().reason().english()).isEqualTo("b");
        assertThat(status.problems().getFirst().needsAction()).isFalse();
    }
}
