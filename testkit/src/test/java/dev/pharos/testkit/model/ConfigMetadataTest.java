package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.golden.json.JsonValue.Members;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of the description and the tags alone, in both stores. */
final class ConfigMetadataTest {
    private static final String CONFIG = "/v3/admin/cs/config";
    private static final int PUBLICATIONS = 25;

    private final Api api = new Api(FreePorts.forNode());
    @TempDir private Path folder;

    @Test
    void worksInTheDataFolder() throws Exception {
        try (HurriedNode node = new HurriedNode(folder, api.port(), Map.of())) {
            node.start();
            changesNothingElse();
            neverPutsAnOlderContentBack();
            obeysRightsAndProtection();
        }
    }

    @Test
    void worksInADatabase() throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("database"), Database.ZONE_OPTION);
                Database database = new Database(server, Store.NACOS_3_0);
                HurriedNode node =
                        new HurriedNode(folder.resolve("node"), api.port(), database.settings())) {
            node.start();
            changesNothingElse();
            neverPutsAnOlderContentBack();
        }
    }

    private void changesNothingElse() {
        assertThat(update("a").with("desc", "d").send().status()).isEqualTo(404);
        publish("a", "{}")
                .with("type", "json")
                .with("appName", "shop")
                .with("encryptedDataKey", "key")
                .with("desc", "first")
                .with("configTags", "x")
                .send()
                .expect(true);

        assertThat(update("a").with("desc", "second").send().text()).contains("\"data\":true");
        assertThat(shown("a", "desc", "configTags")).isEqualTo("second|x");
        update("a").with("configTags", "y,z").send().expect(true);
        assertThat(shown("a", "desc", "configTags")).isEqualTo("second|y,z");
        assertThat(update("a").with("desc", "d".repeat(129)).send().status()).isEqualTo(400);
        byte[] empty = "desc=&configTags=".getBytes(StandardCharsets.UTF_8);
        update("a").body("application/x-www-form-urlencoded", empty).send().expect(true);
        assertThat(shown("a", "desc", "configTags")).isEqualTo("|");
        assertThat(shown("a", "content", "type", "appName", "encryptedDataKey"))
                .isEqualTo("{}|json|shop|key");
    }

    private void neverPutsAnOlderContentBack() throws Exception {
        publish("raced", "0").send().expect(true);
        FutureTask<Void> publisher = new FutureTask<>(this::publishAndRead, null);
        Thread.ofVirtual().start(publisher);
        while (!publisher.isDone()) {
            update("raced").with("desc", "d").send().expect(true);
        }
        publisher.get();
        assertThat(shown("raced", "content")).isEqualTo(String.valueOf(PUBLICATIONS));
    }

    private void publishAndRead() {
        for (int i = 1; i <= PUBLICATIONS; i++) {
            publish("raced", String.valueOf(i)).send().expect(true);
            update("raced").with("configTags", "t").send().expect(true);
            assertThat(shown("raced", "content")).isEqualTo(String.valueOf(i));
        }
    }

    private void obeysRightsAndProtection() {
        api.request("POST", "/v3/auth/user/admin").with("password", "secret").send().expect(true);
        api.request("POST", "/v3/auth/user")
                .with("username", "ann")
                .with("password", "secret")
                .send()
                .expect(true);
        api.request("POST", "/v3/auth/role")
                .with("username", "ann")
                .with("role", "staff")
                .send()
                .expect(true);
        String ann = api.login("ann", "secret");
        permit("r");
        assertThat(update("a").with("desc", "no").asUser(ann).send().status()).isEqualTo(403);
        assertThat(update("absent").asUser(ann).send().status()).isEqualTo(403);
        permit("w");
        update("a").with("desc", "ann's").asUser(ann).send().expect(true);

        api.request("PUT", "/v3/admin/ops/namespace/protection")
                .with("namespaceId", "public")
                .send()
                .expect(true);
        assertThat(update("a").with("desc", "no").asUser(ann).send().status()).isEqualTo(403);
        assertThat(shown("a", "desc")).isEqualTo("ann's");
    }

    private void permit(String action) {
        api.request("POST", "/v3/auth/permission")
                .with("role", "staff")
                .with("resource", "public:*:*")
                .with("action", action)
                .send()
                .expect(true);
    }

    private Api.Request publish(String dataId, String content) {
        return request("POST", CONFIG, dataId).with("content", content);
    }

    private Api.Request update(String dataId) {
        return request("PUT", CONFIG + "/metadata", dataId);
    }

    private String shown(String dataId, String... members) {
        Members data = request("GET", CONFIG, dataId).send().data();
        return Stream.of(members)
                .map(name -> data.text(name).orElse(""))
                .collect(Collectors.joining("|"));
    }

    private Api.Request request(String method, String path, String dataId) {
        return api.request(method, path).with("groupName", "G").with("dataId", dataId);
    }
}
