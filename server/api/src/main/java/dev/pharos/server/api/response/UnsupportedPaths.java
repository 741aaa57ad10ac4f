package dev.pharos.server.api.response;

import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.json.ResultCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses all paths of a Nacos feature that Pharos does not support.
 *
 * <p>The HTTP status is 501. With a 404, clients would assume that the resource does not exist yet,
 * and would keep polling without reporting an error.
 */
public record UnsupportedPaths(String feature, List<String> prefixes) implements ErrorResponder {
    /** All unsupported features. They match the table of limits in docs/reference/limits.md. */
    public static final List<UnsupportedPaths> ALL =
            List.of(
                    of("review pipelines", "/v3/admin/ai/pipelines"),
                    of("agent specs", "/v3/client/ai/agentspecs", "/v3/admin/ai/agentspecs"),
                    of("agent discovery", "/v3/client/ai/agents", "/v3/admin/ai/agents"),
                    of("drafts of MCP servers", "/v3/admin/ai/mcp/draft"),
                    of("the import of MCP tools", "/v3/console/ai/mcp/importToolsFromMcp"),
                    of("gray releases by labels", "/v3/admin/cs/config/gray"),
                    of("subscriptions to skills", "/v3/admin/ai/skills/subscriptions"),
                    of("the copilot", "/v3/console/copilot"),
                    of("plugins", "/v3/admin/core/plugin", "/v3/console/plugin"));

    private static UnsupportedPaths of(String feature, String... prefixes) {
        return new UnsupportedPaths(feature, List.of(prefixes));
    }

    /** Returns the response to a request that needs an unsupported feature. */
    public static HttpResponse refusal(String feature) {
        return Results.refusal(501, ResultCode.SERVER_ERROR, "Pharos does not support " + feature);
    }

    /**
     * Returns router sections that refuse every call to this feature. There is one section for each
     * path prefix. A prefix with {@code /admin/ai/} also gets a section with {@code /console/ai/}.
     */
    Stream<Router.Section> sections(String context) {
        return prefixes.stream()
                .flatMap(one -> Stream.of(one, one.replace("/admin/ai/", "/console/ai/")))
                .distinct()
                .map(prefix -> new Router.Section(context + prefix, List.of(), this));
    }

    @Override
    public HttpResponse notFound(HttpCall call) {
        return refusal(feature);
    }

    @Override
    public HttpResponse response(HttpCall call, Throwable failure) {
        return notFound(call);
    }

    @Override
    public HttpResponse methodNotAllowed(HttpCall call, Set<String> allowed) {
        return notFound(call);
    }
}
