package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.link.Visitor.Shown;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Does what applications and operators do with instances, and knows what they intended. */
final class InstanceModel implements AutoCloseable {
    /** The persistent services are {@code p} on the other side, and {@code q} on this side. */
    static final List<String> SERVICES = List.of("a", "b", "c", "p", "q");

    private static final String ORIGIN = "sourceClusterId";
    private static final String NOTE = "note";

    private final Move move;
    private final List<Address> addresses = new ArrayList<>();

    /** The applications behind the persistent instances. They only answer health checks. */
    private final List<ServerSocket> listeners = new ArrayList<>();

    /** A registered instance, with the weights, enabled states and notes that it may show. */
    private record App(double weight, String note, Set<Object> allowed) {}

    /** One address of a service, which can be registered on both sides. */
    private static final class Address {
        final String service;
        final int port;
        final Map<Visitor, App> apps = new LinkedHashMap<>();

        /** The sides that remember an edit. A new instance there may inherit earlier values. */
        final Set<Visitor> edited = new HashSet<>();

        final Set<Object> earlierValues = new HashSet<>();

        /** The sides that have changed the address since the link last had time to act. */
        final Set<Visitor> unsettled = new HashSet<>();

        Address(String service, int port) {
            this.service = service;
            this.port = port;
        }

        boolean isPersistent() {
            return service.compareTo("p") >= 0;
        }

        @Override
        public String toString() {
            return service + ":" + port;
        }
    }

    InstanceModel(Move move) throws IOException {
        this.move = move;
        for (String service : List.of("p", "p", "q")) {
            ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
            listeners.add(listener);
            addresses.add(new Address(service, listener.getLocalPort()));
            Thread.ofVirtual().start(() -> answerChecks(listener));
        }
    }

    private static void answerChecks(ServerSocket listener) {
        try {
            while (true) {
                listener.accept().close();
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    /** Adds addresses that nobody has edited. They are few, so that both sides often share them. */
    void addAddresses() {
        for (String service : List.of("a", "a", "a", "b", "b", "c")) {
            addresses.add(new Address(service, 80 + addresses.size()));
        }
    }

    /** Starts, restarts or stops an application. */
    void changeApplication() {
        Address address =
                move.pick(addresses.subList(Math.max(3, addresses.size() - 9), addresses.size()));
        Visitor side = move.anySide();
        if (move.random.nextInt(3) > 0) {
            start(side, address);
        } else {
            stop(side, address);
        }
    }

    /** Moves an application to the other side, where it keeps its address. */
    void moveApplication() {
        any(one -> !one.isPersistent() && one.apps.size() == 1)
                .ifPresent(
                        address -> {
                            Visitor home = home(address);
                            stop(home, address);
                            start(move.opposite(home), address);
                        });
    }

    void changePersistent() {
        Address address = move.pick(addresses.subList(0, 3));
        Visitor side = address.service.equals("p") ? move.there : move.here;
        if (address.apps.containsKey(side) && move.random.nextBoolean()) {
            stop(side, address);
        } else {
            start(side, address);
        }
    }

    /** Registers a persistent instance on the other side. */
    void startPersistent() {
        start(move.there, move.pick(addresses.subList(0, 2)));
    }

    private void start(Visitor side, Address address) {
        App before = address.apps.get(side);
        boolean staysOffline =
                before != null && isAlone(side, address) && !before.allowed().contains(true);
        if (move.random.nextBoolean()) {
            stop(side, address);
        }
        prepareWrite(side, address);
        App app = new App(2 + move.random.nextInt(8), move.unique("n"), new HashSet<>());
        app.allowed().addAll(List.of(app.weight(), true, app.note()));
        address.earlierValues.addAll(app.allowed());
        if (address.edited.contains(side)) {
            app.allowed().addAll(address.earlierValues);
        }
        if (staysOffline) {
            app.allowed().remove(true);
        }
        move.log("start %s %s with weight %s and note %s", address, side, app.weight(), app.note());
        address.apps.put(side, app);
        register(side, address, app);
    }

    /**
     * Returns whether no copy can take the address while the application on this side is down. Such
     * a copy would undo the edits of the instance.
     */
    private boolean isAlone(Visitor side, Address address) {
        return address.apps.size() == 1 && !address.unsettled.contains(move.opposite(side));
    }

    private void register(Visitor side, Address address, App app) {
        String metadata = "{" + Site.LONG_LIFE + ",\"note\":\"" + app.note() + "\"}";
        side.ask(
                "POST",
                Visitor.INSTANCE,
                at(side, address, "weight", "" + app.weight(), "metadata", metadata));
    }

    private void stop(Visitor side, Address address) {
        if (address.apps.containsKey(side)) {
            prepareWrite(side, address);
            move.log("stop %s %s", address, side);
            address.apps.remove(side);
            side.ask("DELETE", Visitor.INSTANCE, at(side, address));
        }
    }

    /**
     * Avoids a race that no link can win. The HTTP API for single instances has no compare-and-set,
     * so the link can replace an instance that registers its address in the same millisecond.
     */
    private void prepareWrite(Visitor side, Address address) {
        if ((move.writesSingly || address.isPersistent())
                && address.unsettled.contains(move.opposite(side))) {
            move.calm();
        }
        address.unsettled.add(side);
    }

    /**
     * Registers the ephemeral instances again, as their clients do after a server has restarted. An
     * embedded node forgets these instances when it stops.
     */
    void registerAgain(Visitor side) {
        for (Address address : addresses) {
            App app = address.apps.get(side);
            if (app != null && !address.isPersistent()) {
                if (!isAlone(side, address)) {
                    app.allowed().addAll(List.of(app.weight(), true, app.note()));
                }
                register(side, address, app);
            }
        }
    }

    /** Edits an instance in the console of the side where it is registered. */
    void editOriginal() {
        any(one -> !one.apps.isEmpty())
                .ifPresent(
                        address -> {
                            if (address.unsettled.size() > 1 || !LinkedPair.isOtherPharos()) {
                                move.calm();
                            }
                            Visitor side = move.pick(List.copyOf(address.apps.keySet()));
                            Set<Object> allowed = address.apps.get(side).allowed();
                            List<Object> values =
                                    edit(side, address, move.random.nextInt(3)).orElseThrow();
                            allowed.clear();
                            allowed.addAll(values);
                        });
    }

    /**
     * Edits a copy. A Pharos must refuse the edit. On a Nacos, the link must keep the edit and name
     * it, until the operator discards it. The original never changes.
     */
    void editCopy(Predicate<Visitor> atSide, Runnable before) {
        any(one -> one.apps.size() == 1 && atSide.test(move.opposite(home(one))))
                .ifPresent(
                        address -> {
                            move.calm();
                            before.run();
                            Visitor side = move.opposite(home(address));
                            var accepted = edit(side, address, move.random.nextInt(3));
                            assertThat(accepted.isEmpty())
                                    .as("the edit of the copy %s %s is refused", address, side)
                                    .isEqualTo(
                                            side.equals(move.here) || LinkedPair.isOtherPharos());
                            accepted.ifPresent(values -> discardEdit(address, values));
                            move.calm();
                        });
    }

    private void discardEdit(Address address, List<Object> values) {
        String item = move.judge.instanceName(address.service, "127.0.0.1:" + address.port);
        move.eventually(() -> assertThat(Judge.named(move.judge.status())).contains(item));
        assertThat(shown(move.there, address))
                .map(one -> List.<Object>of(one.weight(), one.enabled(), one.metadata().get(NOTE)))
                .containsExactly(values);
        move.eventually(() -> move.pair.pharosOk("link", "overwrite", "old", item));
    }

    /**
     * Deletes a copy. Whether the server refuses that or not, the copy must be there afterwards.
     */
    void deleteCopy() {
        boolean isPersistent = move.random.nextBoolean();
        any(one -> one.apps.size() == 1 && one.isPersistent() == isPersistent)
                .ifPresent(
                        address -> {
                            Visitor side = move.opposite(home(address));
                            move.log("delete the copy %s %s", address, side);
                            address.unsettled.add(home(address));
                            shown(side, address)
                                    .forEach(
                                            shown ->
                                                    side.send(
                                                            "DELETE",
                                                            Visitor.INSTANCE,
                                                            at(side, address, shown.ephemeral())));
                        });
    }

    /**
     * Changes the weight (0), the enabled state (1) or the note (2) of an instance. Like the
     * console of Nacos, it sends everything back. Returns these three values if the side has
     * accepted them.
     */
    private Optional<List<Object>> edit(Visitor side, Address address, int field) {
        double step = 1 + move.random.nextInt(5);
        return shown(side, address).stream()
                .findFirst()
                .flatMap(
                        shown -> {
                            double weight =
                                    field == 0 ? (shown.weight() + step) % 10 : shown.weight();
                            boolean enabled = shown.enabled() != (field == 1);
                            Map<String, String> metadata = new TreeMap<>(shown.metadata());
                            metadata.compute(
                                    NOTE, (_, note) -> field == 2 ? move.unique("e") : note);
                            List<Object> values = List.of(weight, enabled, metadata.get(NOTE));
                            move.log(
                                    "edit the %s %s %s to %s",
                                    address.apps.containsKey(side) ? "original" : "copy",
                                    address,
                                    side,
                                    values);
                            String json =
                                    metadata.entrySet().stream()
                                            .map(
                                                    one ->
                                                            "\""
                                                                    + one.getKey()
                                                                    + "\":\""
                                                                    + one.getValue()
                                                                    + "\"")
                                            .collect(Collectors.joining(",", "{", "}"));
                            String[] form =
                                    at(
                                            side,
                                            address,
                                            shown.ephemeral(),
                                            "weight",
                                            "" + weight,
                                            "enabled",
                                            "" + enabled,
                                            "metadata",
                                            json);
                            if (side.send("PUT", Visitor.INSTANCE, form).statusCode() != 200) {
                                return Optional.empty();
                            }
                            address.edited.add(side);
                            address.unsettled.add(side);
                            address.earlierValues.addAll(values);
                            return Optional.of(values);
                        });
    }

    /** Changes the settings of a service that has instances on the other side. */
    void changeSettings() {
        boolean isPersistent = move.random.nextBoolean();
        any(one -> one.apps.containsKey(move.there) && one.isPersistent() == isPersistent)
                .ifPresent(
                        address -> {
                            move.calm();
                            String owner = move.unique("o");
                            move.log(
                                    "give the service %s there the owner %s",
                                    address.service, owner);
                            move.there.ask(
                                    "PUT",
                                    "/v1/ns/service",
                                    move.there.of(
                                            address.service,
                                            "protectThreshold",
                                            "0." + (1 + move.random.nextInt(3)),
                                            "metadata",
                                            "{\"owner\":\"" + owner + "\"}"));
                            if (isPersistent) {
                                move.eventually(
                                        () ->
                                                assertThat(move.there.settings("p").toString())
                                                        .contains(owner));
                                move.there.ask(
                                        "PUT",
                                        "/v1/ns/cluster",
                                        move.there.of(
                                                "p",
                                                "clusterName",
                                                "DEFAULT",
                                                "checkPort",
                                                "80",
                                                "useInstancePort4Check",
                                                "true",
                                                "healthChecker",
                                                "{\"type\":\"NONE\"}"));
                            }
                        });
    }

    /** Notes that an import has registered the persistent instances of the other side here. */
    void imported() {
        for (Address address : addresses) {
            App app = address.apps.get(move.there);
            if (address.isPersistent() && app != null && !address.apps.containsKey(move.here)) {
                address.apps.put(
                        move.here, new App(app.weight(), app.note(), new HashSet<>(app.allowed())));
                address.edited.add(move.here);
            }
        }
    }

    boolean hasApplicationsThere() {
        return addresses.stream()
                .anyMatch(one -> !one.isPersistent() && one.apps.containsKey(move.there));
    }

    /** Stops the applications of the other side, and starts some of them on this side. */
    void leaveOtherSide() {
        for (Address address : addresses) {
            if (!address.isPersistent() && address.apps.containsKey(move.there)) {
                stop(move.there, address);
                if (move.random.nextBoolean()) {
                    start(move.here, address);
                }
            }
        }
    }

    /** Requires that each original is as intended, and that the other side has one exact copy. */
    void check() {
        for (Visitor side : move.allNodes()) {
            for (String service : SERVICES) {
                List<Shown> all = side.shown(service);
                List<Address> running =
                        addresses.stream()
                                .filter(one -> one.service.equals(service) && !one.apps.isEmpty())
                                .toList();
                assertThat(all)
                        .as("%s %s", service, side)
                        .map(Shown::port)
                        .containsExactlyInAnyOrderElementsOf(
                                running.stream().map(one -> one.port).toList());
                all.forEach(
                        shown ->
                                running.stream()
                                        .filter(one -> one.port == shown.port())
                                        .forEach(
                                                address ->
                                                        check(
                                                                side.equals(move.here)
                                                                        ? side
                                                                        : move.there,
                                                                address,
                                                                shown)));
            }
        }
    }

    private void check(Visitor side, Address address, Shown shown) {
        App app = address.apps.get(side);
        if (app == null) {
            assertThat(shown.metadata())
                    .as("the copy %s %s", address, side)
                    .containsEntry(ORIGIN, side.equals(move.here) ? "old" : "pharos");
            assertThat(shown(home(address), address))
                    .as("the original of the copy %s %s", address, side)
                    .map(InstanceModel::unmarked)
                    .containsExactly(unmarked(shown));
        } else {
            assertThat(app.allowed())
                    .as("the intended values of %s %s", address, side)
                    .contains(shown.weight(), shown.enabled(), shown.metadata().get(NOTE));
            assertThat(address.edited.contains(side) || !shown.metadata().containsKey(ORIGIN))
                    .as("the original %s %s is no copy: %s", address, side, shown)
                    .isTrue();
        }
    }

    /** Notes that the link has had the time to act on all changes. */
    void settled() {
        for (Address address : addresses) {
            address.unsettled.clear();
        }
    }

    /** Returns what a copy and its original have in common. */
    private static List<Object> unmarked(Shown shown) {
        Map<String, String> metadata = new TreeMap<>(shown.metadata());
        metadata.keySet().removeAll(Set.of(ORIGIN, "pharos.link", "pharos.link.values"));
        return List.of(shown.weight(), shown.enabled(), metadata);
    }

    private static List<Shown> shown(Visitor side, Address address) {
        return side.shown(address.service).stream()
                .filter(one -> one.port() == address.port)
                .toList();
    }

    private static Visitor home(Address address) {
        return address.apps.keySet().iterator().next();
    }

    private Optional<Address> any(Predicate<Address> condition) {
        return Optional.of(addresses.stream().filter(condition).toList())
                .filter(all -> !all.isEmpty())
                .map(move::pick);
    }

    private static String[] at(Visitor side, Address address, String... further) {
        return at(side, address, !address.isPersistent(), further);
    }

    private static String[] at(
            Visitor side, Address address, boolean ephemeral, String... further) {
        return side.of(
                address.service,
                Site.concat(
                        further,
                        "ip",
                        "127.0.0.1",
                        "port",
                        "" + address.port,
                        "ephemeral",
                        "" + ephemeral));
    }

    /** Removes all instances from the other side, which can be a server that keeps running. */
    @Override
    public void close() throws IOException {
        addresses.forEach(one -> move.there.send("DELETE", Visitor.INSTANCE, at(move.there, one)));
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
