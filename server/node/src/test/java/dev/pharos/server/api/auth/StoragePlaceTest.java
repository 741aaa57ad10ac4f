package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests who can see the address of the database. */
final class StoragePlaceTest {
    @Test
    void onlyAnAdministratorSeesTheAddress() throws Exception {
        NodeComponents usual = InMemoryStorage.components();
        var components =
                new NodeComponents(
                        Optional.of("db:3306/nacos"),
                        usual.storageFactory(),
                        usual.ephemeralSnapshot(),
                        usual.storeBeginning(),
                        usual.cluster(),
                        usual.accessListener(),
                        usual.findings(),
                        usual.operator(),
                        usual.hasher());
        try (RunningNode node =
                new RunningNode(
                        Settings.standard().with(SettingKeys.FIRST_ADMIN, false), components)) {
            String admin = node.admin();
            String ann = node.user(admin, "ann", "*:*:*", "rw");
            for (String path : List.of("/v3/console/ops/storage", "/v3/console/ops/cluster")) {
                assertThat(node.answer("GET", path, "", "accessToken", admin)).contains("db:3306");
                assertThat(node.answer("GET", path, "", "accessToken", ann))
                        .startsWith("200")
                        .doesNotContain("db:3306");
            }
        }
    }
}
