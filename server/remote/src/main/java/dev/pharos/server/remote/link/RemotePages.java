package dev.pharos.server.remote.link;

import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads all pages of a list from the other side. */
record RemotePages(RemoteHttp http, Product product) {

    /**
     * Returns the items of all pages.
     *
     * @param list the name of the JSON field with the items in the v1 API
     */
    <T> List<T> all(
            String path,
            Map<String, String> search,
            int pageSize,
            String list,
            Function<JsonObject, T> item)
            throws IOException {
        List<T> all = new ArrayList<>();
        for (int number = 1; ; number++) {
            RemoteHttp.Response response = page(path, search, number, pageSize);
            if (response.isSuccess() && response.body().isBlank()) {
                return all; // Nacos 1.1.3 sends no body for an empty page
            }
            boolean isLast =
                    response.read(
                            json -> {
                                JsonObject page = product.data(json);
                                List<JsonObject> items =
                                        page.objects(product.isV3() ? "pageItems" : list);
                                items.forEach(one -> all.add(item.apply(one)));
                                return all.size() >= total(page) || items.isEmpty();
                            });
            if (isLast) {
                return all;
            }
        }
    }

    /** Returns the number of items, without reading them. */
    long count(String path, Map<String, String> search) throws IOException {
        return page(path, search, 1, 1).read(json -> total(product.data(json)));
    }

    private static long total(JsonObject page) {
        return page.number("totalCount", page.number("count", 0));
    }

    RemoteHttp.Response page(String path, Map<String, String> search, int number, int size)
            throws IOException {
        Map<String, String> query = Forms.with(search, "pageNo", Integer.toString(number));
        return http.get(path, Forms.with(query, "pageSize", Integer.toString(size)));
    }
}
