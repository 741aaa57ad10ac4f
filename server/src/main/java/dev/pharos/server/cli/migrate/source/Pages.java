package dev.pharos.server.cli.migrate.source;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads paged lists from any version of Nacos. */
final class Pages {
    /**
     * The page size. It is small because Nacos includes the contents when it lists configurations.
     */
    private static final int SIZE = 100;

    private Pages() {}

    /**
     * Returns the elements of all pages.
     *
     * @param page extracts the page from a response
     * @param list the name of the JSON field that holds the elements of a page
     * @param total the name of the JSON field that holds the total number of elements
     */
    static List<JsonObject> all(
            NodeClient node,
            String path,
            Map<String, String> search,
            UnaryOperator<JsonObject> page,
            String list,
            String total)
            throws IOException {
        List<JsonObject> all = new ArrayList<>();
        Map<String, String> parameters = new TreeMap<>(search);
        parameters.put("pageSize", String.valueOf(SIZE));
        for (int number = 1; ; number++) {
            parameters.put("pageNo", String.valueOf(number));
            NodeClient.Response response = node.find(path, parameters);
            // Nacos 1.1.3 returns an empty body after the last page.
            if (response.isSuccess() && response.body().isBlank()) {
                return all;
            }
            node.requireSuccess(response);
            JsonObject one = page.apply(Json.parse(response.body()));
            List<JsonObject> items = one.objects(list);
            all.addAll(items);
            if (items.isEmpty() || all.size() >= one.number(total, 0)) {
                return all;
            }
        }
    }
}
