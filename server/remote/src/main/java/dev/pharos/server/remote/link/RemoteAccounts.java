package dev.pharos.server.remote.link;

import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.link.side.StoredAccounts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the users, roles and permissions of another server. */
record RemoteAccounts(RemotePages pages) {
    private static final int PAGE_SIZE = 500;
    private static final Map<String, String> SEARCH = Map.of("search", "accurate");

    /** Returns the accounts, or empty if the server has no API that lists them. Blocks. */
    Optional<StoredAccounts> read() throws IOException {
        RemoteHttp.Response first =
                pages.page(path("user"), SEARCH, 1, 1).requireAllowed(new Phrase("its users"));
        if (first.status() == HttpURLConnection.HTTP_NOT_FOUND
                || first.status() == HttpURLConnection.HTTP_NOT_IMPLEMENTED) {
            return Optional.empty();
        }
        Map<String, List<String>> roles = new HashMap<>();
        for (JsonObject one : all("role")) {
            roles.computeIfAbsent(one.text("username", ""), _ -> new ArrayList<>())
                    .add(one.text("role", ""));
        }
        List<User> users = new ArrayList<>();
        for (JsonObject user : all("user")) {
            String name = user.text("username", "");
            if (name.isBlank()) {
                continue; // Nacos accepts such a user, but nobody can log in with it
            }
            String hash = user.text("password").filter(User::isHash).orElse("");
            users.add(new User(name, hash, roles.getOrDefault(name, List.of())));
        }
        List<Permission> permissions =
                all("permission").stream().map(RemoteAccounts::permission).toList();
        return Optional.of(new StoredAccounts(users, permissions));
    }

    private static Permission permission(JsonObject json) {
        return new Permission(
                json.text("role", ""), json.text("resource", ""), json.text("action", ""));
    }

    private List<JsonObject> all(String kind) throws IOException {
        return pages.all(path(kind), SEARCH, PAGE_SIZE, "pageItems", json -> json);
    }

    private String path(String kind) {
        return pages.product().isV3() ? "/v3/auth/" + kind + "/list" : "/v1/auth/" + kind + "s";
    }
}
