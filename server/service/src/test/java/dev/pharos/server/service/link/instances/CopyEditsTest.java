package dev.pharos.server.service.link.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.service.link.side.WrittenValues;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Edits of a copy on a server that stores them as overrides, as Nacos 2 does. */
final class CopyEditsTest {
    private static final ServiceName SERVICE =
            new ServiceName(Namespace.PUBLIC, "DEFAULT_GROUP", "orders");
    private static final Instance FIRST = noted(Instance.at(SERVICE, "127.0.0.1", 81), "first");

    private final ManualRuntime runtime = new ManualRuntime();
    private final Server server = new Server();
    private CopyEdits edits = new CopyEdits(runtime, SERVICE);
    private List<Instance> wanted = List.of();

    private static final class Server implements CopyEdits.Side {
        List<Instance> registered = List.of();
        Optional<Instance> override = Optional.empty();
        int writes;

        @Override
        public List<Instance> read() {
            return registered.stream()
                    .map(one -> override.map(edit -> apply(edit, one)).orElse(one))
                    .toList();
        }

        private static Instance apply(Instance edit, Instance instance) {
            Map<String, String> metadata = new TreeMap<>(instance.metadata());
            metadata.putAll(edit.metadata());
            return edit.withMetadata(metadata);
        }

        @Override
        public void edit(Instance values, Instance copy) {
            writes++;
            override = Optional.of(WrittenValues.asOverride(values, copy.metadata()));
        }

        /** The console sends all values back. */
        void editInConsole(UnaryOperator<Instance> change) {
            override = Optional.of(change.apply(read().getFirst()));
        }
    }

    private static Instance noted(Instance instance, String note) {
        Map<String, String> metadata = new TreeMap<>(instance.metadata());
        metadata.put("note", note);
        return instance.withMetadata(metadata);
    }

    private void register(Instance original) {
        wanted = List.of(WrittenValues.addTo(new CopyMark("id", "site").addTo(original)));
        server.registered = wanted;
    }

    private List<Instance> observe() {
        runtime.pass(Duration.ofSeconds(1));
        return edits.observe(wanted, server.read(), runtime.steadyMillis());
    }

    private void settle() throws IOException {
        for (int i = 0; i < 10; i++) {
            edits.repair(observe(), server);
        }
    }

    private void copy(Instance original) throws IOException {
        register(original);
        settle();
    }

    private void assertListed(String values, Kind... problems) {
        assertThat(server.read())
                .map(one -> one.weight() + " " + one.enabled() + " " + one.metadata().get("note"))
                .containsExactly(values);
        assertThat(edits.problems()).map(LinkProblem::kind).containsExactly(problems);
    }

    @Test
    void aCopyWithoutEditsNeedsNoOverrideEvenIfTheListLags() throws IOException {
        copy(FIRST);
        List<Instance> lagging = server.read();
        register(noted(FIRST, "second").withWeight(2).withEnabled(false));
        edits.repair(edits.observe(wanted, lagging, runtime.steadyMillis()), server);
        assertThat(edits.problems()).isEmpty();
        settle();

        assertListed("2.0 false second");
        assertThat(server.writes).isZero();
    }

    @Test
    void keepsTheEditedValueAndFollowsTheOriginalInTheOtherValues() throws IOException {
        copy(FIRST);
        server.editInConsole(one -> one.withWeight(3));
        copy(noted(FIRST, "second").withWeight(2).withEnabled(false));
        assertListed("3.0 false second", Kind.EDIT_REFUSED);
        assertThat(server.writes).isOne();
    }

    @Test
    void keepsEditedMetadata() throws IOException {
        copy(FIRST);
        server.editInConsole(one -> noted(one, "edited"));
        copy(noted(FIRST, "second").withWeight(2));
        assertListed("2.0 true edited", Kind.EDIT_REFUSED);
    }

    @Test
    void aNewRunOfTheLinkKeepsAnEditThatNoRunHasSeen() throws IOException {
        copy(FIRST);
        server.editInConsole(one -> one.withEnabled(false));
        edits = new CopyEdits(runtime, SERVICE);
        copy(FIRST.withWeight(2));
        assertListed("2.0 false first", Kind.EDIT_REFUSED);
    }

    @Test
    void keepsAnEditThatArrivesAfterTheLinkHasPlannedAWrite() throws IOException {
        copy(FIRST);
        server.editInConsole(one -> one);
        register(FIRST.withWeight(2));
        observe();
        observe();
        List<Instance> planned = observe();
        assertThat(planned).isNotEmpty();

        server.editInConsole(one -> one.withEnabled(false));
        edits.repair(planned, server);
        settle();
        assertListed("2.0 false first", Kind.EDIT_REFUSED);
    }

    @Test
    void theCopyFollowsAgainAfterTheSameEditOfTheOriginal() throws IOException {
        copy(FIRST);
        server.editInConsole(one -> one.withEnabled(false));
        copy(FIRST.withEnabled(false));
        assertListed("1.0 false first");
        copy(FIRST);
        assertListed("1.0 true first");
    }

    @Test
    void anApprovalDiscardsOnlyTheEditThatTheStatusHasNamed() throws IOException {
        copy(FIRST);
        server.editInConsole(one -> one.withWeight(3));
        settle();
        assertThat(edits.approve(List.of("public/DEFAULT_GROUP/app.yaml"))).isEmpty();
        assertThat(edits.approve(List.of())).hasSize(1);
        server.editInConsole(one -> one.withWeight(4));
        settle();
        assertListed("4.0 true first", Kind.EDIT_REFUSED);

        edits.approve(List.of(LinkProblem.nameOf(SERVICE, FIRST.address())));
        settle();
        assertListed("1.0 true first", Kind.EDIT_UNDONE);
    }

    /** A rollout script disables an instance, and the application then starts on this side. */
    @Test
    void aCopyDoesNotInheritTheEditOfAnEarlierInstanceButKeepsALaterEdit() throws IOException {
        server.registered = List.of(FIRST);
        server.editInConsole(one -> one.withEnabled(false));
        settle();
        server.registered = List.of();
        settle();
        copy(noted(FIRST, "moved"));
        assertListed("1.0 true moved", Kind.EDIT_UNDONE);

        server.editInConsole(one -> one.withEnabled(false));
        settle();
        assertListed("1.0 false moved", Kind.EDIT_UNDONE, Kind.EDIT_REFUSED);
    }

    @Test
    void reportsThatAPersistentCopyWasDeleted() throws IOException {
        copy(FIRST.withEphemeral(false));
        server.registered = List.of();
        settle();
        copy(FIRST.withEphemeral(false));
        assertListed("1.0 true first", Kind.EDIT_UNDONE);
    }
}
