package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.api.node.NodeHealth;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.metrics.NodeGauges;
import dev.pharos.server.service.link.LinkRunners;
import dev.pharos.server.service.memory.MemoryGauge;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Collects the gauges of a node when metrics are requested. */
record NodeStats(
        NodeCore node,
        UdpSubscriptions pushes,
        GrpcServer grpc,
        HttpServer http,
        NodeHealth health,
        LinkRunners links)
        implements Supplier<NodeGauges> {
    private static final long TIMEOUT_SECONDS = 1;

    /** Collects the gauges. Blocks for up to a few seconds while it waits for the event loops. */
    @Override
    public NodeGauges get() {
        NodeServices services = node.services();
        ConfigStateMachine configs = node.state().configs();
        CompletionStage<Integer> subscriptions = services.subscriptions().subscriptionCount();
        CompletionStage<Integer> addresses = services.instances().heartbeatClients();
        ServiceCatalogService.Counts registered = services.catalog().counts();
        return new NodeGauges(
                new NodeGauges.Naming(
                        registered.services(),
                        registered.instances(),
                        valueOrNaN(subscriptions),
                        pushes.subscriptions(),
                        valueOrNaN(addresses),
                        services.instances().connectionCount(),
                        node.state().naming().unconfirmed().list().size()),
                new NodeGauges.Config(configs.configs().size(), http.parked(), configs.revision()),
                grpc.connections(),
                node.view().now(),
                memory(),
                health.isWritable(),
                node.findings().now().stream().map(Finding::name).toList(),
                links.statuses(),
                services.accounts().refusals().counts(),
                node.lastBackup().millis());
    }

    private List<NodeGauges.Memory> memory() {
        List<NodeGauges.Memory> all = new ArrayList<>();
        for (MemoryGauge gauge : node.services().memory().gauges()) {
            all.add(new NodeGauges.Memory(gauge.name(), gauge.used(), gauge.limit()));
        }
        all.addAll(node.buffers().gauges());
        all.add(new NodeGauges.Memory("grpc-responses", grpc.unreadBytes(), grpc.unreadMaxBytes()));
        return all;
    }

    /**
     * Waits for a value that an event loop computes. Returns NaN if the event loop is too busy to
     * answer in time, so that one busy loop does not block the other metrics.
     */
    private static double valueOrNaN(CompletionStage<Integer> number) {
        try {
            return number.toCompletableFuture().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException _) {
            return Double.NaN;
        }
    }
}
