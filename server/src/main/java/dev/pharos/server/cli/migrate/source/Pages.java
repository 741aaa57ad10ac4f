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

/** Reads lists of several pages, in the forms of all versions of Nacos. */
final class Pages {
    /** Nacos lists configurations with their contents, so that a page can be large. */
    private static final int SIZE = 100;

    private Pages() {}

    /**
     * Returns the elements of all pages.
     *
     * @param page returns the page in a response
     * @param list name of the elements in a page
     * @param total name of the number of elements of all pages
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
            if (response.isSuccess() && response.body().isBlank()) { // 1.1.3, after the last page
                return all;
            }
            if (!response.isSuccess()) {
                throw node.refused(response);
            }
            JsonObject one = page.apply(Json.parse(response.body()));
            List<JsonObject> items = one.objects(list);
            all.addAll(items);
            if (items.isEmpty() || all.size() >= one.number(total, 0)) {
                return all;
            }
        }
    }
}
