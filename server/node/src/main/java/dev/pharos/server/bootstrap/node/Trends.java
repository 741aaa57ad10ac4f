package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.console.TrendEndpoints;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.cluster.query.PeerTrends;
import dev.pharos.server.metrics.Meters;
import dev.pharos.server.service.overview.InstanceLosses;
import dev.pharos.server.service.overview.TrendRecorder;
import dev.pharos.server.service.overview.TrendService;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.TrendSample;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Connects the trends of the console to the meters of a node. */
record Trends(NodeCore node, RpcDispatcher grpc) {
    /** Two readings per minute ensure that every minute gets a sample, even if a timer is late. */
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** Starts to record, and returns the endpoints. */
    Endpoints start() {
        NodeRuntime runtime = node.runtime();
        var losses = new InstanceLosses();
        node.state().naming().addCommandListener(losses::observe);
        TrendRecorder recorder = new TrendRecorder(() -> measure(losses));
        runtime.every(INTERVAL, runtime.tasks(), recorder::record);
        Function<Long, CompletionStage<List<TrendSample>>> here =
                first ->
                        CompletableFuture.supplyAsync(() -> recorder.since(first), runtime.tasks());
        TrendSample.Peers peers =
                node.cluster()
                        .map(cluster -> PeerTrends.open(cluster.network(), here))
                        .orElse((_, first) -> here.apply(first));
        var service =
                new TrendService(
                        node.services().accounts().access(),
                        node.view(),
                        node.state().configs(),
                        recorder,
                        peers,
                        losses);
        return new TrendEndpoints(service, runtime::millis);
    }

    /** Reads the meters. The same scan of the instances also updates the losses. */
    private TrendSample measure(InstanceLosses losses) {
        Map<ServiceName, Long> usable = new HashMap<>();
        for (EncodedValue<ServiceView> service : node.state().naming().services()) {
            usable.put(service.value().name(), service.value().callableCount());
        }
        long millis = node.runtime().millis();
        losses.record(usable, millis);
        Meters meters = node.meters();
        return new TrendSample(
                TrendSample.minuteOf(millis),
                node.view()
                        .now()
                        .ownNode()
                        .status()
                        .filter(status -> status.leader().isPresent())
                        .map(ClusterView.RaftStatus::term)
                        .orElse(0L),
                usable.values().stream().mapToLong(Long::longValue).sum(),
                grpc.connections().size(),
                new TrendSample.Activity(
                        TimeUnit.NANOSECONDS.toMillis(node.runtime().nanos()),
                        meters.requests().count(),
                        meters.push().arrived(),
                        meters.push().missing().sum()));
    }
}
