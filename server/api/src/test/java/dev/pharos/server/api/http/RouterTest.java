package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.api.http.Router.Found;
import dev.pharos.server.api.http.Router.Section;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RouterTest {
    private static final Route.Handler ANY =
            _ -> CompletableFuture.completedFuture(HttpResponse.empty(200));

    private final ErrorResponder elsewhere = new Named("elsewhere");
    private final ErrorResponder whole = new Named("whole");
    private final ErrorResponder naming = new Named("naming");

    private final Router router =
            Router.of(
                    List.of(
                            new Section(
                                    "/nacos",
                                    List.of(get("/nacos/x"), route("PUT", "/nacos/x", ANY)),
                                    whole),
                            new Section("/nacos/v1/ns", List.of(get("/nacos/v1/ns/x")), naming)),
                    elsewhere);

    @Test
    void findsByExactPathThenByMethod() {
        assertThat(RouteLookup.find(router, "GET", "/nacos/x")).isPresent();
        assertThat(RouteLookup.find(router, "GET", "/nacos/x/")).isPresent();
        assertThat(RouteLookup.find(router, "GET", "/nacos/x//")).isEmpty();
        assertThat(RouteLookup.find(router, "get", "/nacos/x")).isEmpty();
        assertThat(router.find("POST", "/nacos/x"))
                .isEqualTo(new Found.NotAllowed(Set.of("GET", "PUT"), whole));
    }

    @Test
    void usesTheErrorResponsesOfTheLongestPrefix() {
        assertThat(router.find("GET", "/nacos/v1/ns/y")).isEqualTo(new Found.NotFound(naming));
        assertThat(router.find("GET", "/nacos/v1/ns")).isEqualTo(new Found.NotFound(naming));
        assertThat(router.find("GET", "/nacos/v1/nsx")).isEqualTo(new Found.NotFound(whole));
        assertThat(router.find("GET", "/nacosx")).isEqualTo(new Found.NotFound(elsewhere));
        assertThat(router.find("GET", "/")).isEqualTo(new Found.NotFound(elsewhere));
        assertThat(router.find("OPTIONS", "*")).isEqualTo(new Found.NotFound(elsewhere));
    }

    @Test
    void findsAnyLastPartWhereNoOtherRouteFits() {
        Router files = section("/a", get("/a/*"), get("/a/x"));
        assertThat(RouteLookup.find(files, "GET", "/a/x").orElseThrow().path()).isEqualTo("/a/x");
        assertThat(RouteLookup.find(files, "GET", "/a/y").orElseThrow().path()).isEqualTo("/a/*");
        assertThat(RouteLookup.find(files, "GET", "/a/y/z")).isEmpty();
    }

    @Test
    void servesHeadWhereverGetIs() {
        assertThat(RouteLookup.find(router, "HEAD", "/nacos/x")).isPresent();
        assertThat(RouteLookup.find(router, "HEAD", "/nacos/v1/ns/x")).isPresent();
        assertThat(RouteLookup.find(router, "HEAD", "/nacos/v1/ns/y")).isEmpty();
    }

    @Test
    void findsAnyEndWhereNoOtherRouteFits() {
        Router router = section("/a", get("/a/**"), get("/a/b/**"), get("/a/b/c"));
        assertThat(RouteLookup.find(router, "GET", "/a/b/c").orElseThrow().path())
                .isEqualTo("/a/b/c");
        assertThat(RouteLookup.find(router, "GET", "/a/b/x/y").orElseThrow().path())
                .isEqualTo("/a/b/**");
        assertThat(RouteLookup.find(router, "GET", "/a/x").orElseThrow().path()).isEqualTo("/a/**");
        assertThat(RouteLookup.find(router, "GET", "/b")).isEmpty();
    }

    @Test
    void refusesContradictoryRoutes() {
        assertThatThrownBy(() -> section("/a", get("/a/x"), get("/a/x")))
                .hasMessage("two routes for GET /a/x");
        assertThatThrownBy(() -> section("/a", get("/b/x"))).hasMessageContaining("/b/x");
        assertThatThrownBy(() -> section("/a/", get("/a/x"))).hasMessageContaining("/a/");
        assertThatThrownBy(() -> get("x")).hasMessageContaining("x");
    }

    private static Router section(String prefix, Route... routes) {
        ErrorResponder any = new Named("any");
        return Router.of(List.of(new Section(prefix, List.of(routes), any)), any);
    }

    private static Route get(String path) {
        return route("GET", path, ANY);
    }

    private record Named(String name) implements ErrorResponder {
        @Override
        public HttpResponse response(HttpCall call, Throwable failure) {
            return HttpResponse.empty(500);
        }

        @Override
        public HttpResponse notFound(HttpCall call) {
            return HttpResponse.empty(404);
        }

        @Override
        public HttpResponse methodNotAllowed(HttpCall call, Set<String> allowed) {
            return HttpResponse.empty(405);
        }
    }

    private static Route route(String method, String path, Route.Handler handler) {
        return new Route(
                method, path, Route.Mode.NON_BLOCKING, Authenticator.NONE, Set.of(), handler);
    }
}
