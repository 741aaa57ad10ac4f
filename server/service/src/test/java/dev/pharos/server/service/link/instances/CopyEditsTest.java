package dev.pharos.server.service.link.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.service.link.side.WrittenValues;
import dev.pharos.server.spi.link.LinkProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Orders of reads, writes and edits that real servers produce only by chance. */
final class CopyEditsTest {
    private static final ServiceName SERVICE =
            new ServiceName(Namespace.PUBLIC, "DEFAULT_GROUP", "orders");
    private static final Instance FIRST = Instance.at(SERVICE, "127.0.0.1", 81);

    private final ManualRuntime runtime = new ManualRuntime();
    private boolean isResuming;
    private final CopyEdits edits = CopyEdits.there(runtime, SERVICE, () -> isResuming);
    private final List<InstanceOverride> forwarded = new ArrayList<>();
    private final List<Instance> restored = new ArrayList<>();
    private long readMillis;

    /** Reads the list twice, one second apart, which confirms an edit. */
    private void read(Instance wanted, Instance listed) {
        for (int i = 0; i < 2; i++) {
            runtime.pass(Duration.ofSeconds(1));
            readMillis = runtime.steadyMillis();
            edits.observe(List.of(wanted), List.of(listed), readMillis);
        }
    }

    private void act() {
        edits.forward((_, edit) -> forwarded.add(edit));
        edits.restore(restored::add);
    }

    /** Edits the weight of the copy, after which the link has its own override there. */
    private Instance leaveOverride() {
        Instance edited = FIRST.withWeight(4);
        read(FIRST, FIRST);
        read(FIRST, edited);
        act();
        read(edited, edited);
        act();
        assertThat(restored).containsExactly(edited);
        restored.clear();
        return edited;
    }

    @Test
    void newMetadataOfTheOriginalDoesNotOverwriteAnUnseenEdit() {
        Instance first = leaveOverride();
        Instance second = first.withMetadata(Map.of("note", "second"));

        edits.observe(List.of(second), List.of(first), readMillis);
        act();
        assertThat(restored).as("writes before the link has read the list again").isEmpty();

        read(second, second.withMetadata(Map.of("note", "edited")));
        act();
        assertThat(restored).containsExactly(second);
        assertThat(edits.problems())
                .map(LinkProblem::kind)
                .containsExactly(LinkProblem.Kind.EDIT_UNDONE);
    }

    @Test
    void anEditBeforeTheFirstReadOfACopyIsUndoneAndReported() {
        Instance offline = FIRST.withEnabled(false);
        edits.observe(List.of(offline), List.of(), readMillis);

        read(offline, offline.withWeight(5));
        act();

        assertThat(forwarded).isEmpty();
        assertThat(restored).containsExactly(offline);
        assertThat(edits.problems())
                .map(LinkProblem::kind)
                .containsExactly(LinkProblem.Kind.EDIT_UNDONE);
    }

    @Test
    void aNewWeightOfTheOriginalReplacesTheOverrideAtOnce() {
        Instance first = leaveOverride();

        edits.observe(List.of(first.withWeight(0)), List.of(first), readMillis);
        act();

        assertThat(restored).containsExactly(first.withWeight(0));
    }

    @Test
    void newMetadataDoesNotPostponeAWriteThatHasFailed() {
        Instance first = leaveOverride();
        Instance offline = first.withEnabled(false);
        edits.observe(List.of(offline), List.of(first), readMillis);
        edits.restore(
                _ -> {
                    throw new IOException("no answer");
                });

        Instance next = offline.withMetadata(Map.of("note", "next"));
        edits.observe(List.of(next), List.of(first), readMillis);
        act();

        assertThat(restored).containsExactly(next);
    }

    @Test
    void aWaitingEditEndsWithItsOriginalEvenIfTheCopyIsStillListed() {
        read(FIRST, FIRST);
        read(FIRST, FIRST.withWeight(0));

        edits.keepCopiesOf(List.of());
        act();
        read(FIRST, FIRST.withWeight(0));
        read(FIRST, FIRST.withWeight(0));
        act();

        assertThat(forwarded).isEmpty();
        assertThat(restored).containsExactly(FIRST);
    }

    @Test
    void theOutdatedCopiesOfACutOffNodeNeverReachTheOriginal() {
        Instance current = WrittenValues.addTo(FIRST.withWeight(4).withEnabled(false));
        edits.setRival(CopyEdits.Rival.POSSIBLE);
        // A node of release 0.5.0 has written the last copy.
        for (Instance outdated :
                List.of(WrittenValues.addTo(FIRST), WrittenValues.addTo(FIRST), FIRST)) {
            read(current, current);
            read(current, outdated);
            act();
        }
        assertThat(forwarded).isEmpty();
        assertThat(restored).containsExactly(current, current, current);
    }

    @Test
    void anEditOfAnOutdatedCopyForwardsOnlyTheEditedValue() {
        Instance current = WrittenValues.addTo(FIRST.withWeight(4));
        edits.setRival(CopyEdits.Rival.POSSIBLE);
        read(current, current);
        read(current, WrittenValues.addTo(FIRST).withEnabled(false));
        act();
        assertThat(forwarded)
                .map(edit -> edit.applyTo(current))
                .containsExactly(current.withEnabled(false));
    }

    @Test
    void aConsoleCanTakeAnEditBackWithTheMetadataThatItHasReadBefore() {
        Instance edited = leaveOverride();
        edits.setRival(CopyEdits.Rival.HIDDEN_BY_OVERRIDES);
        read(edited, WrittenValues.addTo(FIRST));
        act();
        assertThat(forwarded.getLast().weight()).contains(FIRST.weight());
    }

    @Test
    void aStartingLinkReplacesItsOwnOverride() {
        Instance current = WrittenValues.addTo(FIRST);
        edits.inherit(Set.of(FIRST.address()));
        read(current, WrittenValues.addTo(FIRST.withEnabled(false)));
        read(current, WrittenValues.addTo(FIRST.withEnabled(false)));
        act();
        assertThat(restored).containsExactly(current);
    }

    /** Starts against a server that has an override with the weight 5 and the given metadata. */
    private void resume(Instance original, Map<String, String> metadata) {
        isResuming = true;
        edits.setNeedsProbes(true);
        var override =
                new InstanceOverride(Optional.empty(), Optional.of(5.0), new TreeMap<>(metadata));
        Instance wanted = WrittenValues.addTo(new CopyMark("id", "site").addTo(original));
        for (int i = 0; i < 2; i++) {
            read(wanted, override.applyTo(edits.withProbes(List.of(wanted)).getFirst()));
            act();
        }
        assertThat(edits.withProbes(List.of(wanted))).containsExactly(wanted);
    }

    @Test
    void aStartingLinkForwardsAnEarlierEditOnlyToTheFirstInstanceAtItsAddress() {
        resume(FIRST, Map.of(CopyMark.VALUES_KEY, "1.0/on"));
        assertThat(restored).isEmpty();

        edits.keepCopiesOf(List.of());
        resume(FIRST, Map.of(CopyMark.VALUES_KEY, "1.0/on"));
        assertThat(forwarded).map(edit -> edit.applyTo(FIRST)).containsExactly(FIRST.withWeight(5));
    }

    @Test
    void anEarlierEditDoesNotReplaceAChangeOfTheOriginal() {
        resume(FIRST.withWeight(2), Map.of(CopyMark.VALUES_KEY, "1.0/on"));
        assertThat(forwarded).isEmpty();
    }

    @Test
    void anOverrideThatMayBelongToAnEarlierInstanceIsNotForwarded() {
        edits.inherit(Set.of(FIRST.address()));
        resume(FIRST, Map.of());
        assertThat(forwarded).isEmpty();
        assertThat(restored).isEmpty();
    }
}
