package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the errors that a browser gets when it opens a link to the naming API v1. */
final class BrowserErrorsTest {
    @Test
    void sendsMarkupFromTheRequestAsPlainText() throws Exception {
        try (var node = new RunningNode(Settings.standard(), InMemoryStorage.components())) {
            for (String path : List.of("/v1/ns/service", "/v1/ns/catalog/service")) {
                HttpResponse<String> error =
                        node.ask(
                                "GET",
                                path + "?serviceName=%3Cb%3Ex",
                                "",
                                "Accept",
                                "text/html,*/*");
                assertThat(error.body()).contains("<b>x");
                assertThat(error.headers().firstValue("Content-Type"))
                        .hasValue("text/plain;charset=UTF-8");
            }
        }
    }
}
