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
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.LockFacts;
import dev.pharos.server.spi.cluster.NodeAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Lists the distributed locks. Asks all nodes for the holders' addresses and the time left. */
public record LockEndpoint(LockService locks, ClusterView view, LockFacts.Peers peers)
        implements Endpoints {
    private static final Param<String> SEARCH = text("search").about("a part of the key").or("");

    /**
     * A lock that is held or awaited.
     *
     * @param owner absent if the lock is free. Empty if the client has sent no owner id.
     * @param leaseMillis absent if the lock is free
     * @param ip the address of the holder. Absent if the holder has disconnected.
     * @param app the application of the holder
     * @param remainingMillis the time until the lease or the reservation ends. Absent if no leader
     *     has answered.
     */
    @JsonTypeName("Lock")
    public record HeldLock(
            @JsonUnwrapped LockName name,
            int waiters,
            Optional<String> owner,
            Optional<Long> leaseMillis,
            Optional<String> ip,
            Optional<String> app,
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
        Page<Lock> page = Page.of(found, request.get(PAGE));
        List<Long> numbers = page.items().stream().map(Lock::number).toList();
        ClusterView.Cluster cluster = view.now();
        var answers =
                NodeAnswer.askAll(
                        cluster,
                        id ->
                                id.equals(cluster.self())
                                        ? locks.facts(numbers)
                                        : peers.ask(id, numbers));
        Map<Long, LockFacts> facts = new HashMap<>();
        for (var answer : StageFailures.await(answers)) {
            List<LockFacts> known = answer.value().orElse(List.of());
            for (int i = 0; i < known.size(); i++) {
                facts.merge(numbers.get(i), known.get(i), LockFacts::plus);
            }
        }
        return page.map(
                lock -> describe(lock, facts.getOrDefault(lock.number(), LockFacts.UNKNOWN)));
    }

    private static HeldLock describe(Lock lock, LockFacts facts) {
        return new HeldLock(
                lock.name(),
                lock.waiters().size(),
                lock.lease().map(lease -> lease.holder().owner()),
                lock.lease().map(lease -> lease.millis()),
                Optional.of(facts.ip()).filter(ip -> !ip.isEmpty()),
                Optional.of(facts.app()).filter(app -> !app.isEmpty()),
                Optional.of(facts.remainingMillis()).filter(millis -> millis >= 0));
    }
}
