package dev.pharos.server.service.link.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks how long copies stay after the lists of the other side have become empty. */
final class EmptyListsTest {
    private static final long GRACE_MILLIS = 180_000;

    private static ServiceName service(int number) {
        return new ServiceName(Namespace.PUBLIC, "G", "s" + number);
    }

    @Test
    void removesTheLastCopyOnlyAfterOtherListsHadTimeToArrive() {
        RemoteList list = new RemoteList(List.of(), 0);
        list.set(List.of(Instance.at(service(0), "127.0.0.1", 80)), 0);
        list.set(List.of(), 1_000);

        assertThat(list.source(1_099, GRACE_MILLIS).originals()).hasSize(1);
        assertThat(list.source(1_100, GRACE_MILLIS).originals()).isEmpty();
    }

    @Test
    void anEmptyListIsNormalUntilItIsHeld() {
        RemoteList list = new RemoteList(List.of(), 0);
        list.set(List.of(Instance.at(service(0), "127.0.0.1", 80)), 0);
        assertThat(list.hasStoppedNormally()).isFalse();

        list.set(List.of(), 1_000);
        assertThat(list.hasStoppedNormally()).isTrue();

        list.hold(2_000);
        assertThat(list.hasStoppedNormally()).isFalse();
    }

    @Test
    void theThirdEmptyListAlsoHoldsEarlierCopiesThatStillExist() {
        MassLossDetector losses = new MassLossDetector();
        IntStream.range(0, 10).forEach(number -> losses.observe(service(number), true, 0));

        assertThat(losses.observe(service(0), false, 500)).isEmpty();
        assertThat(losses.observe(service(1), false, 1_000)).isEmpty();
        assertThat(losses.observe(service(2), false, 1_050))
                .containsOnlyKeys(service(1), service(2));
    }
}
