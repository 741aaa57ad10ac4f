package dev.pharos.server.api.node;

import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Imitates the responses in which Nacos shows its id generators to operators.
 *
 * <p>Pharos has no id generators. The id of an object is a position in the Raft log, so all kinds
 * of objects and all nodes share one sequence of ids.
 *
 * <p>The format is the same as in Nacos.
 */
record IdGenerators(ClusterView view) {
    /** The names of Nacos' id generators. Nacos has one generator for each kind of object. */
    private static final List<String> KINDS =
            List.of(
                    "config-info-id",
                    "config-beta-id",
                    "config-history-id",
                    "config-history-gray-id",
                    "config-tag-relation-id",
                    "app-configdata-relation-subs",
                    "namespace-id",
                    "user-id",
                    "role-id",
                    "permissions_id");

    /**
     * Shows the generators. API v1 has one field for each generator, and the other APIs have a
     * list.
     */
    HttpResponse show(Request request) {
        long position = view.now().ownNode().status().map(RaftStatus::applied).orElse(0L);
        if (request.api().generation() == 1) {
            Consumer<JsonWriter> byName = all -> KINDS.forEach(kind -> write(all, kind, position));
            return ResultsV1.of(json -> json.object("data", byName));
        }
        BiConsumer<JsonWriter, String> item =
                (one, kind) -> write(one.text("resource", kind), "info", position);
        return request.api() == Api.V2
                ? ResultsV1.of(json -> json.objects("data", KINDS, item))
                : Results.list(KINDS, item);
    }

    private static void write(JsonWriter json, String name, long position) {
        json.object(name, info -> info.number("currentId", position).number("workerId", 0));
    }
}
