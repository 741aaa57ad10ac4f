package dev.pharos.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LinkStateTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.of(""), "G", "app.yaml");
    private static final List<String> ADDRESSES = List.of("http://127.0.0.1:1/nacos");

    @Test
    void refusesALateRecordOfAFormerLeader() {
        var link =
                new Link(
                        "old",
                        "id",
                        "here",
                        new Link.Connection(ADDRESSES, "", "", "", Link.Protocol.AUTO, 1000, false),
                        new Link.Scope(List.of(), List.of()),
                        new Link.Instances(Link.Direction.BOTH, false, 0),
                        new Link.Configs(Link.Direction.FROM, "", false));
        LinkState state = new LinkState();
        assertThat(state.apply(new LinkCommand.Save(link, true)).refusal()).isEmpty();
        assertThat(state.apply(synced(0, "new")).refusal()).isEmpty();

        assertThat(state.apply(synced(0, "late")).refusal()).isPresent();

        assertThat(state.view().entries().get("old").orElseThrow().synced(KEY).last())
                .isEqualTo("new");
        assertThat(state.apply(synced(1, "next")).refusal()).isEmpty();
    }

    private static LinkCommand synced(long revision, String fingerprint) {
        return new LinkCommand.RecordSynced(
                "old", ADDRESSES, revision, List.of(LinkView.Synced.equal(KEY, fingerprint)));
    }
}
