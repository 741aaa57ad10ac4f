package dev.pharos.server.api.node;

import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import java.util.List;

/**
 * The generators of ids, for operators. Ids are positions in the replicated log, so all kinds of
 * objects share one sequence, and no node has numbers of its own.
 *
 * <p>Source: golden 31-core-v1/idInfo, 42-core-console-v2/ids.
 */
record IdGenerators(ClusterView view) {
    /** Kinds of objects, as Nacos calls their generators. */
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

    /** Writes {@code data} as an object with a member for each kind. */
    void byName(JsonWriter json) {
        long position = position();
        json.object("data", data -> KINDS.forEach(kind -> write(data, kind, position)));
    }

    /** Writes {@code data} as a list of the kinds. */
    void list(JsonWriter json) {
        long position = position();
        json.objects(
                "data", KINDS, (one, kind) -> write(one.text("resource", kind), "info", position));
    }

    private static void write(JsonWriter json, String name, long position) {
        json.object(name, info -> info.number("currentId", position).number("workerId", 0));
    }

    private long position() {
        return view.now().ownNode().status().map(RaftStatus::applied).orElse(0L);
    }
}
