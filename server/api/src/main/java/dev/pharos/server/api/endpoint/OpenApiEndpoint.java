package dev.pharos.server.api.endpoint;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/**
 * Serves the OpenAPI document, which the build copies from {@code docs/openapi.json}.
 *
 * @param context the context path, which comes before every path
 */
public record OpenApiEndpoint(String context) implements Endpoints {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(Access.NEIGHBOUR, "Describes all endpoints in OpenAPI 3.1")
                        .at("/openapi.json")
                        .blocking(_ -> document()));
    }

    private HttpResponse document() {
        try (InputStream in = OpenApiEndpoint.class.getResourceAsStream("/openapi.json")) {
            JsonObject server = JsonObject.EMPTY.with("url", context.isEmpty() ? "/" : context);
            JsonObject document = Json.parse(Objects.requireNonNull(in).readAllBytes());
            return HttpResponse.json(200, document.with("servers", List.of(server)).json());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
