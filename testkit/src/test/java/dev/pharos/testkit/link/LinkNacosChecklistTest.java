package dev.pharos.testkit.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The lines of the checklist that only a Nacos causes. A proxy makes a Pharos look like a Nacos.
 */
final class LinkNacosChecklistTest {
    @Test
    void findsListenersOfTheTenantPublicAndPromptsWithoutLabels(@TempDir Path folder)
            throws Exception {
        assumeTrue(LinkedPair.isOtherPharos(), "the test writes to the public namespace");
        HttpServer nacos =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (LinkedPair pair = new LinkedPair(folder, Map.of(), Map.of())) {
            nacos.createContext("/", exchange -> answer(exchange, pair.there));
            nacos.start();
            pair.there.curl.ask(
                    "POST",
                    "/v3/admin/ai/prompt",
                    "promptKey",
                    "greeting",
                    "version",
                    "1.0.0",
                    "template",
                    "hello");
            pair.there.curl.remove("nacos-ai-prompt", "greeting.state");

            pair.pharosOk(
                    "link",
                    "add",
                    "old",
                    "--to",
                    "127.0.0.1:" + nacos.getAddress().getPort(),
                    "--protocol",
                    "http",
                    "--apply");

            pair.here.awaitStatus(
                    "1 client still listens",
                    "open            configurations: the link cannot copy the labels",
                    "public/greeting");
            pair.here.curl.ask(
                    "PUT", "/v3/admin/ai/prompt/labels", "promptKey", "greeting", "labels", "{}");
            pair.here.awaitStatus("old: in sync", "done            configurations");
            assertThat(pair.here.curl.ask("GET", "/v3/client/ai/prompt", "promptKey", "greeting"))
                    .contains("hello");
        } finally {
            nacos.stop(0);
        }
    }

    private static void answer(HttpExchange exchange, Site site) throws IOException {
        String path = exchange.getRequestURI().getPath().substring("/nacos".length());
        String query = Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("");
        int status = 200;
        String body;
        if (path.startsWith("/v3") || !exchange.getRequestMethod().equals("GET")) {
            status = 404;
            body = "not found";
        } else if (path.endsWith("/server/state")) {
            body = "{\"version\":\"2.5.1\"}";
        } else if (path.endsWith("/listener") && query.contains("tenant=public")) {
            body = "{\"lisentersGroupkeyStatus\":{\"127.0.0.9\":\"0\"}}";
        } else {
            var response =
                    site.curl.send(
                            "GET", path, query.isEmpty() ? new String[0] : query.split("[&=]", -1));
            status = response.statusCode();
            body = response.body();
        }
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
