package dev.pharos.testkit.life;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The machines that an operator has, with their settings, node lists and host names. */
final class Site implements AutoCloseable {
    private static final String DNS_NAME = "nodes.example";
    private static final Pattern HOST = Pattern.compile("\\b(10(\\.\\d+){3}|node\\d+)\\b");

    private final Plan plan;
    private final Path folder;
    private final Lan lan;
    private final List<String> java;
    private final List<String> storeSettings;
    private final List<Machine> machines = new CopyOnWriteArrayList<>();

    /** The hosts in the node list, or the machines that its one DNS name resolves to. */
    private final Set<String> listed = new LinkedHashSet<>();

    private int size;
    private int machinesMade;

    Site(Plan plan, Path folder, Lan lan, List<String> java, List<String> storeSettings) {
        this.plan = plan;
        this.folder = folder;
        this.lan = lan;
        this.java = java;
        this.storeSettings = storeSettings;
        this.size = plan.nodes();
    }

    /** Returns the machines that exist, the oldest first. */
    List<Machine> machines() {
        return List.copyOf(machines);
    }

    /** Returns the addresses and host names in a text. */
    static List<String> hostsIn(String text) {
        return HOST.matcher(text).results().map(MatchResult::group).distinct().toList();
    }

    /** Returns the machine that has this address or name now. */
    Optional<Machine> find(String host) {
        return machines.stream()
                .filter(one -> one.ip().equals(host) || one.name().equals(host))
                .findFirst();
    }

    /** Returns the existing machines that a text names. */
    List<Machine> namedIn(String text) {
        return hostsIn(text).stream().flatMap(host -> find(host).stream()).distinct().toList();
    }

    /** Returns the number of nodes that the operator wants to have. */
    int size() {
        return size;
    }

    void resize(int nodes) {
        size = nodes;
        publish();
    }

    /** Creates a machine, and adds it to the node list of all machines. Its node does not run. */
    Machine add() {
        String name = "node" + ++machinesMade;
        Machine machine = new Machine(name, folder.resolve(name), lan, java);
        machines.add(machine);
        list(hostOf(machine));
        return machine;
    }

    /**
     * Destroys a machine. Its address and its name disappear, but the node lists keep its entry.
     */
    void destroy(Machine machine) {
        machines.remove(machine);
        machine.destroy();
        publish();
    }

    /** Gives a machine a new address. Its name follows, but a listed address does not. */
    void move(Machine machine) {
        machine.moveTo(lan.newAddress());
        publish();
    }

    void list(String host) {
        listed.add(host);
        publish();
    }

    void unlist(Machine machine) {
        listed.remove(hostOf(machine));
        publish();
    }

    /** Lists exactly the machines that exist, and returns whether that has changed the list. */
    boolean correctList() {
        Set<String> before = Set.copyOf(listed);
        listed.clear();
        machines.forEach(machine -> listed.add(hostOf(machine)));
        publish();
        return !listed.equals(before);
    }

    /** Replaces the machines that are gone, corrects the list, and returns the new machines. */
    List<Machine> replaceLostMachines() {
        correctList();
        return Stream.generate(this::add).limit(Math.max(0, size - machines.size())).toList();
    }

    private String hostOf(Machine machine) {
        return plan.list() == Plan.NodeList.ADDRESSES ? machine.ip() : machine.name();
    }

    private void publish() {
        boolean isDns = plan.list() == Plan.NodeList.DNS_NAME;
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (Machine machine : machines) {
            hosts.add(machine.ip() + " " + machine.name());
            if (isDns && listed.contains(machine.name())) {
                hosts.add(machine.ip() + " " + DNS_NAME);
            }
        }
        List<String> entries =
                (isDns ? Stream.of(DNS_NAME) : listed.stream())
                        .map(host -> host + ":" + Machine.HTTP_PORT)
                        .toList();
        for (Machine machine : machines) {
            Shell.write(machine.home().resolve("hosts"), hosts);
            Shell.write(machine.home().resolve("conf/cluster.conf"), entries);
            Shell.write(machine.home().resolve("conf/application.properties"), settings());
        }
    }

    private List<String> settings() {
        List<String> settings = new ArrayList<>(storeSettings);
        settings.add("nacos.core.auth.enabled=false");
        settings.add("pharos.registry.allowed-networks=127.0.0.0/8,::1");
        settings.add("pharos.webhooks.allowed-networks=127.0.0.0/8,::1");
        if (plan.hasSecret()) {
            settings.add("pharos.cluster.secret=the-secret-of-the-seed-0123456789-" + plan.seed());
        }
        if (plan.list() == Plan.NodeList.DNS_NAME) {
            settings.add("pharos.cluster.size=" + size);
        }
        return settings;
    }

    @Override
    public void close() {
        machines.forEach(Machine::destroy);
    }
}
