package dev.pharos.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RecordChange;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessCommand.SetSigningKey;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AccessStateTest {
    private static final Author ROOT = new Author("nacos", "127.0.0.1");
    private static final Outcome DONE = Outcome.DONE;

    private final AccessState state = new AccessState();

    @Test
    void createsTheFirstAdministratorOnce() {
        assertThat(state.apply(new CreateFirstAdmin("nacos", "h1", ROOT, 1))).isEqualTo(DONE);
        assertThat(state.apply(new CreateFirstAdmin("other", "h2", ROOT, 2)))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(state.apply(new RevokeRole(User.ADMIN_ROLE, Optional.empty(), ROOT, 3)))
                .isEqualTo(DONE);
        assertThat(state.apply(new CreateFirstAdmin("other", "h2", ROOT, 4)))
                .as("nobody gets in because the administrators have gone")
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void keepsTheSigningKeyThatWasCommittedFirst() {
        state.apply(new SetSigningKey("one", ROOT, 1));
        state.apply(new SetSigningKey("two", ROOT, 1));
        assertThat(state.view().signingKey()).contains("one");
    }

    @Test
    void refusesAPermissionForAnUnusedRole() {
        assertThat(state.apply(allow("dev", "public:*:*", "r")))
                .isEqualTo(
                        new Outcome.Refused(new Fault.NotFound(new Phrase("role", "角色"), "dev")));
    }

    @Test
    void keepsAdministratorsFromBeingRemoved() {
        state.apply(new CreateFirstAdmin("nacos", "h", ROOT, 1));
        assertThat(state.apply(new RemoveUser("nacos", ROOT, 2)))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(state.view().users().get("nacos")).isPresent();
    }

    @Test
    void keepsTheRoleOfTheLastAdministrator() {
        state.apply(new CreateFirstAdmin("nacos", "h", ROOT, 1));
        state.apply(new CreateUser("ann", "h", ROOT, 1));
        RevokeRole fromNacos = new RevokeRole(User.ADMIN_ROLE, Optional.of("nacos"), ROOT, 1);
        assertThat(state.apply(fromNacos)).isInstanceOf(Outcome.Refused.class);
        assertThat(state.apply(new RevokeRole(User.ADMIN_ROLE, Optional.of("ann"), ROOT, 1)))
                .isEqualTo(DONE);

        state.apply(new GrantRole(User.ADMIN_ROLE, "ann", ROOT, 1));
        assertThat(state.apply(fromNacos)).isEqualTo(DONE);
        assertThat(state.view().users().get("nacos").orElseThrow().isAdmin()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "dev:*:*, true",
        "dev:G:config/a*, true",
        "dev:G:config/a.yaml, true",
        "dev:G:config/axyaml, false",
        "dev:G:config/a, false",
        "dev:G2:*, false",
        "public:*:*, false",
        "*:*:*, true",
        "*, true",
        "dev:G:naming/*, false",
        "d*v:*:*g/*.yaml, true",
    })
    void comparesTheWholeResource(String pattern, boolean isAllowed) {
        state.apply(new CreateUser("ann", "h", ROOT, 1));
        state.apply(new GrantRole("dev", "ann", ROOT, 1));
        state.apply(allow("dev", pattern, "r"));
        Resource config = Resource.of(new ConfigKey(new Namespace("dev"), "G", "a.yaml"));
        assertThat(annMay(Action.READ, config)).isEqualTo(isAllowed);
        assertThat(annMay(Action.WRITE, config)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "dev:shop:*, false",
        "dev:shop:config/*, false",
        "dev:shop:secret:*, true",
        "dev:shop*:config/a:b, true",
        "dev:*:*, true",
        "dev:*, true",
    })
    void distinguishesAGroupWithAColonFromAnother(String pattern, boolean isAllowed) {
        state.apply(new CreateUser("ann", "h", ROOT, 1));
        state.apply(new GrantRole("dev", "ann", ROOT, 1));
        state.apply(allow("dev", pattern, "r"));
        ConfigKey key = new ConfigKey(new Namespace("dev"), "shop:secret", "a:b");
        assertThat(annMay(Action.READ, Resource.of(key))).isEqualTo(isAllowed);
    }

    private boolean annMay(Action action, Resource resource) {
        User ann = state.view().users().get("ann").orElseThrow();
        return Permission.permit(state.view().permissions(ann.roles()), action, resource);
    }

    /** Source: the permissions of Nacos 2.5.1. */
    @Test
    void readsPatternsOfNacos2ForThePublicNamespace() {
        state.apply(new CreateUser("ann", "h", ROOT, 1));
        state.apply(new GrantRole("dev", "ann", ROOT, 1));
        state.apply(allow("dev", ":*:*", "rw"));
        ServiceName service = ServiceName.parse(Namespace.PUBLIC, "G@@s");
        assertThat(annMay(Action.WRITE, Resource.of(service))).isTrue();
    }

    @Test
    void forgetsPermissionsOfARemovedRole() {
        state.apply(new CreateUser("ann", "h", ROOT, 1));
        state.apply(new GrantRole("dev", "ann", ROOT, 1));
        state.apply(allow("dev", "*", "rw"));
        state.apply(new RevokeRole("dev", Optional.empty(), ROOT, 1));
        state.apply(new GrantRole("dev", "ann", ROOT, 1));
        assertThat(state.view().permissions("dev")).isEmpty();
    }

    @Test
    void recordsChangesButNoSecretsAndNoRefusals() {
        state.apply(new CreateUser("ann", "$2a$10$secret", ROOT, 7));
        state.apply(new ChangePassword("ann", "$2a$10$other", ROOT, 8));
        state.apply(new ChangePassword("bob", "$2a$10$other", ROOT, 9));
        assertThat(state.view().audit().values())
                .containsExactly(
                        new AuditEntry(1, 7, ROOT, "create user ann"),
                        new AuditEntry(2, 8, ROOT, "change the password of user ann"));
    }

    @Test
    void keepsTheAuditTrailBounded() {
        for (int i = 0; i < AccessState.AUDIT_MAX + 10; i++) {
            state.apply(new RecordChange("x".repeat(1_000), ROOT, i));
        }
        List<AuditEntry> kept = state.view().audit().values();
        assertThat(kept).hasSize(AccessState.AUDIT_MAX);
        assertThat(kept.getFirst().number()).isEqualTo(11);
        assertThat(kept.getFirst().change()).hasSize(AuditEntry.CHANGE_MAX + 1);
    }

    private static AccessCommand allow(String role, String resource, String action) {
        return new GrantPermission(new Permission(role, resource, action), ROOT, 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "dev*",
                "dev:*",
                ":*:*",
                "dev:a:b:*",
                "dev:com.*:*",
                "*:config/*",
                "dev:*:*.yaml",
                "dev:G:config/a",
                "dev:G:nam*",
                "dev:*:naming/providers:a.B$C::",
                "dev:*:ai/*"
            })
    void findsATargetFor(String resource) {
        assertThat(new Permission("r", resource, "r").hasTarget()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev",
                "dev:G",
                "dev:config/*",
                "dev::*",
                "dev:*:",
                "dev:G:a.yaml",
                "dev:*:config",
                "dev:*:config/",
                "dev:*:configs/*",
                "dev:*:ai/pdf",
                "dev:.*:.*",
                "dev:.*:*",
                "(a|b):*:*",
                "dev: *:*",
                "dev:*:* "
            })
    void findsNoTargetFor(String resource) {
        assertThat(new Permission("r", resource, "r").hasTarget()).isFalse();
    }

    @Test
    void limitsTheLogoutsOfAUserWithoutRevivingAToken() {
        int count = Logouts.TOKENS_MAX + 50;
        for (int i = 1; i <= count; i++) {
            state.apply(new AccessCommand.LogOut("ann", new Logouts.Token("t" + i, i), ROOT, 0));
        }
        AccessView view = state.view();
        assertThat(view.logouts().get("ann").orElseThrow().tokens()).hasSize(Logouts.TOKENS_MAX);
        for (int i = 1; i <= count; i++) {
            assertThat(view.isLoggedOut("ann", new Logouts.Token("t" + i, i))).isTrue();
        }
        assertThat(view.isLoggedOut("ann", new Logouts.Token("other", count))).isFalse();
        assertThat(view.isLoggedOut("bob", new Logouts.Token("other", 1))).isFalse();
        assertThat(view.audit().values()).isEmpty();

        long later = count + AccessState.LOGOUT_MARGIN_MILLIS + 1;
        state.apply(new AccessCommand.LogOut("bob", new Logouts.Token("t", later), ROOT, later));
        assertThat(state.view().logouts().values())
                .extracting(Logouts::user)
                .containsExactly("bob");
    }
}
