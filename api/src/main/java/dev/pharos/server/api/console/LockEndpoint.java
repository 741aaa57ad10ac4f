package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.lock.Lock;
import dev.pharos.core.lock.LockName;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.lock.LockService;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Lists the distributed locks, as this node knows them. */
public record LockEndpoint(LockService locks) implements Endpoints {
    private static final Param<String> SEARCH = text("search").about("a part of the key").or("");

    /**
     * A lock that is held or awaited.
     *
     * @param owner absent if the lock is free. Empty if the client has sent no owner id.
     * @param leaseMillis absent if the lock is free
     * @param ip the address of the holder. Absent unless the holder is connected to this node.
     * @param remainingMillis the time until the lease or the reservation ends. Absent unless this
     *     node is the leader.
     */
    @JsonTypeName("Lock")
    public record HeldLock(
            @JsonUnwrapped LockName name,
            int waiters,
            Optional<String> owner,
            Optional<Long> leaseMillis,
            Optional<String> ip,
            Optional<Long> remainingMillis) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the locks that are held or awaited")
                        .atOps("/lock/list")
                        .takes(SEARCH, PAGE)
                        .answersPage(HeldLock.class, this::list));
    }

    private Page<HeldLock> list(Request request) {
        String search = request.get(SEARCH).toLowerCase(Locale.ROOT);
        List<Lock> found =
                locks.view().locks().values().stream()
                        .filter(lock -> lock.name().key().toLowerCase(Locale.ROOT).contains(search))
                        .toList();
        return Page.of(found, request.get(PAGE)).map(this::describe);
    }

    private HeldLock describe(Lock lock) {
        return new HeldLock(
                lock.name(),
                lock.waiters().size(),
                lock.lease().map(lease -> lease.holder().owner()),
                lock.lease().map(lease -> lease.millis()),
                locks.holderAddress(lock),
                locks.remainingMillis(lock).stream().boxed().findAny());
    }
}
