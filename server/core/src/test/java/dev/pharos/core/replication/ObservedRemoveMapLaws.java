package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Properties of the observed-remove map; {@code -Dseed=} repeats a failure. */
final class ObservedRemoveMapLaws {
    private static final ServiceName SERVICE = new ServiceName(Namespace.PUBLIC, "g", "s");
    private static final int NODES = 3;
    private static final int KEYS = 4;

    /** Several nodes, with all writes that each has made. */
    private static final class Group {
        private final Random random;
        private final List<ObservedRemoveMap> nodes = new ArrayList<>();
        private final List<List<Delta>> written = new ArrayList<>();

        Group(Random random) {
            this.random = random;
            for (int i = 0; i < NODES; i++) {
                ObservedRemoveMap map = new ObservedRemoveMap();
                map.startWriting(new NodeIncarnation(new NodeId("n" + i), 1), 0);
                nodes.add(map);
                written.add(new ArrayList<>());
            }
        }

        ObservedRemoveMap any() {
            return nodes.get(random.nextInt(NODES));
        }

        /**
         * Makes random writes, and applies random writes of other nodes, repeatedly and in any
         * order.
         */
        void writeRandomly(int steps) {
            for (int i = 0; i < steps; i++) {
                int node = random.nextInt(NODES);
                ObservedRemoveMap map = nodes.get(node);
                RegistrationKey key = key(random.nextInt(KEYS));
                switch (random.nextInt(6)) {
                    case 0, 1 -> map.put(key, value(map.count() + 1));
                    case 2 -> map.remove(key);
                    case 3 -> map.find(key).ifPresent(before -> map.update(key, before.value()));
                    default -> {
                        List<Delta> others = written.get(random.nextInt(NODES));
                        if (!others.isEmpty()) {
                            map.receive(others.get(random.nextInt(others.size())));
                        }
                    }
                }
                written.get(node).addAll(map.drain());
            }
        }

        void merge(ObservedRemoveMap one, ObservedRemoveMap other) {
            merged(one, other.stateFor(one.versions()));
        }

        void mergeAll() {
            for (int round = 0; round < NODES; round++) {
                for (ObservedRemoveMap one : nodes) {
                    nodes.stream().filter(other -> other != one).forEach(o -> merge(one, o));
                }
            }
        }
    }

    @Test
    void mergeIsCommutative() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    group.writeRandomly(random.nextInt(40));
                    ObservedRemoveMap one = copy(group.nodes.get(0));
                    ObservedRemoveMap other = copy(group.nodes.get(1));
                    merged(one, group.nodes.get(1).stateFor(new VersionVector()));
                    merged(other, group.nodes.get(0).stateFor(new VersionVector()));
                    assertThat(contentOf(one)).isEqualTo(contentOf(other));
                    assertThat(one.digest()).isEqualTo(other.digest());
                });
    }

    @Test
    void mergeIsIdempotent() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    group.writeRandomly(random.nextInt(40));
                    ReplicaState state = group.nodes.get(1).stateFor(new VersionVector());
                    ObservedRemoveMap one = group.nodes.get(0);
                    merged(one, state);
                    Digest once = one.digest();
                    assertThat(merged(one, state)).isEmpty();
                    assertThat(merged(one, one.stateFor(new VersionVector()))).isEmpty();
                    assertThat(one.digest()).isEqualTo(once);
                });
    }

    /**
     * Each node writes its own keys, because a merge carries on only one of two concurrent values
     * of a key.
     */
    @Test
    void mergeIsAssociative() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    for (int i = random.nextInt(40); i > 0; i--) {
                        int node = random.nextInt(NODES);
                        ObservedRemoveMap map = group.nodes.get(node);
                        RegistrationKey key = key(NODES * random.nextInt(KEYS) + node);
                        switch (random.nextInt(5)) {
                            case 0 -> map.remove(key);
                            case 2 -> map.find(key).ifPresent(e -> map.update(key, e.value()));
                            case 1 -> group.merge(map, group.any());
                            default -> map.put(key, value(i));
                        }
                    }
                    ReplicaState b = group.nodes.get(1).stateFor(new VersionVector());
                    ReplicaState c = group.nodes.get(2).stateFor(new VersionVector());
                    ObservedRemoveMap stepwise = copy(group.nodes.get(0));
                    merged(stepwise, b);
                    merged(stepwise, c);
                    ObservedRemoveMap others = copy(group.nodes.get(1));
                    merged(others, c);
                    ObservedRemoveMap together = copy(group.nodes.get(0));
                    merged(together, others.stateFor(new VersionVector()));
                    assertThat(together.digest()).isEqualTo(stepwise.digest());
                });
    }

    @Test
    void convergesWhenAllNodesHaveMerged() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    for (int i = random.nextInt(4); i > 0; i--) {
                        group.writeRandomly(20);
                        group.merge(group.any(), group.any());
                    }
                    group.mergeAll();
                    Digest first = group.nodes.getFirst().digest();
                    assertThat(group.nodes).allMatch(node -> node.digest().equals(first));
                    assertThat(group.nodes)
                            .extracting(ObservedRemoveMapLaws::contentOf)
                            .containsOnly(contentOf(group.nodes.getFirst()));
                });
    }

    /** Writes and other merges come between the parts of each merge. */
    @Test
    void convergesAfterInterleavedMerges() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    Map<StateMerge, ObservedRemoveMap> merges = new LinkedHashMap<>();
                    for (int i = random.nextInt(40); i > 0; i--) {
                        group.writeRandomly(random.nextInt(5));
                        ObservedRemoveMap one = group.any();
                        merges.put(new StateMerge(group.any().stateFor(one.versions())), one);
                        merges.forEach((merge, node) -> node.merge(merge, random.nextInt(3)));
                        merges.keySet().removeIf(StateMerge::isDone);
                    }
                    merges.forEach((merge, node) -> complete(node, merge));
                    group.mergeAll();
                    Digest first = group.nodes.getFirst().digest();
                    assertThat(group.nodes).allMatch(node -> node.digest().equals(first));
                });
    }

    /** Holds however old the states are that are merged meanwhile. */
    @Test
    void neverBringsBackRemovedEntries() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    List<ReplicaState> old = new ArrayList<>();
                    for (int i = random.nextInt(4); i > 0; i--) {
                        group.writeRandomly(20);
                        old.add(group.any().stateFor(new VersionVector()));
                    }
                    group.mergeAll();
                    RegistrationKey key = key(0);
                    ObservedRemoveMap remover = group.any();
                    remover.remove(key);
                    List<Delta> removal = remover.drain();
                    for (ObservedRemoveMap node : group.nodes) {
                        List<StateMerge> begun = old.stream().map(StateMerge::new).toList();
                        begun.forEach(merge -> node.merge(merge, random.nextInt(KEYS)));
                        removal.forEach(node::receive);
                        begun.forEach(merge -> complete(node, merge));
                        group.written.forEach(all -> all.forEach(node::receive));
                        assertThat(node.find(key)).isEmpty();
                    }
                    group.mergeAll();
                    assertThat(group.nodes).allMatch(node -> node.find(key).isEmpty());
                });
    }

    /** Entries that the receiver has seen are sent by id only, which gives the same result. */
    @Test
    void mergesPartialStatesLikeWholeOnes() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    group.writeRandomly(random.nextInt(60));
                    ObservedRemoveMap one = copy(group.nodes.get(0));
                    ObservedRemoveMap other = group.nodes.get(1);
                    ObservedRemoveMap whole = copy(one);
                    merged(whole, other.stateFor(new VersionVector()));
                    ReplicaState some = other.stateFor(one.versions());
                    assertThat(some.entries())
                            .noneMatch(entry -> one.versions().covers(entry.id()));
                    merged(one, some);
                    assertThat(one.digest()).isEqualTo(whole.digest());
                });
    }

    @Test
    void convergesWhenAllWritesHaveBeenApplied() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    for (int i = random.nextInt(60); i > 0; i--) {
                        group.writeRandomly(1);
                        ObservedRemoveMap node = group.any();
                        group.written.forEach(all -> all.forEach(node::receive));
                    }
                    group.nodes.forEach(
                            node -> group.written.forEach(all -> all.forEach(node::receive)));
                    VersionVector first = group.nodes.getFirst().versions();
                    assertThat(group.nodes).allMatch(node -> node.versions().equals(first));
                });
    }

    /** Holds also if the update comes from a node that has not seen the removal. */
    @Test
    void ignoresUpdatesOfRemovedRegistrations() {
        Seeds.each(
                random -> {
                    Group group = new Group(random);
                    group.writeRandomly(random.nextInt(20));
                    RegistrationKey key = key(0);
                    ObservedRemoveMap registrar = group.nodes.get(0);
                    registrar.put(key, value(1_000));
                    group.mergeAll();
                    group.nodes.forEach(ObservedRemoveMap::drain);
                    group.nodes.get(1).update(key, value(1_000));
                    group.nodes.get(2).remove(key);
                    List<Delta> said = group.nodes.get(1).drain();
                    List<Delta> removal = group.nodes.get(2).drain();
                    if (random.nextBoolean()) {
                        said.forEach(registrar::receive);
                        removal.forEach(registrar::receive);
                    } else {
                        removal.forEach(registrar::receive);
                        said.forEach(registrar::receive);
                    }
                    assertThat(registrar.find(key)).isEmpty();
                    group.merge(group.any(), group.any());
                    group.mergeAll();
                    assertThat(group.nodes).allMatch(node -> node.find(key).isEmpty());
                });
    }

    /** Merges one entry at a time, and returns all changes. */
    private static List<ObservedRemoveMap.Change> merged(
            ObservedRemoveMap map, ReplicaState state) {
        return complete(map, new StateMerge(state));
    }

    private static List<ObservedRemoveMap.Change> complete(
            ObservedRemoveMap map, StateMerge merge) {
        List<ObservedRemoveMap.Change> changes = new ArrayList<>();
        while (!merge.isDone()) {
            changes.addAll(map.merge(merge, 1));
        }
        return changes;
    }

    private static ObservedRemoveMap copy(ObservedRemoveMap map) {
        ObservedRemoveMap copy = new ObservedRemoveMap();
        copy.restore(map.stateFor(new VersionVector()));
        return copy;
    }

    private static Set<Object> contentOf(ObservedRemoveMap map) {
        Set<Object> contentOf = new LinkedHashSet<>();
        map.all().forEach(contentOf::add);
        return contentOf;
    }

    private static RegistrationKey key(int number) {
        return new RegistrationKey(SERVICE, ClientId.connection("c" + number));
    }

    private static ReplicatedEntry.Value value(long order) {
        Registration registration =
                new Registration(
                        ClientId.connection("c"),
                        false,
                        List.of(Instance.at(SERVICE, "10.0.0.1", 80)),
                        order);
        return new ReplicatedEntry.Value(
                registration, new NodeIncarnation(new NodeId("n0"), 1), false);
    }
}
