package dev.pharos.testkit.life;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The acknowledged writes that a surviving disk holds. A write is a configuration or a persistent
 * instance. Instances are in the Raft log even if the configurations are in a database.
 *
 * <p>Thread: any.
 */
final class Ledger {
    private static final String CONFIG = "/v1/cs/configs?group=life&dataId=c";
    private static final String SERVICE = "?serviceName=life";

    private final Api api;
    private final AtomicInteger lastNumber = new AtomicInteger();
    private final Set<Integer> configs = new ConcurrentSkipListSet<>();
    private final Set<Integer> instances = new ConcurrentSkipListSet<>();

    /** The configurations that every node has served, so that a 404 is no mere delay. */
    private final ConcurrentSkipListSet<Integer> settled = new ConcurrentSkipListSet<>();

    Ledger(Api api) {
        this.api = api;
    }

    /** Writes a new configuration and a new instance. Returns the refusal, if there is one. */
    Optional<String> write(Machine machine) {
        return publish(machine).or(() -> register(machine));
    }

    Optional<String> publish(Machine machine) {
        int number = lastNumber.incrementAndGet();
        return send(machine, CONFIG + number + "&content=v" + number, number, configs);
    }

    Optional<String> register(Machine machine) {
        int number = lastNumber.incrementAndGet();
        String instance = "&ephemeral=false&ip=127.0.0.1&port=" + (10_000 + number);
        return send(machine, "/v1/ns/instance" + SERVICE + instance, number, instances);
    }

    private Optional<String> send(Machine machine, String path, int number, Set<Integer> kind) {
        Api.Reply reply = api.call(machine, "POST", path);
        if (!reply.isOk()) {
            return Optional.of(machine + " refuses a write: " + reply);
        }
        kind.add(number);
        return Optional.empty();
    }

    /** Returns a mark that is higher than the numbers of all writes so far. */
    int mark() {
        return lastNumber.get() + 1;
    }

    /** Returns the number of acknowledged writes to the Raft log that began after a mark. */
    long instancesSince(int mark) {
        return instances.stream().filter(number -> number >= mark).count();
    }

    /** Forgets the writes from a mark on, because an event is about to destroy all their copies. */
    void forgetSince(int mark, boolean keepsConfigs) {
        instances.removeIf(number -> number >= mark);
        if (!keepsConfigs) {
            settled.removeIf(number -> number >= mark);
            configs.removeIf(number -> number >= mark);
        }
    }

    /** Notes that every node has served all writes. */
    void settle() {
        settled.addAll(configs);
    }

    /** Returns the writes from a mark on that a node does not serve. */
    List<String> missingAt(Machine machine, int mark) {
        Set<Integer> listed =
                api.get(machine, "/v1/ns/instance/list" + SERVICE)
                        .json()
                        .path("hosts")
                        .valueStream()
                        .map(host -> host.path("port").asInt() - 10_000)
                        .collect(Collectors.toSet());
        return Stream.concat(
                        configs.stream()
                                .filter(number -> number >= mark && !serves(machine, number))
                                .map(number -> "configuration " + number),
                        instances.stream()
                                .filter(number -> number >= mark && !listed.contains(number))
                                .map(number -> "instance " + number))
                .toList();
    }

    private boolean serves(Machine machine, int config) {
        return api.get(machine, CONFIG + config).body().equals("v" + config);
    }

    /** Asks a node for the newest settled configuration, and returns its name after a 404. */
    Optional<String> deniedBy(Machine machine) {
        return Optional.ofNullable(settled.floor(Integer.MAX_VALUE))
                .filter(number -> api.get(machine, CONFIG + number).status() == 404)
                .filter(settled::contains)
                .map(number -> "configuration " + number);
    }

    int size() {
        return configs.size() + instances.size();
    }
}
