package dev.pharos.server.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.PushChannel.Subscription;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PushDispatcherTest {
    private static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "g", "orders");
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "app.yaml");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final Probe probe = new Probe();

    /** Number of the change that led to a view. */
    private final IdentityHashMap<EncodedValue<ServiceView>, Long> numbers =
            new IdentityHashMap<>();

    /** Client that records its notifications. */
    private final class Probe implements PushChannel {
        private final List<ChangeEvent> received = new ArrayList<>();
        private boolean isGone;

        @Override
        public boolean offer(ChangeEvent event) {
            received.add(event);
            return !isGone;
        }

        @Override
        public Subscriber subscriber() {
            return new Subscriber("probe", "127.0.0.1", 1, "test", "");
        }

        long newest() {
            return received.getLast() instanceof ChangeEvent.ServiceChanged changed
                    ? numbers.get(changed.view())
                    : -1;
        }
    }

    @Test
    void pushesASingleChangeAfterTheShortestWindow() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        change(1);
        assertThat(probe.received).isEmpty();
        runtime.pass(PushSettings.STANDARD.windowMin());
        assertThat(probe.received).hasSize(1);
    }

    @Test
    void pushesChangesOnceAfterPushesWereOff() {
        dispatcher.setPushing(false);
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        change(1);
        runtime.pass(Duration.ofSeconds(10));
        change(2);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).isEmpty();
        dispatcher.setPushing(true);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).hasSize(1);
        assertThat(probe.newest()).isEqualTo(2);
    }

    @Test
    void repeatsLostPushesAfterPushesWereOff() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        change(1);
        runtime.pass(PushSettings.STANDARD.windowMin());
        dispatcher.setPushing(false);
        probe.received.getFirst().acknowledgement().missing();
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).hasSize(1);
        dispatcher.setPushing(true);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received).hasSize(2);
    }

    @Test
    void pushesTheCurrentStateToANewSubscriberOnce() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received).hasSize(1);
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).hasSize(1);
    }

    @Test
    void pushesAChangeOnceAtTheTimeOfTheFirstPush() {
        PushSettings settings = PushSettings.STANDARD;
        AtomicReference<EncodedValue<ServiceView>> current = new AtomicReference<>(nothing());
        dispatcher.subscribe(ORDERS, "", probe, current::get);
        runtime.pass(settings.cheapWindowMax().minus(settings.windowMin().dividedBy(2)));
        current.set(described(1));
        dispatcher.changed(ORDERS, current.get());
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).hasSize(1);
        assertThat(probe.newest()).isEqualTo(1);
    }

    @Test
    void pushesAChangeOnceThatArrivesAfterTheFirstPush() {
        AtomicReference<EncodedValue<ServiceView>> current = new AtomicReference<>(nothing());
        dispatcher.subscribe(ORDERS, "", probe, current::get);
        current.set(described(1));
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received).isEmpty();
        dispatcher.changed(ORDERS, current.get());
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).hasSize(1);
        assertThat(probe.newest()).isEqualTo(1);
    }

    @Test
    void pushesTheNewestStateOncePerWindow() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        change(1);
        change(2);
        change(3);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received).hasSize(1);
        assertThat(probe.newest()).isEqualTo(3);
    }

    @Test
    void widensTheWindowWhileChangesContinue() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        storm(Duration.ofSeconds(10));
        int inStorm = probe.received.size();
        assertThat(inStorm).isBetween(15, 35);
        assertThat(probe.newest()).isGreaterThan(9_400);
        runtime.pass(Duration.ofSeconds(3));
        probe.received.clear();
        change(20_000);
        runtime.pass(PushSettings.STANDARD.windowMin());
        assertThat(probe.received).hasSize(1);
    }

    @Test
    void pushesASingleChangeQuicklySoonAfterAStorm() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        storm(Duration.ofSeconds(10));
        runtime.pass(Duration.ofMillis(510));
        probe.received.clear();
        change(20_000);
        runtime.pass(PushSettings.STANDARD.windowMin().plusMillis(1));
        assertThat(probe.newest()).isEqualTo(20_000);
    }

    @Test
    void narrowsTheWindowStepByStep() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        storm(Duration.ofSeconds(10));
        runtime.pass(Duration.ofMillis(500));
        probe.received.clear();
        change(20_000);
        runtime.pass(Duration.ofMillis(130));
        assertThat(probe.newest()).isEqualTo(20_000);
    }

    /** Subscribers get at most 67 notifications a second, for any interval between changes. */
    @Test
    void limitsThePushRateForAnyPatternOfChanges() {
        for (int gap = 1; gap <= 40; gap++) {
            Probe channel = new Probe();
            dispatcher.subscribe(ORDERS, "", channel, PushDispatcherTest::nothing);
            for (int passed = 0; passed < 3000; passed += gap) {
                change(gap * 100_000L + passed);
                runtime.pass(Duration.ofMillis(gap));
            }
            assertThat(channel.received.size())
                    .as("gap of %d ms", gap)
                    .isLessThanOrEqualTo(3 * 67 + 2);
            dispatcher.removeChannel(channel);
            runtime.pass(Duration.ofSeconds(2));
        }
    }

    @Test
    void pausesLongerAfterACostlyPushButNotBeforeIt() {
        List<Instance> instances =
                IntStream.range(0, 1_000).mapToObj(n -> Instance.at(ORDERS, "h" + n, 80)).toList();
        ServiceView wide = new ServiceView(ORDERS, Optional.empty(), instances);
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        dispatcher.changed(ORDERS, numbered(1, wide));
        runtime.pass(PushSettings.STANDARD.windowMin());
        assertThat(probe.newest()).isEqualTo(1);

        runtime.pass(Duration.ofMillis(100));
        dispatcher.changed(ORDERS, numbered(2, wide));
        runtime.pass(Duration.ofMillis(390));
        assertThat(probe.newest()).isEqualTo(1);
        runtime.pass(Duration.ofMillis(20));
        assertThat(probe.newest()).isEqualTo(2);

        runtime.pass(PushSettings.STANDARD.windowMax());
        dispatcher.changed(ORDERS, numbered(3, wide));
        runtime.pass(PushSettings.STANDARD.windowMin());
        assertThat(probe.newest()).isEqualTo(3);
    }

    @Test
    void reportsASubscriberWhileItsAcknowledgementIsMissing() {
        FindingRegistry findings = new FindingRegistry();
        SlowSubscribers check = new SlowSubscribers(dispatcher, findings);
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        change(1);
        runtime.pass(Duration.ofMillis(10));
        check.check();
        assertThat(findings.now()).isEmpty();

        probe.received.getLast().acknowledgement().missing();
        runtime.pass(Duration.ofSeconds(1));
        check.check();
        assertThat(findings.now()).singleElement().asString().contains("127.0.0.1");

        probe.received.getLast().acknowledgement().arrived();
        runtime.pass(Duration.ofMillis(10));
        check.check();
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void pushesTheLastChangeOfAStorm() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        storm(Duration.ofSeconds(1));
        change(99_999);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.newest()).isEqualTo(99_999);
    }

    @Test
    void pushesOncePerSpellingOfClusters() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        dispatcher.subscribe(ORDERS, "a,b", probe, PushDispatcherTest::nothing);
        change(1);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received)
                .extracting(event -> ((ChangeEvent.ServiceChanged) event).clusters())
                .containsExactly("", "a,b");
    }

    @Test
    void keepsOtherSpellingsAfterOneUnsubscribes() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        dispatcher.subscribe(ORDERS, "a,b", probe, PushDispatcherTest::nothing);
        dispatcher.unsubscribe(ORDERS, "", probe);
        change(1);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received)
                .extracting(event -> ((ChangeEvent.ServiceChanged) event).clusters())
                .containsExactly("a,b");
    }

    @Test
    void repeatsUnacknowledgedPushesWithTheNewestState() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        change(1);
        runtime.pass(Duration.ofMillis(10));
        probe.received.getLast().acknowledgement().missing();
        runtime.pass(Duration.ofMillis(990));
        assertThat(probe.received).hasSize(1);
        runtime.pass(Duration.ofMillis(10));
        assertThat(probe.received).hasSize(2);
        probe.received.getLast().acknowledgement().missing();
        runtime.pass(Duration.ofMillis(1_990));
        assertThat(probe.received).hasSize(2);
        runtime.pass(Duration.ofMillis(10));
        assertThat(probe.received).hasSize(3);
    }

    @Test
    void repeatsSeveralMissedPushesOnce() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        for (int i = 1; i <= 3; i++) {
            change(i);
            runtime.pass(Duration.ofSeconds(1));
        }
        List.copyOf(probe.received).forEach(event -> event.acknowledgement().missing());
        runtime.pass(Duration.ofSeconds(10));
        assertThat(probe.received).hasSize(4);
        assertThat(probe.newest()).isEqualTo(3);
    }

    @Test
    void repeatsNothingForClosedClients() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        probe.isGone = true;
        change(1);
        runtime.pass(Duration.ofSeconds(1));
        change(2);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received).hasSize(1);
    }

    @Test
    void pushesNothingAfterUnsubscribing() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        dispatcher.watch(KEY, probe);
        dispatcher.unsubscribe(ORDERS, "", probe);
        change(1);
        dispatcher.removeChannel(probe);
        dispatcher.changed(KEY);
        runtime.pass(Duration.ofSeconds(1));
        assertThat(probe.received).isEmpty();
    }

    @Test
    void limitsTheMemoryOfSubscriptions() {
        PushSettings standard = PushSettings.STANDARD;
        PushSettings little =
                new PushSettings(
                        standard.windowMin(),
                        standard.windowMax(),
                        standard.retryMin(),
                        standard.retryMax(),
                        standard.queueCapacity(),
                        new PushSettings.Memory("the.key", 3_000));
        PushDispatcher small = new PushDispatcher(runtime, little, PushMeter.fresh());
        Probe other = new Probe();
        for (int i = 0; i < 20; i++) {
            small.watch(KEY, other); // repeated, so it needs no more memory
        }
        small.subscribe(ORDERS, "", other, PushDispatcherTest::nothing);
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < 20; i++) {
                                small.subscribe(
                                        ORDERS, "c" + i, probe, PushDispatcherTest::nothing);
                            }
                        })
                .hasMessageContaining("the.key");
        small.unsubscribe(ORDERS, "c0", probe);
        small.watch(KEY, probe);
        assertThatThrownBy(() -> small.watch(KEY, new Probe())).isInstanceOf(FaultException.class);
        small.watch(KEY, other); // it already listens

        small.removeChannel(probe);
        small.removeChannel(other);

        for (int i = 0; i < 3; i++) {
            small.subscribe(ORDERS, "c" + i, probe, PushDispatcherTest::nothing);
        }
    }

    @Test
    void refusesRequestsWhenTheQueueIsFull() throws Exception {
        CountDownLatch hubIsAtWork = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        PushSettings one =
                new PushSettings(
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        1,
                        PushSettings.STANDARD.memory());
        try (SystemRuntime threads = new SystemRuntime((_, _) -> {})) {
            PushDispatcher small = new PushDispatcher(threads, one, PushMeter.fresh());
            PushChannel busy =
                    new PushChannel() {
                        @Override
                        public boolean offer(ChangeEvent event) {
                            hubIsAtWork.countDown();
                            joined(goOn);
                            return true;
                        }

                        @Override
                        public Subscriber subscriber() {
                            return probe.subscriber();
                        }
                    };
            small.watch(KEY, busy);
            small.changed(KEY);
            hubIsAtWork.await();
            small.watch(KEY, probe);
            assertThatThrownBy(() -> small.watch(KEY, probe))
                    .isInstanceOf(FaultException.class)
                    .hasMessageContaining("the push queue is full (1 waiting)");
            small.removeChannel(probe);
            goOn.countDown();
            await().ignoreExceptionsInstanceOf(FaultException.class)
                    .untilAsserted(
                            () ->
                                    assertThat(small.watchers(KEY).toCompletableFuture().join())
                                            .containsExactly(busy));
        }
    }

    private static void joined(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void pushesAChangedConfigurationAtOnce() {
        dispatcher.watch(KEY, probe);
        dispatcher.changed(KEY);
        assertThat(probe.received).hasSize(1).first().isInstanceOf(ChangeEvent.ConfigChanged.class);
    }

    @Test
    void pushesAConfigurationWhoseListenerStillWaitsForTheLoop() {
        runtime.whileLoopsAreBusy(
                () -> {
                    dispatcher.watch(KEY, probe);
                    dispatcher.changed(KEY);
                });

        assertThat(probe.received).hasSize(1);
    }

    @Test
    void acceptsMoreRepeatedListenersThanTheQueueCanHold() {
        int capacity = PushSettings.STANDARD.queueCapacity();
        dispatcher.watch(KEY, probe);

        runtime.whileLoopsAreBusy(
                () -> {
                    for (int i = 0; i <= capacity; i++) {
                        dispatcher.watch(KEY, probe);
                    }
                    dispatcher.changed(KEY);
                });

        assertThat(probe.received).hasSize(1);
    }

    @Test
    void keepsAListenerThatIsRenewedWhileItsRemovalWaitsForTheLoop() {
        List<Runnable> removals =
                List.of(
                        () -> dispatcher.unwatch(KEY, probe),
                        () -> dispatcher.removeChannel(probe));
        dispatcher.watch(KEY, probe);
        for (Runnable removal : removals) {
            runtime.whileLoopsAreBusy(
                    () -> {
                        removal.run();
                        dispatcher.watch(KEY, probe);
                    });

            assertThat(dispatcher.watchers(KEY).toCompletableFuture().join())
                    .containsExactly(probe);
        }
    }

    @Test
    void listsSubscribers() {
        dispatcher.subscribe(ORDERS, "", probe, PushDispatcherTest::nothing);
        assertThat(dispatcher.subscriptions(ORDERS).toCompletableFuture().join())
                .containsExactly(new Subscription(probe, ""));
    }

    private static EncodedValue<ServiceView> nothing() {
        return new EncodedValue<>(ServiceView.empty(ORDERS));
    }

    private EncodedValue<ServiceView> described(long number) {
        Optional<ServiceDefinition> plain = Optional.of(ServiceDefinition.DEFAULT);
        return numbered(number, new ServiceView(ORDERS, plain, List.of()));
    }

    private EncodedValue<ServiceView> numbered(long number, ServiceView view) {
        EncodedValue<ServiceView> encodedValue = new EncodedValue<>(view);
        numbers.put(encodedValue, number);
        return encodedValue;
    }

    private void storm(Duration length) {
        for (long millis = 0; millis < length.toMillis(); millis++) {
            change(millis);
            runtime.pass(Duration.ofMillis(1));
        }
    }

    private void change(long number) {
        dispatcher.changed(ORDERS, numbered(number, ServiceView.empty(ORDERS)));
    }
}
