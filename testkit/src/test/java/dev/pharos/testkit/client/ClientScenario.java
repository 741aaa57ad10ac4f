package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.opentest4j.TestAbortedException;

/**
 * Test steps for all clients, each with a node of its own. Each step uses its own services and
 * configurations.
 */
final class ClientScenario implements AutoCloseable {
    /**
     * Without heartbeats, an instance becomes unhealthy after 15 s and is removed after 30 s, each
     * by a periodic check. A client whose requests have failed several times waits up to 60 s
     * before the next one.
     */
    static final Duration EXPIRED = Duration.ofMinutes(2);

    /** Sets the time until an instance is removed, so that it is seen as unhealthy before. */
    private static final String REMOVAL = "preserved.ip.delete.timeout";

    /** Metadata of an instance that stays healthy without heartbeats, however long a step takes. */
    private static final Map<String, String> LASTING =
            Map.of("color", "green", "preserved.heart.beat.timeout", "600000", REMOVAL, "600000");

    private static final Pattern CONNECTION_ID = Pattern.compile("\"connectionId\":\"([^\"]+)\"");
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String CONFIGS = "/v1/cs/configs";

    /** Numbers for the common start: clients, services, and the clients that offer each service. */
    private static final int STARTERS = 30;

    private static final int SHARED_SERVICES = 20;
    private static final int OFFERS = 3;

    private final ClientRelease release;
    private final ClientTable table;

    private final ClientFixture fixture;
    private final ClientProcess provider;
    private final ClientProcess subscriber;
    private final Curl curl;

    /** Starts a node, a provider and a subscriber. */
    ClientScenario(ClientRelease release, ClientTable table) {
        this.release = release;
        this.table = table;
        this.fixture = new ClientFixture(release.name());
        this.provider = fixture.client(release, "provider");
        this.subscriber = fixture.client(release, "subscriber");
        this.curl = fixture.curl();
    }

    /**
     * Tests registration, subscription, pushes of other clients' changes, lists, queries and
     * deregistration.
     */
    void naming() {
        String service = "tour-naming";
        provider.call("register", instance(service, "20.18.7.1", "meta.color", "blue"));
        subscriber.call("subscribe", "service", service);
        subscriber.expectInstances(service, shows(seen("20.18.7.1", "blue")));
        assertThat(provider.call("query", "service", service).instances())
                .containsExactly(seen("20.18.7.1", "blue"));
        assertThat(provider.call("query", "service", service, "healthy", "true").instances())
                .containsExactly(seen("20.18.7.1", "blue"));
        ifAble("services").ifPresent(seen -> assertThat(seen.all("service")).contains(service));
        ifAble("status").ifPresent(seen -> assertThat(seen.need("naming")).isEqualTo("UP"));

        String lasting =
                LASTING.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        curl.ask("POST", INSTANCE, plain(service, "20.18.7.2", lasting));
        SeenInstance second = new SeenInstance("20.18.7.2:8080", true, true, true, LASTING);
        subscriber.expectInstances(service, shows(seen("20.18.7.1", "blue"), second));
        curl.ask("PUT", INSTANCE, plain(service, "20.18.7.1", "{\"color\":\"red ü\"}"));
        subscriber.expectInstances(service, shows(seen("20.18.7.1", "red ü"), second));
        provider.call("deregister", instance(service, "20.18.7.1"));
        subscriber.expectInstances(service, shows(second));
        subscriber.expectLogged(release.pushedLog());
        assertThat(curl.instances(service)).doesNotContain("20.18.7.1");

        curl.ask("DELETE", INSTANCE, plain(service, "20.18.7.2", "{}"));
        if (release.notifiesOfEmptyLists()) {
            subscriber.expectInstances(service, List::isEmpty);
        }
        assertThat(curl.instances(service)).doesNotContain("20.18.7.2");
    }

    /**
     * Tests publishing, reading, listening, notifications of other clients' changes, and removal.
     */
    void configuration() {
        String dataId = "tour.yaml";
        String first = "# größer, 更多, 🚀\nport: 8080\n ";
        assertThat(provider.call("get", "dataId", dataId).find("content")).isEmpty();
        provider.publish(dataId, first);
        assertThat(provider.call("get", "dataId", dataId).need("content")).isEqualTo(first);
        String[] plain = {"dataId", dataId, "group", "DEFAULT_GROUP"};
        assertThat(curl.ask("GET", CONFIGS, plain)).isEqualTo(first);

        subscriber.call("listen", "dataId", dataId);
        subscriber.expectContent(dataId, first);
        provider.publish(dataId, "port: 8081");
        subscriber.expectContent(dataId, "port: 8081");
        curl.ask("POST", CONFIGS, content(dataId, "port: 8082"));
        subscriber.expectContent(dataId, "port: 8082");

        await("the node knows that the listener has it")
                .untilAsserted(
                        () ->
                                assertThat(
                                                fixture.askAsOperator(
                                                        "GET",
                                                        "/v3/admin/ops/config/delivery",
                                                        "dataId",
                                                        dataId,
                                                        "groupName",
                                                        "DEFAULT_GROUP"))
                                        .contains("\"listeners\":1,\"upToDate\":1,"));

        assertThat(provider.call("remove", "dataId", dataId).need("done")).isEqualTo("true");
        if (release.notifiesOfRemovals()) {
            subscriber.expectRemoved(dataId);
        } else {
            table.leftOut(release, "removals heard", "not in the SDK");
        }
        assertThat(provider.call("get", "dataId", dataId).find("content")).isEmpty();
        assertThat(curl.send("GET", CONFIGS, plain).statusCode()).isEqualTo(404);
        provider.publish(dataId, "port: 8083");
        subscriber.expectContent(dataId, "port: 8083");
    }

    /** Tests responses and pushes that are so long that a node compresses them. */
    void longMessages() {
        String service = "tour-long";
        String[] ips =
                IntStream.rangeClosed(1, 81).mapToObj(n -> "20.18.8." + n).toArray(String[]::new);
        String lasting =
                LASTING.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        String[] first = Arrays.copyOf(ips, ips.length - 1);
        for (String ip : first) {
            curl.ask("POST", INSTANCE, plain(service, ip, lasting));
        }
        subscriber.call("subscribe", "service", service);
        subscriber.expectInstances(service, hasAddresses(first));
        curl.ask("POST", INSTANCE, plain(service, ips[first.length], lasting));
        subscriber.expectInstances(service, hasAddresses(ips));

        String content = "größer: 更多\n".repeat(2_000) + "end: 1";
        provider.publish("tour.long", content);
        assertThat(subscriber.call("get", "dataId", "tour.long").need("content"))
                .isEqualTo(content);
    }

    /**
     * Tests that the last of two changes within milliseconds is always received. The listener is a
     * new client: an HTTP client listens to another configuration only when its long poll ends.
     *
     * <p>The Python SDK loses a notification that arrives while it writes fetched content to a
     * file, which on a busy machine takes longer than the interval between notifications. It may
     * miss a few.
     */
    void closeChanges() {
        String dataId = "tour.close";
        provider.publish(dataId, "old");
        try (ClientProcess listener = fixture.client(release, "close")) {
            listener.call("listen", "dataId", dataId);
            listener.expectContent(dataId, "old");
            int missed = 0;
            for (int round = 0; round < 10; round++) {
                String last = "last of " + round;
                curl.ask("POST", CONFIGS, content(dataId, "first of " + round));
                curl.ask("POST", CONFIGS, content(dataId, last));
                missed += listener.receivesContent(dataId, last) ? 0 : 1;
            }
            assertThat(missed).isLessThanOrEqualTo(release == ClientRelease.PYTHON_3_2 ? 2 : 0);
        }
    }

    /** Tests a client with a name and password at a node that does not check accounts. */
    void login() {
        String service = "tour-login";
        try (ClientProcess named = fixture.clientWithAccount(release, "named")) {
            named.call("register", instance(service, "20.18.7.1"));
            assertThat(curl.instances(service)).contains("20.18.7.1");
            named.publish("tour.login", "named");
            assertThat(named.call("get", "dataId", "tour.login").need("content"))
                    .isEqualTo("named");
        }
    }

    /**
     * Starts many clients at once, which subscribe to the same services and offer some of them. In
     * the end each must know all instances, although responses and pushes overlap.
     */
    void commonStart() {
        List<ClientProcess> all =
                IntStream.range(0, STARTERS)
                        .mapToObj(number -> fixture.client(release, "start-" + number))
                        .toList();
        List<Future<?>> started = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < STARTERS; number++) {
                int starter = number;
                started.add(threads.submit(() -> start(all.get(starter), starter)));
            }
        }
        assertThat(started).allSatisfy(one -> assertThat(one).succeedsWithin(Duration.ZERO));
        for (ClientProcess client : all) {
            for (int service = 0; service < SHARED_SERVICES; service++) {
                client.expectInstances(shared(service), seen -> seen.size() == OFFERS);
            }
            client.close();
        }
    }

    private static void start(ClientProcess client, int starter) {
        for (int service = 0; service < SHARED_SERVICES; service++) {
            if ((starter + service) % (STARTERS / OFFERS) == 0) {
                client.call("register", instance(shared(service), "20.18.9." + starter));
            }
            client.call("subscribe", "service", shared(service));
        }
    }

    private static String shared(int service) {
        return "tour-start-" + service;
    }

    /** Kills a provider; only its ephemeral instance must disappear. */
    void killedProvider() {
        String service = "tour-killed";
        ClientProcess victim = fixture.client(release, "victim");
        provider.call("register", instance(service, "20.18.7.1", "meta.color", "blue"));
        victim.call("register", instance(service, "20.18.7.2", "meta." + REMOVAL, "60000"));
        subscriber.call("subscribe", "service", service);
        SeenInstance first = seen("20.18.7.1", "blue");
        SeenInstance second =
                new SeenInstance("20.18.7.2:8080", true, true, true, Map.of(REMOVAL, "60000"));
        subscriber.expectInstances(service, shows(first, second));
        victim.kill();
        if (release.grpc()) {
            subscriber.expectInstances(service, shows(first));
        } else {
            SeenInstance unhealthy =
                    new SeenInstance(second.address(), false, true, true, second.metadata());
            subscriber.expectInstances(service, shows(first, unhealthy), EXPIRED);
            assertThat(curl.healthyInstances(service)).doesNotContain("20.18.7.2");
            assertThat(curl.instances(service)).contains("20.18.7.2");
            subscriber.expectInstances(service, shows(first), EXPIRED);
        }
        assertThat(curl.instances(service)).contains("20.18.7.1").doesNotContain("20.18.7.2");
    }

    /** Tests that a persistent instance remains without its client until it is deregistered. */
    void persistent() {
        String service = "tour-persistent";
        ClientProcess passing = fixture.client(release, "passing");
        passing.call("register", instance(service, "20.18.7.3", "ephemeral", "false"));
        subscriber.call("subscribe", "service", service);
        Predicate<List<SeenInstance>> shown =
                seen -> seen.size() == 1 && !seen.getFirst().ephemeral();
        subscriber.expectInstances(service, shown);
        passing.close();
        assertThat(curl.instances(service)).contains("20.18.7.3", "\"ephemeral\":false");
        provider.call("deregister", instance(service, "20.18.7.3", "ephemeral", "false"));
        subscriber.expectInstances(service, List::isEmpty);
    }

    /**
     * Tests the registration of several instances at once, which the next batch of the same client
     * replaces.
     */
    void batch() {
        String service = "tour-batch";
        subscriber.call("subscribe", "service", service);
        provider.call("batch", batchOf(service, "20.18.7.1", "20.18.7.2", "20.18.7.3"));
        subscriber.expectInstances(service, seen -> seen.size() == 3);
        provider.call("batch", batchOf(service, "20.18.7.2", "20.18.7.4"));
        subscriber.expectInstances(service, hasAddresses("20.18.7.2", "20.18.7.4"));
        if (ifAble("batch-deregister", batchOf(service, "20.18.7.2")).isPresent()) {
            subscriber.expectInstances(service, hasAddresses("20.18.7.4"));
        }
    }

    /** Tests two clients of different nodes: each must only see the data of its own node. */
    void besideAnotherNode() {
        String dataId = "tour.beside";
        provider.call("listen", "dataId", dataId);
        try (ClientFixture other = new ClientFixture(release.name() + "-beside")) {
            ClientProcess foreign = other.client(release, "foreign");
            foreign.call("listen", "dataId", dataId);
            foreign.publish(dataId, "theirs");
            foreign.expectContent(dataId, "theirs");
            String[] plain = {"dataId", dataId, "group", "DEFAULT_GROUP"};
            assertThat(other.curl().ask("GET", CONFIGS, plain)).isEqualTo("theirs");
            assertThat(curl.send("GET", CONFIGS, plain).statusCode()).isEqualTo(404);
            provider.publish(dataId, "ours");
            provider.expectContent(dataId, "ours");
            assertThat(foreign.call("get", "dataId", dataId).need("content")).isEqualTo("theirs");
        }
    }

    /** Tests that a compare-and-set succeeds only with the current content. */
    void compareAndSet() {
        String dataId = "tour.cas";
        provider.publish(dataId, "one");
        assertThat(compareAndSwap(dataId, "one", "two")).isTrue();
        assertThat(compareAndSwap(dataId, "one", "three")).isFalse();
        assertThat(provider.call("get", "dataId", dataId).need("content")).isEqualTo("two");
    }

    /** Kills and restarts the node; clients must reconnect by themselves. This is the last step. */
    void restartedNode() {
        String service = "tour-restarted";
        String dataId = "tour.restarted";
        provider.call("register", instance(service, "20.18.7.1", "meta.color", "blue"));
        subscriber.call("subscribe", "service", service);
        provider.publish(dataId, "before");
        subscriber.call("listen", "dataId", dataId);
        subscriber.expectContent(dataId, "before", EXPIRED);
        SeenInstance first = seen("20.18.7.1", "blue");
        subscriber.expectInstances(service, shows(first));
        fixture.node().kill();
        fixture.node().restart();
        // The instance is shown at once if it was registered long enough before the kill.
        Awaitility.await("instance shown and provider connected")
                .atMost(EXPIRED)
                .untilAsserted(
                        () -> {
                            assertThat(curl.instances(service)).contains("20.18.7.1");
                            assertThat(reaches(service)).isTrue();
                        });
        expectAnother(service, first);
        provider.publish(dataId, "after");
        subscriber.expectContent(dataId, "after", EXPIRED);
    }

    /**
     * Asks the clients to reconnect elsewhere, without another node. They must return with all
     * their registrations and subscriptions.
     */
    void sentAway() {
        if (!release.obeysResets()) {
            throw new TestAbortedException("not in the SDK");
        }
        String service = "tour-reset";
        provider.call("register", instance(service, "20.18.7.1", "meta.color", "blue"));
        subscriber.call("subscribe", "service", service);
        SeenInstance first = seen("20.18.7.1", "blue");
        subscriber.expectInstances(service, shows(first));
        Set<String> before = connections();
        assertThat(before).isNotEmpty();
        curl.ask("GET", "/v2/core/loader/reloadCurrent", "count", "0");
        Awaitility.await("all clients have reconnected")
                .atMost(EXPIRED)
                .untilAsserted(
                        () -> {
                            assertThat(connections()).noneMatch(before::contains);
                            assertThat(curl.instances(service)).contains("20.18.7.1");
                            assertThat(reaches(service)).isTrue();
                        });
        expectAnother(service, first);
    }

    /**
     * Registers a second instance and waits until the subscriber is notified. A new client
     * registers it, because the provider may be repeating an older registration, which could arrive
     * last.
     */
    private void expectAnother(String service, SeenInstance first) {
        ClientProcess other = fixture.client(release, service);
        other.call("register", instance(service, "20.18.7.2", "meta.color", "blue"));
        subscriber.expectInstances(service, shows(first, seen("20.18.7.2", "blue")), EXPIRED);
        other.close();
    }

    /** Executes a command that some SDKs lack; the table lists which. */
    private Optional<DriverMessage> ifAble(String verb, String... pairs) {
        Optional<DriverMessage> reply = provider.callIfAble(verb, pairs);
        if (reply.isEmpty()) {
            table.leftOut(release, verb, "not in the SDK");
        }
        return reply;
    }

    private Set<String> connections() {
        return CONNECTION_ID
                .matcher(curl.ask("GET", "/v2/core/loader/current"))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    private boolean reaches(String service) {
        return provider.attempt("query", "service", service).need("ok").equals("true");
    }

    @Override
    public void close() {
        fixture.close();
    }

    private boolean compareAndSwap(String dataId, String expected, String content) {
        String md5 = md5(expected);
        String[] fields = {"dataId", dataId, "content", content, "md5", md5};
        DriverMessage reply = provider.attempt("publish-cas", fields);
        return reply.find("done").equals(Optional.of("true")); // some SDKs throw instead
    }

    private static String md5(String content) {
        try {
            byte[] digest = MessageDigest.getInstance("MD5").digest(content.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the fields of an instance at port 8080. */
    static String[] instance(String service, String ip, String... more) {
        List<String> fields = new ArrayList<>(List.of("service", service, "ip", ip));
        fields.addAll(List.of("port", "8080"));
        fields.addAll(List.of(more));
        return fields.toArray(String[]::new);
    }

    private static String[] content(String dataId, String content) {
        return new String[] {"dataId", dataId, "group", "DEFAULT_GROUP", "content", content};
    }

    private static String[] plain(String service, String ip, String metadata) {
        return new String[] {
            "serviceName", service, "ip", ip, "port", "8080", "metadata", metadata
        };
    }

    private static String[] batchOf(String service, String... ips) {
        List<String> fields = new ArrayList<>(List.of("service", service));
        for (String ip : ips) {
            fields.add("instance");
            fields.add(DriverMessage.of("instance", "ip", ip, "port", "8080").text());
        }
        return fields.toArray(String[]::new);
    }

    private static SeenInstance seen(String ip, String color) {
        return new SeenInstance(ip + ":8080", true, true, true, Map.of("color", color));
    }

    /** Matches exactly these instances, in any order. */
    private static Predicate<List<SeenInstance>> shows(SeenInstance... wanted) {
        Set<SeenInstance> all = Set.of(wanted);
        return seen -> seen.size() == all.size() && all.containsAll(seen);
    }

    private static Predicate<List<SeenInstance>> hasAddresses(String... ips) {
        Set<String> all = Set.of(ips);
        return seen ->
                seen.size() == all.size()
                        && seen.stream()
                                .map(one -> one.address().replace(":8080", ""))
                                .allMatch(all::contains);
    }
}
