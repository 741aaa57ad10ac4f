package dev.pharos.server.service.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.service.account.AccountItem.Change;
import dev.pharos.server.service.account.AccountItem.Login;
import dev.pharos.server.service.account.AccountItem.Membership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Comparison of accounts with those of a database. */
final class AccountItemTest {
    private static final Login ANN = new Login("ann");
    private static final Membership ROLE = new Membership("ann", "dev");

    private static List<Change> changes(
            Map<AccountItem, String> common,
            Map<AccountItem, String> cluster,
            Map<AccountItem, String> tables) {
        return AccountItem.changes(common, cluster, tables);
    }

    @Test
    void findsTheSideThatHasChanged() {
        Map<AccountItem, String> old = Map.of(ANN, "old");
        Map<AccountItem, String> changed = Map.of(ANN, "new");
        assertThat(changes(old, old, old)).isEmpty();
        assertThat(changes(old, changed, changed)).isEmpty();
        assertThat(changes(old, changed, old))
                .containsExactly(new Change(ANN, Optional.of("new"), false));
        assertThat(changes(old, old, changed))
                .containsExactly(new Change(ANN, Optional.of("new"), true));
        assertThat(changes(old, changed, Map.of(ANN, "other")))
                .containsExactly(new Change(ANN, Optional.of("new"), false));
    }

    @Test
    void keepsThePlaceholderOfADirectoryUserOutOfTheCluster() {
        Map<AccountItem, String> tables =
                AccountItem.of(List.of(new User("LDAP_ann", "placeholder", List.of())), List.of());
        CreateUser create =
                (CreateUser)
                        changes(Map.of(), Map.of(), tables).getFirst().command(AccessView.EMPTY, 0);
        assertThat(create.passwordHash()).startsWith("$2a$10$").hasSize(60);
        assertThat(new PasswordHasher().matches("nacos", create.passwordHash())).isFalse();

        User adopted = new User("LDAP_ann", create.passwordHash(), List.of());
        assertThat(changes(tables, AccountItem.of(List.of(adopted), List.of()), tables)).isEmpty();
    }

    @Test
    void distinguishesARemovalFromAnAddition() {
        Map<AccountItem, String> both = Map.of(ANN, "x", ROLE, "");
        Map<AccountItem, String> one = Map.of(ANN, "x");
        assertThat(changes(both, one, both))
                .containsExactly(new Change(ROLE, Optional.empty(), false));
        assertThat(changes(both, both, one))
                .containsExactly(new Change(ROLE, Optional.empty(), true));
        assertThat(changes(one, one, both))
                .containsExactly(new Change(ROLE, Optional.of(""), true));
        assertThat(AccountItem.toView(both).users().values().toString()).isEqualTo("[ann[dev]]");
    }
}
