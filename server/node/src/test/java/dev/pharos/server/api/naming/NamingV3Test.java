package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.settings.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NamingV3Test {
    @Test
    void listsAllClustersUnlessTheRequestNamesOne() throws Exception {
        try (RunningNode node = new RunningNode(Settings.standard())) {
            String service = "serviceName=orders&accessToken=" + node.admin();
            for (String place : List.of("port=1&clusterName=east", "port=2&clusterName=west")) {
                node.answer("POST", "/v3/client/ns/instance", service + "&ip=127.0.0.1&" + place);
            }
            for (String api : List.of("client", "admin", "console")) {
                String list = "/v3/" + api + "/ns/instance/list?" + service;
                assertThat(node.answer("GET", list, "")).contains("east", "west");
                assertThat(node.answer("GET", list + "&clusterName=", "")).contains("east", "west");
                assertThat(node.answer("GET", list + "&clusterName=east", ""))
                        .contains("east")
                        .doesNotContain("west");
            }
        }
    }
}
