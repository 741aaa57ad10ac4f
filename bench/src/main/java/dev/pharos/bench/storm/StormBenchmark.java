package dev.pharos.bench.storm;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import dev.pharos.testkit.cluster.NginxProxy;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Restart storm: thousands of clients on three nodes, of which one is killed, and then all. If the
 * clients use a proxy, the proxy restarts instead. Ends with 1 if a list lacked a live instance, or
 * the leader changed while a majority ran. Run by {@code bench/storm}.
 */
public final class StormBenchmark {
    private static final int CURRENT_SECONDS_MAX = 300;

    /**
     * Nodes drop the instances of clients that have not returned after 40 s, or 10 s after the last
     * return.
     */
    private static final int WATCH_SECONDS = 45;

    /** Clients that start in each tenth of a second, before the storm. */
    private static final int STARTING = 50;

    private final PharosNodes nodes;
    private final StormConnector connector;
    private final List<StormClient> clients = new ArrayList<>();
    private boolean isSound = true;

    private StormBenchmark(PharosNodes nodes, StormConnector connector) {
        this.connector = connector;
        this.nodes = nodes;
    }

    /** Arguments: {@code SCRIPT FOLDER CLIENTS MODE}. The mode is kill, proxy or count. */
    public static void main(String[] arguments) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        int code = 1;
        try (PharosNodes nodes = new PharosNodes(loops, arguments[0], Path.of(arguments[1]))) {
            ResultPrinter.print("load average before: %s", List.of(ProcessStats.loadAverage()));
            int clients = Integer.parseInt(arguments[2]);

            nodes.startAll();
            List<NginxProxy> proxies =
                    arguments[3].equals("proxy")
                            ? startProxies(Path.of(arguments[1]), clients)
                            : List.of();
            StormBenchmark benchmark =
                    new StormBenchmark(nodes, new StormConnector(loops, proxies));
            benchmark.startClients(clients / StormClient.INSTANCES);
            if (arguments[3].equals("count")) {
                benchmark.countReconnects();
            } else if (proxies.isEmpty()) {
                benchmark.killFollower();
                benchmark.killAll();
            } else {
                benchmark.restart(proxies);
            }
            code = benchmark.isSound ? 0 : 1;
        } catch (Exception e) {
            System.err.println("bench/storm has failed: " + e);
        }
        System.exit(code); // the clients would reconnect forever
    }

    /** Starts as many processes of nginx as the clients need. They end with the driver. */
    private static List<NginxProxy> startProxies(Path folder, int clients) throws IOException {
        List<NginxProxy> proxies = new ArrayList<>();
        for (int i = 0; i < Math.ceilDiv(clients, NginxProxy.CLIENTS_MAX); i++) {
            proxies.add(new NginxProxy(folder.resolve("proxy" + i), PharosNodes.addresses()));
        }
        return proxies;
    }

    private void startClients(int services) throws Exception {
        for (int i = 0; i < services; i++) {
            publish(0, StormClient.SHARED + "-" + i, "x".repeat(1_000));
        }
        publish(0, StormClient.SHARED, "start");

        Stopwatch begin = new Stopwatch(nodes, connector, services * StormClient.INSTANCES);
        for (int i = 0; i < services * StormClient.INSTANCES; i++) {
            clients.add(new StormClient(connector, i, services));
            Thread.startVirtualThread(clients.getLast());
            if (i % STARTING == 0) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        awaitCurrent("start", begin);
        begin.print(clients.size() + " clients start");
        TimeUnit.SECONDS.sleep(2); // pushes from the time when lists were growing
        clients.forEach(StormClient::drainShortLists);
    }

    private void killFollower() throws Exception {
        PharosNodes.Leader before = nodes.leader();
        Stopwatch begin = new Stopwatch(nodes, connector, clients.size() / ThreeMembers.SIZE);
        nodes.kill((before.node() + 1) % ThreeMembers.SIZE);
        measure("one follower killed", before.node(), begin);
        nodes.startAll();
        TimeUnit.SECONDS.sleep(WATCH_SECONDS / 2); // its return must shorten no list either
        judge(before);
    }

    /** Changes no configuration, so that only the clients of the killed node cause work. */
    private void countReconnects() throws Exception {
        int follower = (nodes.leader().node() + 1) % ThreeMembers.SIZE;
        Stopwatch begin = new Stopwatch(nodes, connector, clients.size() / ThreeMembers.SIZE);
        nodes.kill(follower);
        TimeUnit.SECONDS.sleep(1); // The clients notice the end of their connections.
        awaitCurrent("start", begin);
        TimeUnit.SECONDS.sleep(1); // Each new subscription gets a first push.
        begin.print("one follower killed");
    }

    private void killAll() throws Exception {
        Stopwatch begin = new Stopwatch(nodes, connector, clients.size());
        nodes.close();
        nodes.startAll();
        PharosNodes.Leader elected = nodes.leader();
        measure("all three killed and started", elected.node(), begin);
        judge(elected);
    }

    private void restart(List<NginxProxy> proxies) throws Exception {
        RemovalCounter counter = new RemovalCounter(clients.size() / StormClient.INSTANCES);
        PharosNodes.Leader before = nodes.leader();
        Stopwatch begin = new Stopwatch(nodes, connector, clients.size());
        proxies.forEach(NginxProxy::kill);
        TimeUnit.SECONDS.sleep(1);
        proxies.forEach(NginxProxy::restart);
        measure("proxy restarted", before.node(), begin);
        judge(before);
        int removed = counter.removed();
        isSound &= removed == 0;
        ResultPrinter.print("  %d of %d instances were removed", List.of(removed, clients.size()));
    }

    /** Changes the shared configuration, and reports when all clients have it and their lists. */
    private void measure(String event, int node, Stopwatch begin) throws InterruptedException {
        publish(node, StormClient.SHARED, event);
        awaitCurrent(event, begin);
        begin.print(event);
        TimeUnit.SECONDS.sleep(Math.max(WATCH_SECONDS - (long) begin.seconds(), WATCH_SECONDS / 2));
    }

    /** Reports whether lists were complete and the leader has stayed, since the last call. */
    private void judge(PharosNodes.Leader before) throws InterruptedException {
        int shortLists = clients.stream().mapToInt(StormClient::drainShortLists).sum();
        PharosNodes.Leader now = nodes.leader();
        isSound &= shortLists == 0 && now.equals(before);
        ResultPrinter.print(
                "  %d lists lacked an instance; highest RSS of a node %.0f MB; the leader %s",
                List.of(
                        shortLists,
                        nodes.peakMegabytes(),
                        now.equals(before) ? "stayed" : "CHANGED: " + before + " to " + now));
    }

    private void publish(int node, String dataId, String content) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(CURRENT_SECONDS_MAX);
        while (!nodes.publishes(node, dataId, content)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("node " + node + " accepts no publish");
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** Waits until every client is current. */
    private void awaitCurrent(String content, Stopwatch begin) throws InterruptedException {
        while (true) {
            Optional<StormClient> behind =
                    clients.stream().filter(client -> !client.isCurrent(content)).findFirst();
            if (behind.isEmpty()) {
                return;
            }
            if (begin.seconds() > CURRENT_SECONDS_MAX) {
                throw new IllegalStateException(
                        "not current after %.0f s: %s".formatted(begin.seconds(), behind.get()));
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }
}
