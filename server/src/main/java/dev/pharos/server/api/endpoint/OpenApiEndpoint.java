package dev.pharos.server.api.endpoint;

import static dev.pharos.server.api.endpoint.Access.ANYONE;

import dev.pharos.server.api.http.HttpResponse;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves the OpenAPI document. It is written for each call, so a start does not pay for it.
 *
 * @param operations all of the node; read when the document is asked for
 * @param context path before all others
 */
public record OpenApiEndpoint(List<Operation> operations, String context, Supplier<String> version)
        implements Endpoints {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ANYONE, "Describes all endpoints in OpenAPI 3.1")
                        .at("/openapi.json")
                        .blocking(
                                _ ->
                                        HttpResponse.json(
                                                200,
                                                OpenApi.document(
                                                        operations, context, version.get()))));
    }
}
