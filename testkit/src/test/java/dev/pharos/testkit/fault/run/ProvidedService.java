package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.SeenInstance;
import dev.pharos.testkit.cluster.NodeProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A service with three providers, which all connect in the same way. A proxy that only some of them
 * used would be allowed to hide them. At most one provider is dead at a time.
 */
final class ProvidedService implements AutoCloseable {
    private static final int PROVIDERS = 3;
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final FaultCluster cluster;
    private final ListJudge judge;
    private final String name;
    private final ClientRelease release;
    private final boolean usesProxy;
    private final ClientProcess consumer;
    private final List<ProviderProcess> living = new ArrayList<>();
    private final Map<String, Reading> lastByNode = new ConcurrentHashMap<>();
    private Optional<ProviderProcess> dead = Optional.empty();
    private volatile Set<String> consumersList = Set.of();

    private record Reading(Instant time, Set<String> listed) {}

    ProvidedService(
            FaultCluster cluster,
            ListJudge judge,
            ClientRelease release,
            boolean usesProxy,
            ClientProcess consumer) {
        this.cluster = cluster;
        this.judge = judge;
        this.name = (usesProxy ? "proxied-" : "direct-") + (release.grpc() ? "grpc" : "http");
        this.release = release;
        this.usesProxy = usesProxy;
        this.consumer = consumer;
    }

    void subscribe() {
        consumer.call("subscribe", "service", name);
    }

    /** Starts providers at new addresses until three are alive. */
    void fill() {
        int first = living.size();
        while (living.size() < PROVIDERS) {
            living.add(new ProviderProcess(cluster, name, release, usesProxy));
        }
        living.subList(first, PROVIDERS).forEach(ProviderProcess::register);
    }

    void loseProvider(Random random) {
        ProviderProcess victim = living.remove(random.nextInt(living.size()));
        dead = Optional.of(victim);
        victim.die(Death.values()[random.nextInt(Death.values().length)], judge);
    }

    /** Judges the present list of a node. */
    void read(NodeProcess node) {
        Instant time = Instant.now();
        cluster.http()
                .healthyAddresses(node, name, ANSWER)
                .ifPresentOrElse(
                        listed -> {
                            judge.checkNode(node.address(), name, listed, time);
                            lastByNode.put(node.address(), new Reading(time, listed));
                        },
                        () -> judge.silent(node.address(), Instant.now()));
    }

    /**
     * Judges every list that the consumer has received. The deadlines of dead providers do not
     * apply, because a fault can keep a list from the consumer.
     */
    void readConsumer() {
        Instant time = Instant.now();
        for (List<SeenInstance> seen : consumer.drainInstances(name)) {
            consumersList =
                    SeenInstance.addresses(seen.stream().filter(SeenInstance::healthy).toList());
            judge.checkLiving(consumerName(), name, consumersList, time);
        }
        // A list that was right during a partition becomes wrong if no new list follows.
        judge.checkLiving(consumerName(), name, consumersList, time);
    }

    private String consumerName() {
        return "the consumer with " + release;
    }

    /** Returns the nodes that have neither dropped the dead provider nor missed its deadline. */
    List<String> undecidedNodes(Instant since) {
        return cluster.nodes().stream()
                .map(NodeProcess::address)
                .filter(node -> dead.isPresent() && !isDecided(node, dead.get().facts(), since))
                .toList();
    }

    private boolean isDecided(String node, ListJudge.Provider provider, Instant since) {
        Reading last = lastByNode.get(node);
        return last.time.isAfter(since)
                && (!last.listed.contains(provider.address())
                        || last.time.isAfter(judge.deadline(node, provider)));
    }

    /**
     * Removes the remains of the dead provider, as an operator would, and describes its death. A
     * node may keep a hidden instance for minutes, and would list it again in a later fault.
     */
    Optional<String> bury() {
        Optional<String> report = dead.map(one -> judge.describe(one.facts()));
        if (dead.isPresent()) {
            dead.get().close();
            dead = Optional.empty();
            cluster.removeUnconfirmed(name);
        }
        return report;
    }

    /** Returns the nodes that lack a living provider, and the consumer if its list differs. */
    List<Promise.Violation> outdated() {
        Set<String> addresses = new TreeSet<>();
        living.forEach(provider -> addresses.add(provider.facts().address()));
        List<Promise.Violation> found = new ArrayList<>();
        String text = "%s still has %s for " + name + ", not " + addresses;
        for (NodeProcess node : cluster.nodes()) {
            Set<String> listed =
                    Optional.ofNullable(lastByNode.get(node.address()))
                            .map(Reading::listed)
                            .orElse(Set.of());
            if (!listed.containsAll(addresses)) {
                found.add(
                        Promise.LIVE_INSTANCES_STAY.broken(text.formatted(node.address(), listed)));
            }
        }
        Set<String> seen = consumersList;
        if (!seen.equals(addresses)) {
            found.add(Promise.SUBSCRIBERS_FOLLOW.broken(text.formatted(consumerName(), seen)));
        }
        return found;
    }

    /** Expects the living providers in every list from now on. */
    void expectAll() {
        Instant now = Instant.now();
        living.forEach(provider -> judge.expect(provider.facts(), now));
    }

    @Override
    public void close() {
        living.forEach(ProviderProcess::close);
        dead.ifPresent(ProviderProcess::close);
    }
}
