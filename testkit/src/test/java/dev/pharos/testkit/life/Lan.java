package dev.pharos.testkit.life;

import java.util.List;

/** The network of one seed: a bridge in the outer namespace, with a subnet of its own. */
final class Lan implements AutoCloseable {
    private final int number;
    private int lastAddress;
    private int lastCable;

    /** Creates the network. No two networks of a run may have the same number. */
    Lan(int number) {
        this.number = number;
        Shell.require(
                List.of(),
                "ip link add %1$s type bridge; ip addr add %2$s/24 dev %1$s; ip link set %1$s up"
                        .formatted(bridge(), testAddress()));
    }

    /** Returns the address at which the machines reach the test and its database. */
    String testAddress() {
        return address(254);
    }

    /** Returns an address that no machine has had. */
    String newAddress() {
        return address(++lastAddress);
    }

    /** Gives the namespace of a process the interface eth0, and returns the name of its cable. */
    String connect(long pid) {
        String cable = bridge() + "v" + ++lastCable;
        Shell.require(
                List.of(),
                "ip link add %s up master %s type veth peer name eth0 netns %d"
                        .formatted(cable, bridge(), pid));
        return cable;
    }

    private String address(int host) {
        return "10.%d.%d.%d".formatted(77 + number / 256, number % 256, host);
    }

    private String bridge() {
        return "lan" + number;
    }

    @Override
    public void close() {
        Shell.run(List.of(), "ip link del " + bridge());
    }
}
