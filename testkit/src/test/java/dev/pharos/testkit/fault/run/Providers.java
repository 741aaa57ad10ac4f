package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.RealTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Three services whose providers can die: gRPC clients and HTTP clients that know only their proxy,
 * and gRPC clients that connect to the nodes directly. The consumers use the other proxy.
 */
final class Providers implements AutoCloseable {
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

    /** The client 1.4 gets no pushes through a proxy, and asks for its list at this interval. */
    private static final Duration CONSUMERS_POLL = Duration.ofSeconds(10);

    /** Longer than any deadline of a dead provider after the repair of a fault. */
    private static final Duration DECIDED_WITHIN = Duration.ofMinutes(1);

    private final FaultCluster cluster;
    private final ListJudge judge;
    private final List<ClientProcess> consumers = new ArrayList<>();
    private final List<ProvidedService> services = new ArrayList<>();
    private final Loops loops = new Loops();

    /** The result of a round with deaths: one line for each dead provider, and the violations. */
    record Replacement(List<String> deaths, List<Promise.Violation> violations) {}

    Providers(FaultCluster cluster, ListJudge judge) {
        this.cluster = cluster;
        this.judge = judge;
        try {
            start();
        } catch (RuntimeException | AssertionError failure) {
            close();
            throw failure;
        }
    }

    private void start() {
        ClientProcess grpc = startConsumer(ClientRelease.NACOS_2_5);
        ClientProcess http = startConsumer(ClientRelease.NACOS_1_4);
        services.add(new ProvidedService(cluster, judge, ClientRelease.NACOS_2_5, true, grpc));
        services.add(new ProvidedService(cluster, judge, ClientRelease.NACOS_1_4, true, http));
        services.add(new ProvidedService(cluster, judge, ClientRelease.NACOS_2_5, false, grpc));
        services.forEach(ProvidedService::fill);
        consumers.forEach(consumer -> consumer.call("open", "what", "naming"));
        for (ProvidedService service : services) {
            service.subscribe();
            loops.start(READ_INTERVAL, _ -> service.readConsumer());
            for (NodeProcess node : cluster.nodes()) {
                loops.start(READ_INTERVAL, _ -> service.read(node));
            }
        }
        // A planted bug may keep a list from a consumer. The judge then reports that list.
        assertThat(awaitLists(CONSUMERS_POLL))
                .noneMatch(one -> one.promise() == Promise.LIVE_INSTANCES_STAY);
    }

    private ClientProcess startConsumer(ClientRelease release) {
        String proxy = cluster.consumersProxy().address();
        ClientWorkspace site = ClientWorkspace.at(proxy, cluster.folder(), "consumer-" + release);
        consumers.add(ClientProcess.start(release, site));
        return consumers.getLast();
    }

    /** Waits until the last fault no longer affects the lists. */
    void awaitCalm() {
        Duration rest = Duration.between(Instant.now(), judge.calmFrom());
        if (rest.isPositive()) {
            RealTime.pass(rest);
        }
    }

    /** Lets one provider of each service die, each in a random way. */
    void loseSome(Random random) {
        services.forEach(service -> service.loseProvider(random));
    }

    /** Starts new providers, and waits until the dead providers have left or are overdue. */
    Replacement replaceDead(Duration settling) {
        Instant since = Instant.now();
        services.forEach(ProvidedService::fill);
        assertThat(Loops.awaitNone(DECIDED_WITHIN, () -> undecidedNodes(since)))
                .as("nodes that do not answer after the fault")
                .isEmpty();
        // A living provider that has not returned yet must not be removed with the dead provider.
        awaitCalm();
        List<String> deaths = services.stream().flatMap(one -> one.bury().stream()).toList();
        return new Replacement(deaths, awaitLists(settling));
    }

    private List<String> undecidedNodes(Instant since) {
        return services.stream().flatMap(one -> one.undecidedNodes(since).stream()).toList();
    }

    /** Returns the nodes and consumers whose lists do not become right in time. */
    List<Promise.Violation> awaitLists(Duration settling) {
        List<Promise.Violation> found =
                Loops.awaitNone(
                        settling.plus(CONSUMERS_POLL),
                        () -> services.stream().flatMap(one -> one.outdated().stream()).toList());
        services.forEach(ProvidedService::expectAll);
        return found;
    }

    @Override
    public void close() {
        try {
            loops.close();
        } finally {
            services.forEach(ProvidedService::close);
            consumers.forEach(ClientProcess::kill);
        }
    }
}
