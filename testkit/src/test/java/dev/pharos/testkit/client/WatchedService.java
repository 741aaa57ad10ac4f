package dev.pharos.testkit.client;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * A service whose providers and consumer use the same official client, each in its own process. It
 * reports the lists in which the consumer missed a provider.
 */
public final class WatchedService implements AutoCloseable {
    private static final int PORT = 8080;

    private final ClientRelease release;

    private final Path folder;
    private final String service;
    private final ClientProcess consumer;
    private final Set<String> addresses = new TreeSet<>();
    private final Deque<Runnable> closing = new ArrayDeque<>();

    /** Starts the process of the consumer, which connects to {@code server}. */
    public WatchedService(ClientRelease release, Path folder, String server) {
        this.release = release;

        this.folder = folder;
        this.service = release.name().toLowerCase(Locale.ROOT);
        this.consumer = start(server, "consumer");
    }

    private ClientProcess start(String server, String role) {
        ClientProcess client =
                ClientProcess.start(
                        release, ClientWorkspace.at(server, folder, service + "-" + role));
        closing.push(client::kill);
        return client;
    }

    /** Starts a provider at a new IP address. */
    public void addProvider(String server) {
        int number = addresses.size() + 1;
        String ip = "127.5." + release.ordinal() + "." + number;

        ClientProcess provider = start(server, "provider" + number);
        provider.call("open", "what", "naming");
        provider.call("register", "service", service, "ip", ip, "port", String.valueOf(PORT));
        addresses.add(ip + ":" + PORT);
    }

    /** Lets the consumer subscribe, and waits until it has all providers. */
    public void subscribe() {
        consumer.call("open", "what", "naming");
        consumer.call("subscribe", "service", service);
        awaitAllProviders();
    }

    /** Waits until the consumer receives a list with all providers. */
    void awaitAllProviders() {
        consumer.expectInstances(service, seen -> callable(seen).equals(addresses));
    }

    /** Describes each list since the last call that had fewer healthy providers than required. */
    public List<String> drainShorterThan(int required) {
        return consumer.drainInstances(service).stream()
                .map(WatchedService::callable)
                .filter(seen -> seen.size() < required)
                .map(seen -> "the consumer with " + release.title() + " had only " + seen)
                .toList();
    }

    private static Set<String> callable(List<SeenInstance> seen) {
        return SeenInstance.addresses(
                seen.stream().filter(one -> one.healthy() && one.enabled()).toList());
    }

    @Override
    public void close() {
        closing.forEach(Runnable::run);
    }
}
