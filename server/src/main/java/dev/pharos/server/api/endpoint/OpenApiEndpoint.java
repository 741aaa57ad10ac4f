package dev.pharos.server.api.endpoint;

import static dev.pharos.server.api.endpoint.Access.ANYONE;

import dev.pharos.server.api.http.HttpResponse;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves the OpenAPI document. The document is generated for each call, so it does not slow down
 * the start of the node.
 *
 * @param operations all operations of the node. The list is read only when the document is
 *     requested.
 * @param context the context path, which comes before every path
 */
public record OpenApiEndpoint(List<Operation> operations, String context, Supplier<String> version)
        implements Endpoints {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ANYONE, "Describes all endpoints in OpenAPI 3.1")
                        .at("/openapi.json")
                        .blocking(_ -> document()));
    }

    private HttpResponse document() {
        return HttpResponse.json(200, OpenApi.document(operations, context, version.get()));
    }
}
