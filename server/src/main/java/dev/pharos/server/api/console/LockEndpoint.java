package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.lock.Lock;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.lock.LockService;
import java.util.List;
import java.util.Locale;

/** Lists the distributed locks, as this node knows them. */
public record LockEndpoint(LockService locks) implements Endpoints {
    private static final Param<String> SEARCH = text("search").about("a part of the key").or("");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the locks that are held or awaited")
                        .at("/v3/admin/ops/lock/list", "/v3/console/ops/lock/list")
                        .takes(SEARCH, PAGE)
                        .blocking(this::list));
    }

    private HttpResponse list(Request request) {
        String search = request.get(SEARCH).toLowerCase(Locale.ROOT);
        List<Lock> found =
                locks.view().locks().values().stream()
                        .filter(lock -> lock.name().key().toLowerCase(Locale.ROOT).contains(search))
                        .toList();
        return Results.page(Page.of(found, request.get(PAGE)), this::write);
    }

    private void write(JsonWriter json, Lock lock) {
        json.text("key", lock.name().key())
                .text("type", lock.name().type().name())
                .number("waiters", lock.waiters().size());
        lock.lease()
                .ifPresent(
                        lease ->
                                json.text("owner", lease.holder().owner())
                                        .number("leaseMillis", lease.millis()));
        locks.holderAddress(lock).ifPresent(ip -> json.text("ip", ip));
        locks.remainingMillis(lock).ifPresent(millis -> json.number("remainingMillis", millis));
    }
}
