package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * An official client that provides one instance, and publishes, reads, queries, registers and
 * subscribes all the time. It makes each call once, and keeps the failures.
 */
final class BusyClient implements AutoCloseable {
    private static final String SERVICE = "steady";

    /** Clients refuse more than five equal calls in a second themselves. */
    private static final long PAUSE_MILLIS = 250;

    /** The Java client repeats all its listen requests after this time. */
    private static final Duration FULL_SYNC = Duration.ofMinutes(3);

    private final ClientProcess client;
    private final String name;
    private final String ip;
    private final Path log;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private Set<String> all = Set.of();
    private int logBefore;
    private Duration notifiesWithin;

    /** Starts the client, and registers its instance at this address. */
    BusyClient(ClientRelease release, String server, Path folder, String ip) {
        this.name = release + "-" + ip;
        this.ip = ip;
        this.notifiesWithin = release.notifiesWithin();
        this.log = folder.resolve(name).resolve("client.log");
        this.client = ClientProcess.start(release, ClientWorkspace.at(server, folder, name));
    }

    /** Registers its instance, subscribes and listens. */
    void open() {
        client.open();
        client.call("register", ClientScenario.instance(SERVICE, ip));
        client.call("subscribe", "service", SERVICE);
        client.publish(name, "0");
        client.call("listen", "dataId", name);
        client.expectContent(name, "0");
    }

    /** Begins the calls once it sees these instances, which it must see from then on. */
    void start(Set<String> instances) throws IOException {
        all = instances;
        client.expectInstances(SERVICE, seen -> SeenInstance.addresses(seen).equals(all));
        logBefore = Files.readString(log).length();
        var _ = thread.scheduleWithFixedDelay(this::round, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void round() {
        try {
            int round = rounds.get() + 1;
            String changing = "changing-" + name;
            expect(
                    reply -> reply.need("done").equals("true"),
                    "publish",
                    "dataId",
                    name,
                    "content",
                    "" + round);
            expect(reply -> reply.find("content").isPresent(), "get", "dataId", name);
            expect(
                    reply -> SeenInstance.addresses(reply.instances()).equals(all),
                    "query",
                    "service",
                    SERVICE);
            boolean isOdd = round % 2 == 1;
            expect(
                    _ -> true,
                    isOdd ? "register" : "deregister",
                    ClientScenario.instance(changing, ip));
            expect(_ -> true, isOdd ? "subscribe" : "unsubscribe", "service", changing);
            client.drainInstances(SERVICE).stream()
                    .map(SeenInstance::addresses)
                    .filter(seen -> !seen.equals(all))
                    .forEach(seen -> failures.add(Instant.now() + " notified of " + seen));
        } catch (AssertionError | RuntimeException failure) {
            failures.add(failure.toString());
        }
        rounds.incrementAndGet();
    }

    private void expect(Predicate<DriverMessage> isRight, String verb, String... pairs) {
        DriverMessage reply = client.attempt(verb, pairs);
        if (!reply.need("ok").equals("true") || !isRight.test(reply)) {
            failures.add(Instant.now() + " " + verb + ": " + reply.text());
        }
    }

    /** Waits for this many further rounds of calls. */
    void awaitRounds(int more) {
        int wanted = rounds.get() + more;
        await().until(() -> rounds.get(), observed -> observed >= wanted);
    }

    /** Allows the listener to be out of date until the client's next full sync. */
    void allowFullSync() {
        notifiesWithin = notifiesWithin.plus(FULL_SYNC);
    }

    /** Ends the calls, and checks that none has failed and that the listener is up to date. */
    void verify() throws IOException {
        thread.close();
        assertThat(failures).as("failures of %s", log).isEmpty();
        // A read that fails returns the client's own copy, and says so only in the log.
        assertThat(Files.readString(log).substring(logBefore).lines())
                .noneMatch(line -> line.contains("get from server error"));
        client.expectContent(name, "" + rounds.get(), notifiesWithin);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        client.close();
    }
}
