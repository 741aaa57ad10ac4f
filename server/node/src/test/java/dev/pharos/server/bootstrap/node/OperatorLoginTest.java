package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.HttpAuthenticator.Secret;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.Settings;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests with the token in the data folder, as {@code pharos user} sends them. */
final class OperatorLoginTest {
    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final NodeHttp client = new NodeHttp();
    private NodeAssembly node;

    @BeforeEach
    void start() throws Exception {
        OperatorAccess operator = new OperatorAccess(new Secret("token"), Optional.empty());
        node =
                LocalNode.start(
                        runtime,
                        Settings.standard(),
                        InMemoryStorage.components(
                                InMemoryStorage.components().storageFactory(),
                                new FindingRegistry(),
                                Optional.of(operator)));
    }

    @AfterEach
    void stop() {
        node.close();
        client.close();
        runtime.close();
    }

    /** In an upgraded cluster no node may have shown the password, or created the user. */
    @Test
    void getsAPasswordForTheFirstAdministratorInAnyCase() throws Exception {
        assertThat(ask("GET", "/v1/console/server/state")).contains("\"auth_unused\":\"true\"");

        for (String password : new String[] {"one", "two"}) {
            String reset = "/v1/auth/users?username=nacos&newPassword=" + password;
            assertThat(ask("PUT", reset)).contains("update user ok!");
            String login = "/v3/auth/user/login?username=nacos&password=" + password;
            assertThat(ask("POST", login)).contains("\"globalAdmin\":true");
        }

        assertThat(ask("GET", "/v1/console/server/state")).doesNotContain("auth_unused");
        assertThat(ask("PUT", "/v1/auth/users?username=ann&newPassword=one")).contains("ann");
    }

    @Test
    void removesAdministratorsExceptTheLast() throws Exception {
        for (String name : new String[] {"ann", "bob"}) {
            ask("POST", "/v1/auth/users?password=p&username=" + name);
            assertThat(ask("POST", "/v1/auth/roles?role=ROLE_ADMIN&username=" + name))
                    .contains("add role ok!");
        }
        assertThat(ask("DELETE", "/v1/auth/users?username=ann")).contains("delete user ok!");
        assertThat(ask("DELETE", "/v1/auth/users?username=bob")).contains("last administrator");
        assertThat(ask("GET", "/v1/auth/users/search?username=")).doesNotContain("ann");
    }

    private String ask(String method, String path) throws Exception {
        var request = NodeHttp.request(node.httpPort(), method, "/nacos" + path);
        return client.send(request.header("Authorization", "Bearer token")).body();
    }
}
