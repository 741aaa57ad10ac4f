package dev.pharos.server.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.endpoint.EndpointCalls;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.RouteLookup;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.response.ApiErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

final class ConsoleFilesTest {
    private static final Map<String, byte[]> FILES =
            Map.of(
                    "index.html", "<script nonce=\"__NONCE__\">".getBytes(UTF_8),
                    "assets/main-1a2b.js.gz", compress("run()"));

    private final ApiErrors errors = ApiErrors.OTHER_V1;

    @Test
    void givesEachPageItsOwnNonce() {
        HttpResponse first = get(FILES, "/nacos/", Map.of());
        String policy = header(first, "Content-Security-Policy").orElseThrow();
        String nonce = text(first).replaceAll(".*nonce=\"|\">", "");
        assertThat(nonce).hasSizeGreaterThan(20);
        assertThat(policy)
                .contains("default-src 'none'", "script-src 'self' 'nonce-" + nonce + "'")
                .doesNotContain("unsafe");
        assertThat(text(get(FILES, "/nacos/", Map.of()))).isNotEqualTo(text(first));
        assertThat(header(first, "Cache-Control")).contains("no-store");
    }

    @Test
    void redirectsToTheFolderOfThePage() {
        HttpResponse response = get(FILES, "/nacos", Map.of());
        assertThat(response.status()).isEqualTo(302);
        assertThat(header(response, "Location")).contains("nacos/");
    }

    @Test
    void redirectsToAnAbsoluteUrlThatAProxyCanRewrite() {
        HttpResponse direct = get(FILES, "/nacos", Map.of("Host", "[::1]:8848"));
        HttpResponse secure =
                get(FILES, "/nacos", Map.of("Host", "a:8443", "X-Forwarded-Proto", "https"));

        assertThat(header(direct, "Location")).contains("http://[::1]:8848/nacos/");
        assertThat(header(secure, "Location")).contains("nacos/");
    }

    @Test
    void letsClientsCacheCompressedFilesForever() {
        String path = "/nacos/assets/main-1a2b.js";
        HttpResponse response = get(FILES, path, Map.of("Accept-Encoding", "gzip, deflate"));
        assertThat(response.body()).isEqualTo(FILES.get("assets/main-1a2b.js.gz"));
        assertThat(header(response, "Content-Encoding")).contains("gzip");
        assertThat(header(response, "Cache-Control").orElseThrow()).contains("immutable");
        assertThat(text(get(FILES, path, Map.of()))).isEqualTo("run()");
    }

    @Test
    void servesNothingElse() {
        for (String name : List.of("missing.js", "main-1a2b.js.gz", "..%2Findex.html", "")) {
            assertThat(get(FILES, "/nacos/assets/" + name, Map.of()).status())
                    .as(name)
                    .isEqualTo(404);
        }
    }

    @Test
    void reportsAMissingConsole() {
        HttpResponse response = get(Map.of(), "/nacos/", Map.of());
        assertThat(response.status()).isEqualTo(404);
        assertThat(text(response)).contains("Install Node.js");
    }

    private HttpResponse get(Map<String, byte[]> files, String uri, Map<String, String> headers) {
        ConsoleFiles console = new ConsoleFiles(name -> Optional.ofNullable(files.get(name)));
        HttpCall call = HttpCall.of("GET", uri, headers, new byte[0]);
        Router router =
                Router.of(
                        List.of(
                                new Router.Section(
                                        "/nacos", EndpointCalls.routes(console), errors)),
                        errors);
        return RouteLookup.find(router, "GET", call.path())
                .map(route -> route.handler().serve(call).toCompletableFuture().join())
                .orElseGet(() -> errors.notFound(call));
    }

    private static Optional<String> header(HttpResponse response, String name) {
        return response.headers().stream()
                .filter(header -> header.name().equals(name))
                .map(HttpResponse.Header::value)
                .findFirst();
    }

    private static String text(HttpResponse response) {
        return new String(response.body(), UTF_8);
    }

    private static byte[] compress(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream file = new GZIPOutputStream(bytes)) {
            file.write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
