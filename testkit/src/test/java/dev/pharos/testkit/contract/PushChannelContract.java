package dev.pharos.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.PushChannel}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(PushChannelContract.Kind.class)
final class PushChannelContract {
    private static final ChangeEvent.Acknowledgement IGNORED =
            new ChangeEvent.Acknowledgement() {
                @Override
                public void arrived() {}

                @Override
                public void missing() {}
            };

    private static final int MANY = 2000;
    private static final Duration LONG = PushChannelFixture.ACK.multipliedBy(5);

    enum Kind {
        GRPC,
        LONG_POLL,
        UDP,
        PROBE;

        TestSubscriber open(PushChannelFixture fixture) throws IOException {
            return switch (this) {
                case GRPC -> TestSubscribers.grpc(fixture);
                case LONG_POLL -> TestSubscribers.longPoll(fixture);
                case UDP -> TestSubscribers.udp(fixture);
                case PROBE -> TestSubscribers.recording(fixture);
            };
        }
    }

    private final PushChannelFixture fixture = new PushChannelFixture();
    private final Kind kind;
    private final TestSubscriber client;
    private final PushChannel channel;

    PushChannelContract(Kind kind) throws IOException {
        this.kind = kind;
        this.client = kind.open(fixture);
        this.channel = client.delivery();
    }

    @AfterEach
    void close() throws IOException {
        client.leave();
        fixture.close();
    }

    @Test
    void deliversAcceptedChanges() {
        assertThat(channel.offer(client.notice(1, IGNORED))).isTrue();
        await().untilAsserted(() -> assertThat(client.received()).containsOnly(1));
        assertThat(channel.offer(client.notice(2, IGNORED)))
                .as("it stays subscribed")
                .isEqualTo(client.staysSubscribed());
    }

    @Test
    void deliversTheLatestStateLast() {
        assumeStaysSubscribed();
        fixture.hold();
        for (int state = 1; state <= 50; state++) {
            assertThat(channel.offer(client.notice(state, IGNORED))).isTrue();
        }
        fixture.release();
        await().untilAsserted(() -> assertThat(client.received()).isNotEmpty().endsWith(50));
        assertThat(client.received()).isSorted();
        if (kind != Kind.PROBE) { // which has no event loop that could be suspended
            assertThat(client.received()).as("the latest wins").hasSizeLessThan(5);
        }
    }

    @Test
    void doesNotRepeatAStateAfterANewerOne() {
        assumeStaysSubscribed();
        client.acknowledges(false);
        assertThat(channel.offer(client.notice(1, IGNORED))).isTrue();
        await().untilAsserted(() -> assertThat(client.received()).contains(1));
        client.acknowledges(true);
        assertThat(channel.offer(client.notice(2, IGNORED))).isTrue();
        await().untilAsserted(() -> assertThat(client.received()).contains(2));
        await().during(LONG).untilAsserted(() -> assertThat(client.received()).isSorted());
    }

    @Test
    void doesNotBlockOnASlowClient() throws Exception {
        ChangeEvent event = client.notice(1, IGNORED);
        fixture.hold();
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int caller = 0; caller < 4; caller++) {
            callers.add(
                    CompletableFuture.runAsync(() -> offerMany(event), fixture.runtime().tasks()));
        }
        for (CompletableFuture<Void> each : callers) {
            StageAwait.answer(each);
        }
        fixture.release();
        await().untilAsserted(() -> assertThat(client.received()).contains(1));
    }

    @Test
    void returnsFalseForeverAfterTheClientHasGone() throws IOException {
        client.leave();
        ChangeEvent event = client.notice(1, IGNORED);
        await().until(() -> !channel.offer(event));
        for (int i = 0; i < 100; i++) {
            assertThat(channel.offer(event)).isFalse();
            assertThat(channel.offer(aboutAnotherConfiguration())).isFalse();
            assertThat(channel.offer(aboutAnotherService())).isFalse();
        }
        int received = client.received().size();
        await().during(PushChannelFixture.ACK)
                .untilAsserted(() -> assertThat(client.received()).hasSize(received));
    }

    @Test
    void ignoresChangesOfOtherSubjects() {
        assertThat(channel.offer(aboutAnotherConfiguration())).isTrue();
        assertThat(channel.offer(client.notice(1, IGNORED))).isTrue();
        await().untilAsserted(() -> assertThat(client.received()).contains(1));
    }

    @Test
    void reportsEachAcknowledgementAtMostOnce() {
        AtomicInteger first = new AtomicInteger();
        AtomicInteger second = new AtomicInteger();
        assertThat(channel.offer(client.notice(1, counting(first)))).isTrue();
        await().untilAsserted(() -> assertThat(client.received()).contains(1));
        if (client.staysSubscribed()) {
            await().until(() -> first.get(), seen -> seen == 1);
            client.acknowledges(false);
            assertThat(channel.offer(client.notice(2, counting(second)))).isTrue();
            await().untilAsserted(() -> assertThat(client.received()).contains(2));
        }
        await().during(LONG)
                .untilAsserted(
                        () -> {
                            assertThat(first.get()).isLessThanOrEqualTo(1);
                            assertThat(second.get()).isLessThanOrEqualTo(1);
                        });
    }

    @Test
    void acceptsOffersAfterItsEngineHasClosed() {
        ChangeEvent event = client.notice(1, IGNORED);
        fixture.end();
        for (int i = 0; i < 10; i++) {
            var _ = channel.offer(event); // may return true or false, but not throw
        }
    }

    @Test
    void identifiesItsSubscriber() throws IOException {
        var subscriber = channel.subscriber();
        assertThat(subscriber.id()).isNotEmpty();
        assertThat(subscriber.ip()).isNotEmpty();
        client.leave();
        assertThat(channel.subscriber()).isEqualTo(subscriber);
    }

    private void offerMany(ChangeEvent event) {
        for (int i = 0; i < MANY; i++) {
            var _ = channel.offer(event);
        }
    }

    private static ChangeEvent aboutAnotherConfiguration() {
        ConfigKey other = new ConfigKey(Namespace.PUBLIC, "g", "other");
        return new ChangeEvent.ConfigChanged(other, IGNORED);
    }

    private static ChangeEvent aboutAnotherService() {
        ServiceName other = new ServiceName(Namespace.PUBLIC, "g", "other");
        return new ChangeEvent.ServiceChanged(
                new EncodedValue<>(ServiceView.empty(other)), "", IGNORED);
    }

    private static ChangeEvent.Acknowledgement counting(AtomicInteger calls) {
        return new ChangeEvent.Acknowledgement() {
            @Override
            public void arrived() {
                calls.incrementAndGet();
            }

            @Override
            public void missing() {
                calls.incrementAndGet();
            }
        };
    }

    private void assumeStaysSubscribed() {
        assumeTrue(client.staysSubscribed(), "a long poll ends with its first change");
    }
}
