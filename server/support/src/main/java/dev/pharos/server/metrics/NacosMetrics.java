package dev.pharos.server.metrics;

import dev.pharos.server.metrics.MetricFamilies.Family;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.link.LinkStatus;
import dev.pharos.server.spi.login.RefusalCause;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects all metrics for Prometheus. Metrics that Nacos 2.x also has keep their Nacos names, and
 * all other metrics have the prefix {@code pharos_}.
 *
 * <p>Metrics for Nacos features that Pharos does not have, such as queues between nodes and dumps
 * to disk, are omitted instead of reported as zero. Unlike Nacos, Pharos does not reset any gauges
 * at midnight.
 */
record NacosMetrics(Meters meters, Supplier<NodeGauges> gauges) implements MultiCollector {

    private static final double MILLIS = 1000;

    /** The value that is reported as the push duration before the first push. */
    private static final double NEVER = -1;

    @Override
    public MetricSnapshots collect() {
        NodeGauges now = gauges.get();
        MetricFamilies all = new MetricFamilies();
        monitor(all, now);
        clients(all, now.naming());
        requests(all);
        histograms(all);
        state(all, now);
        nodes(all, now.cluster().nodes());
        now.links().forEach((name, status) -> link(all, name, status));
        refusals(all, now.refusals());
        return all.snapshots();
    }

    private static void refusals(MetricFamilies all, List<RefusalCause.Count> counts) {
        Family<Long> refused =
                all.counter(
                        "pharos_refused_requests",
                        "Requests that were refused for their login or their permissions");
        for (RefusalCause.Count one : counts) {
            String cause = one.cause().name().toLowerCase(Locale.ROOT);
            refused.set(
                    Labels.of("cause", cause, "application", one.app(), "address", one.address()),
                    one.requests());
        }
    }

    private void monitor(MetricFamilies all, NodeGauges now) {
        Family<Number> monitor = all.gauge("nacos_monitor", "Gauges of the Nacos modules");
        monitor.set(module("core", "longConnection"), now.connections());
        monitor.set(config("getConfig"), meters.requests().configReads().count());
        monitor.set(config("publish"), meters.requests().configWrites().count());
        monitor.set(config("longPolling"), now.config().longPolls());
        monitor.set(config("configCount"), now.config().configs());

        boolean leads = role(now.cluster().ownNode()) == RaftRole.LEADER;
        monitor.set(naming("leaderStatus"), leads ? 1 : 0);
        monitor.set(naming("mysqlHealthCheck"), meters.probes().count("MYSQL"));
        monitor.set(naming("httpHealthCheck"), meters.probes().count("HTTP"));
        monitor.set(naming("tcpHealthCheck"), meters.probes().count("TCP"));
        monitor.set(naming("serviceCount"), now.naming().services());
        // Older Nacos dashboards use this name.
        monitor.set(naming("domCount"), now.naming().services());
        monitor.set(naming("ipCount"), now.naming().instances());
        monitor.set(naming("subscriberCount"), now.naming().subscriptions());

        HistogramValues pushes = meters.push().services().snapshot();
        long arrived = pushes.count();
        long missing = meters.push().missing().sum();
        double costs = pushes.sum() * MILLIS;
        monitor.set(naming("totalPush"), arrived + missing);
        monitor.set(naming("failedPush"), missing);
        monitor.set(naming("maxPushCost"), arrived == 0 ? NEVER : pushes.largest() * MILLIS);
        monitor.set(naming("avgPushCost"), arrived == 0 ? NEVER : costs / arrived);
        monitor.set(naming("totalPushCountForAvg"), arrived);
        monitor.set(naming("totalPushCostForAvg"), costs);
    }

    private static void clients(MetricFamilies all, NodeGauges.Naming now) {
        Labels v1 = Labels.of("version", "v1");
        Labels v2 = Labels.of("version", "v2");
        Family<Number> subscribers =
                all.gauge(
                        "nacos_naming_subscriber",
                        "Service subscriptions by client protocol version");
        subscribers.set(v1, now.udpSubscriptions());
        subscribers.set(v2, now.subscriptions() - now.udpSubscriptions());
        Family<Number> publishers =
                all.gauge(
                        "nacos_naming_publisher",
                        "Number of clients that can register instances, by client protocol"
                                + " version");
        publishers.set(v1, now.addresses());
        publishers.set(v2, now.publishers());
    }

    /**
     * Adds the timers and the error counters. Nacos also counts errors of its database, of
     * configuration notifications between nodes, and of heartbeats between nodes. Pharos does not
     * report these three counters.
     */
    private void requests(MetricFamilies all) {
        RequestMeter requests = meters.requests();
        Family<Long> errors =
                all.counter("nacos_exception", "Invalid requests, failed requests and full disks");
        errors.set(config("illegalArgument"), requests.configErrors(code -> code == 400));
        errors.set(config("nacos"), requests.configErrors(code -> code >= 500));
        errors.set(naming("disk"), meters.log().stops().sum());

        Family<HistogramValues> timer = all.timer("nacos_timer_seconds", "Duration of operations");
        timer.set(config("readConfigRt"), requests.configReads());
        timer.set(config("writeConfigRt"), requests.configWrites());
        timer.set(config("notifyRt"), meters.push().configs().snapshot());

        Family<HistogramValues> http = all.timer("http_server_requests_seconds", "HTTP requests");
        // The console port has the same routes under another context path.
        Map<Labels, HistogramValues> byLabels = new HashMap<>();
        requests.http()
                .forEach(
                        (call, values) ->
                                byLabels.merge(httpLabels(call), values, HistogramValues::plus));
        byLabels.forEach(http::set);
        Family<HistogramValues> rpc = all.timer("grpc_server_requests_seconds", "gRPC requests");
        requests.rpc().forEach((request, values) -> rpc.set(rpcLabels(request), values));
        Family<Long> dns = all.counter("pharos_dns_queries", "DNS queries by result");
        Counters queries = meters.dns();
        queries.kinds().forEach(one -> dns.set(Labels.of("result", one), queries.count(one)));
    }

    private void histograms(MetricFamilies all) {
        all.histogram(
                        "pharos_log_sync_seconds",
                        "Time to write and sync one batch of the Raft log to disk")
                .set(Labels.EMPTY, meters.log().syncs());
        all.histogram(
                        "pharos_log_batch_commands",
                        "Number of commands in one entry of the Raft log")
                .set(Labels.EMPTY, meters.log().batches());
        Family<Histogram> pushes =
                all.histogram(
                        "pharos_push_seconds",
                        "Time from a change until a client acknowledges the push of that change");
        pushes.set(Labels.of("of", "service"), meters.push().services());
        pushes.set(Labels.of("of", "config"), meters.push().configs());
        Family<Histogram> trips =
                all.histogram(
                        "pharos_peer_round_trip_seconds",
                        "Round-trip time of pings to other nodes");
        meters.peers().roundTrips().forEach((node, one) -> trips.set(Labels.of("node", node), one));
    }

    private static void state(MetricFamilies all, NodeGauges now) {
        all.gauge("pharos_revision", "Revision of the latest configuration change")
                .set(Labels.EMPTY, now.config().revision());
        all.gauge("pharos_writable", "1 if this node accepts all writes of persistent data")
                .set(Labels.EMPTY, now.isWritable() ? 1 : 0);
        all.gauge(
                        "pharos_unconfirmed_instances",
                        "Instances that stay listed although the contact with their"
                                + " clients is lost")
                .set(Labels.EMPTY, now.naming().unconfirmed());
        all.gauge(
                        "pharos_last_backup_timestamp_seconds",
                        "Time at which a backup of this node was last stored, or 0")
                .set(Labels.EMPTY, now.lastBackupMillis() / 1_000);
        List<String> codes = now.findings();
        for (String code : Set.copyOf(codes)) {
            all.gauge("pharos_findings", "Number of current problems (findings), by problem code")
                    .set(Labels.of("code", code), Collections.frequency(codes, code));
        }
        for (NodeGauges.Memory memory : now.memory()) {
            Labels labels = Labels.of("state", memory.state());
            all.gauge("pharos_memory_taken_bytes", "Memory used by each kind of data")
                    .set(labels, memory.used());
            all.gauge("pharos_memory_limit_bytes", "Memory limit for each kind of data")
                    .set(labels, memory.limit());
        }
    }

    private static void nodes(MetricFamilies all, List<ClusterView.Node> nodes) {
        long newest =
                nodes.stream()
                        .flatMap(node -> node.status().stream())
                        .mapToLong(RaftStatus::applied)
                        .max()
                        .orElse(0);
        for (ClusterView.Node node : nodes) {
            Labels labels = Labels.of("node", node.address().toString());
            RaftStatus status = node.status().orElse(null);
            all.gauge("pharos_node_up", "1 if the node is reachable")
                    .set(labels, node.liveness() == PeerLiveness.UP ? 1 : 0);
            all.gauge(
                            "pharos_node_role",
                            "Always 1. The label 'role' shows the current Raft role of the node, or"
                                    + " UNKNOWN")
                    .set(labels.add("role", role(node).name()), 1);
            all.gauge("pharos_node_term", "Last known Raft term of the node")
                    .set(labels, status == null ? Double.NaN : (double) status.term());
            all.gauge(
                            "pharos_node_lag_entries",
                            "Number of Raft log entries that the node has not applied yet, as last"
                                    + " reported")
                    .set(labels, status == null ? Double.NaN : (double) newest - status.applied());
        }
    }

    private static RaftRole role(ClusterView.Node node) {
        return node.status().map(RaftStatus::role).orElse(RaftRole.UNKNOWN);
    }

    private static void link(MetricFamilies all, String name, LinkStatus link) {
        Labels labels = Labels.of("link", name);
        all.gauge("pharos_link_up", "1 if the other side of the link is reachable")
                .set(labels, link.state() == LinkStatus.State.UNREACHABLE ? 0 : 1);
        all.gauge(
                        "pharos_link_imported_instances",
                        "Number of instances that the link has copied to this cluster")
                .set(labels, link.copies().imported());
        all.gauge(
                        "pharos_link_exported_instances",
                        "Number of instances that the link has copied to the other side")
                .set(labels, link.copies().exported());
        all.gauge(
                        "pharos_link_stale_instances",
                        "Number of copied instances that the other side no longer confirms")
                .set(labels, link.stale().instances());
        all.gauge(
                        "pharos_link_problems",
                        "Number of instances and configurations that the link has not copied")
                .set(labels, link.problemCount());
        all.gauge(
                        "pharos_link_remaining_services",
                        "Number of services that still have their own instances on the other side")
                .set(labels, link.servicesThere().count());
    }

    private static Labels config(String name) {
        return module("config", name);
    }

    private static Labels naming(String name) {
        return module("naming", name);
    }

    private static Labels module(String module, String name) {
        return Labels.of("module", module, "name", name);
    }

    /** Returns the same labels as Spring Boot 2, which Nacos 2.x uses. */
    private Labels httpLabels(RequestMeter.Http call) {
        return Labels.of(
                "exception",
                "None",
                "method",
                call.method(),
                "outcome",
                outcome(call.status()),
                "status",
                Integer.toString(call.status()),
                "uri",
                meters.requests().uri(call));
    }

    private static String outcome(int status) {
        return switch (status / 100) {
            case 2 -> "SUCCESS";
            case 3 -> "REDIRECTION";
            case 4 -> "CLIENT_ERROR";
            default -> "SERVER_ERROR";
        };
    }

    private static Labels rpcLabels(RequestMeter.Rpc request) {
        return Labels.of(
                "errorCode",
                Integer.toString(request.errorCode()),
                "module",
                RequestMeter.module(request),
                "requestClass",
                request.type(),
                "success",
                Boolean.toString(request.errorCode() == 0),
                "throwableClass",
                "None");
    }
}
