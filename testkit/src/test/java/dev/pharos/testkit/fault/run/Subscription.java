package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.client.SeenInstance;
import java.util.List;

/**
 * Two official clients 2.5 that know all nodes: one provides an instance that stays and one that
 * moves, the other subscribes to both.
 */
final class Subscription implements AutoCloseable {
    static final String STAYING = "staying";
    static final String MOVING = "moving";
    private static final String IP = "127.0.3.1";

    private final ClientProcess provider;
    private final ClientProcess subscriber;
    private int port = 1;

    private List<SeenInstance> lastSeen = List.of();

    Subscription(FaultCluster cluster) {
        this.provider = open(cluster, "provider");
        this.subscriber = open(cluster, "subscriber");
        register(STAYING);
        move();
        for (String service : List.of(STAYING, MOVING)) {
            subscriber.call("subscribe", "service", service);
            subscriber.expectInstances(service, seen -> seen.size() == 1);
        }
    }

    private static ClientProcess open(FaultCluster cluster, String name) {
        return ClientProcess.start(
                        ClientRelease.NACOS_2_5,
                        ClientWorkspace.at(cluster.addresses(), cluster.folder(), name))
                .open();
    }

    private void register(String service) {
        provider.call("register", "service", service, "ip", IP, "port", String.valueOf(port));
    }

    /** Replaces the moving instance by an instance at another port. */
    void move() {
        port++;
        register(MOVING);
    }

    /**
     * Registers the moving instance again, which normally changes nothing. After a reconnect, the
     * client's redo thread can register the previous port just after {@link #move}, and the client
     * does not notice that.
     */
    void repeatMove() {
        register(MOVING);
    }

    /** Returns the lists since the last call in which the staying instance was missing. */
    List<Promise.Violation> drainMissing() {
        return subscriber.drainInstances(STAYING).stream()
                .filter(List::isEmpty)
                .map(
                        _ ->
                                Promise.NO_EMPTY_SERVICE.broken(
                                        "the subscriber received a list without the instance"))
                .toList();
    }

    /**
     * Returns a violation unless the subscriber's last list has the moved instance at its new port.
     */
    List<Promise.Violation> outdated() {
        subscriber.drainInstances(MOVING).forEach(seen -> lastSeen = seen);
        return SeenInstance.addresses(lastSeen).contains(IP + ":" + port)
                ? List.of()
                : List.of(
                        Promise.SUBSCRIBERS_FOLLOW.broken(
                                "the subscriber has "
                                        + SeenInstance.addresses(lastSeen)
                                        + ", not the port "
                                        + port));
    }

    @Override
    public void close() {
        provider.close();
        subscriber.close();
    }
}
