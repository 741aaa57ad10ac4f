package dev.pharos.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessCommand.Coded;
import dev.pharos.core.access.AccessCommand.CreateToken;
import dev.pharos.core.access.AccessCommand.RecordChange;
import dev.pharos.core.access.AccessCommand.RevokeToken;
import dev.pharos.core.config.Author;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RestoresTest {
    private static final Author ROOT = new Author("nacos", "127.0.0.1");

    private final AccessState state = new AccessState();
    private final AccessView backup;

    RestoresTest() {
        state.apply(new Coded(new CreateToken("ci", "h1", List.of(), 0, ROOT, 10)));
        backup = state.view();
    }

    @Test
    void keepsAValidToken() {
        assertThat(tokensAfterRestoreOver(state.view())).containsExactly("ci");
    }

    @Test
    void bringsBackATokenThatWasLostWithTheData() {
        AccessState fresh = new AccessState();
        fresh.apply(new AccessCommand.CreateFirstAdmin("nacos", "h", ROOT, 50));
        assertThat(tokensAfterRestoreOver(fresh.view())).containsExactly("ci");
    }

    @Test
    void leavesOutATokenWhoseNameHasANewSecret() {
        state.apply(new RevokeToken("ci", ROOT, 20));
        state.apply(new CreateToken("ci", "h2", List.of(), 0, ROOT, 30));
        assertThat(tokensAfterRestoreOver(state.view())).isEmpty();
    }

    @Test
    void leavesOutATokenWhoseRevocationHasLeftTheTrail() {
        state.apply(new Coded(new RevokeToken("ci", ROOT, 20)));
        for (int i = 0; i < AccessState.AUDIT_MAX; i++) {
            state.apply(new RecordChange("change", ROOT, 30));
        }
        assertThat(tokensAfterRestoreOver(state.view())).isEmpty();
    }

    @Test
    void remembersARevocationAcrossTheRestoreOfAnOlderBackup() {
        state.apply(new Coded(new RevokeToken("ci", ROOT, 20)));
        AccessView older = Restores.record(AccessView.EMPTY, state.view(), 30);
        assertThat(tokensAfterRestoreOver(older)).isEmpty();
    }

    private List<String> tokensAfterRestoreOver(AccessView previous) {
        return Restores.record(backup, previous, 100).tokens().values().stream()
                .map(ApiToken::name)
                .toList();
    }
}
