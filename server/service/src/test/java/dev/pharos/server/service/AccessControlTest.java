package dev.pharos.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.Action;
import dev.pharos.core.access.Permission;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AccessControlTest {
    private static final Author ROOT = new Author("nacos", "");
    private static final Caller ANN = new Caller("10.0.0.1", "", "", "ann");

    private final AccessState accounts = new AccessState();
    private final AccessControl access = new AccessControl(accounts::view);

    @Test
    void leavesOutWhatACallerMayNotRead() {
        accounts.apply(new CreateUser("ann", "h", ROOT, 1));
        accounts.apply(new GrantRole("dev", "ann", ROOT, 1));
        accounts.apply(new GrantPermission(new Permission("dev", "dev:G:config/a*", "r"), ROOT, 1));
        Namespace dev = new Namespace("dev");
        List<ConfigKey> keys =
                List.of(new ConfigKey(dev, "G", "abc"), new ConfigKey(dev, "G", "xyz"));
        assertThat(access.readable(ANN, Resource.configs(dev), keys, Resource::of))
                .containsExactly(keys.getFirst());
    }

    @Test
    void refusesAListOnlyIfACallerMayReadNothingOfIt() {
        accounts.apply(new CreateUser("ann", "h", ROOT, 1));
        accounts.apply(new GrantRole("dev", "ann", ROOT, 1));
        accounts.apply(new GrantPermission(new Permission("dev", ":G:config/a*", "r"), ROOT, 1));
        accounts.apply(new GrantPermission(new Permission("dev", "shop:*:*", "r"), ROOT, 1));

        assertThat(list(Resource.configs(Namespace.PUBLIC))).isEmpty();
        assertThat(list(Resource.services(new Namespace("shop")))).isEmpty();
        assertThat(list(Resource.services(new Namespace("*")))).isEmpty();
        assertThatThrownBy(() -> list(Resource.services(Namespace.PUBLIC)))
                .hasMessageContaining("no permission to read public:*:naming/*");
        assertThatThrownBy(() -> list(Resource.configs(new Namespace("dev"))))
                .hasMessageContaining("no permission to read dev:*:config/*");
    }

    private List<ConfigKey> list(Resource all) {
        return access.readable(ANN, all, List.of(), Resource::of);
    }

    @Test
    void followsEachChangeOfRolesAndPermissions() {
        Resource config = Resource.of(new ConfigKey(new Namespace("dev"), "G", "a"));
        Permission permission = new Permission("dev", "dev:*:*", "r");
        accounts.apply(new CreateUser("ann", "h", ROOT, 1));
        assertThat(access.permits(ANN, Action.READ, config)).isFalse();
        accounts.apply(new GrantRole("dev", "ann", ROOT, 1));
        assertThat(access.permits(ANN, Action.READ, config)).isFalse();
        accounts.apply(new GrantPermission(permission, ROOT, 1));
        assertThat(access.permits(ANN, Action.READ, config)).isTrue();
        accounts.apply(new RevokePermission(permission, ROOT, 1));
        assertThat(access.permits(ANN, Action.READ, config)).isFalse();
        accounts.apply(new GrantPermission(permission, ROOT, 1));
        accounts.apply(new RevokeRole("dev", Optional.of("ann"), ROOT, 1));
        assertThat(access.permits(ANN, Action.READ, config)).isFalse();
    }
}
