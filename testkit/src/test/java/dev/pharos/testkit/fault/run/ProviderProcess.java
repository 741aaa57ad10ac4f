package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.client.ClientProcess;
import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.ClientWorkspace;
import dev.pharos.testkit.cluster.NodeNetwork;
import java.time.Instant;

/**
 * A provider with an official client, in a network namespace and at an address of its own. The
 * nodes may not connect to that address, as if a network policy dropped their probes.
 */
final class ProviderProcess implements AutoCloseable {
    private static final int PORT = 8080;

    private final NodeNetwork network;
    private final int host;
    private final ListJudge.Provider facts;
    private final ClientProcess client;

    /** Starts the process, and does not wait for it. */
    ProviderProcess(FaultCluster cluster, String service, ClientRelease release, boolean proxied) {
        this.network = cluster.network();
        this.host = network.addHost();
        String ip = network.address(host);
        this.facts = new ListJudge.Provider(service, ip + ":" + PORT, release.grpc(), proxied);
        String servers = proxied ? cluster.providersProxy().address() : cluster.addresses();
        this.client =
                ClientProcess.startAfter(
                        network.inside(host),
                        release,
                        ClientWorkspace.at(servers, cluster.folder(), service + "-" + ip));
    }

    ListJudge.Provider facts() {
        return facts;
    }

    void register() {
        String ip = network.address(host);
        client.call("open", "what", "naming");
        client.call("register", "service", facts.service(), "ip", ip, "port", String.valueOf(PORT));
    }

    void die(Death death, ListJudge judge) {
        judge.release(facts);
        switch (death) {
            case KILLED -> client.kill();
            case FROZEN -> client.freeze();
            case UNPLUGGED -> network.unplug(host);
        }
        judge.died(facts, death, Instant.now());
    }

    @Override
    public void close() {
        client.kill();
        client.close();
        network.removeHost(host);
    }
}
