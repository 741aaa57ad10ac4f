package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.console.ClusterStatus.ClusterNode;
import dev.pharos.server.api.console.ClusterStatus.Resources;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.ReadableCounts;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.PushReport;
import dev.pharos.server.spi.client.ClientDirectory.PushSample;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.finding.Diagnosis;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Serves the state of the whole cluster to the web console. Nacos has no such endpoints. */
public record OverviewEndpoints(
        ReadableCounts counts,
        DataAge dataAge,
        ClusterView view,
        Supplier<WriteRefusals> refusals,
        ClientDirectory clients,
        Diagnosis diagnosis,
        ChangeStreams changes,
        AccountService accounts,
        Optional<String> database)
        implements Endpoints {

    /**
     * The numbers for the overview page.
     *
     * @param pushes the oldest sample comes first
     * @param slow the clients that have not confirmed the last push. Only administrators get them,
     *     because they belong to all namespaces.
     */
    public record Overview(
            @JsonUnwrapped ReadableCounts.Counts all,
            ReadableCounts.Counts inNamespace,
            int clients,
            List<PushSample> pushes,
            List<Subscriber> slow) {}

    /**
     * Where a node stores its configurations.
     *
     * @param database the addresses of the database servers, separated by commas. The node uses one
     *     of these servers. Only administrators get the addresses.
     */
    public record StoragePlace(boolean hasDatabase, Optional<String> database) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Streams server-sent events. Each event lists the changed topics,"
                                        + " separated by spaces: cluster, configs, requests and"
                                        + " services")
                        .at("/v3/console/ops/events")
                        .returns(Form.EVENTS, String.class)
                        .immediate(
                                r -> ChangeStreams.response(changes.stream(r.call().principal()))),
                get(USER, "Shows the numbers of services, configurations, clients and pushes")
                        .at("/v3/console/ops/overview")
                        .takes(NAMESPACE)
                        .answers(Overview.class, this::overview),
                get(
                                USER,
                                "Shows the nodes and their current problems. If writes are refused,"
                                        + " also shows the reason")
                        .at("/v3/console/ops/cluster")
                        .answersAlways(ClusterStatus.class, this::cluster),
                get(USER, "Shows whether this node uses a database, without asking other nodes")
                        .at("/v3/console/ops/storage")
                        .answersAlways(
                                StoragePlace.class,
                                r ->
                                        new StoragePlace(
                                                database.isPresent(), databaseFor(r.caller()))),
                get(USER, "Shows the permissions of the caller")
                        .at("/v3/console/ops/rights")
                        .answersAlways(
                                AccountService.Rights.class, r -> accounts.rights(r.caller())));
    }

    private Overview overview(Request request) {
        Caller caller = request.caller();
        var programs = clients.programs("").toCompletableFuture();
        List<PushReport> pushes = clients.pushes().toCompletableFuture().join();
        List<Subscriber> slow =
                counts.access().isAdmin(caller)
                        ? pushes.stream().flatMap(one -> one.slow().stream()).distinct().toList()
                        : List.of();
        ReadableCounts.Counts inNamespace = counts.in(caller, request.get(NAMESPACE));
        return new Overview(
                counts.inAllNamespaces(caller),
                inNamespace,
                programs.join().size(),
                sum(pushes),
                slow);
    }

    /**
     * Adds up the push rate samples of all nodes. The lists may differ in length, but all end at
     * the current time. So the samples are matched from the end of each list.
     */
    static List<PushSample> sum(List<PushReport> reports) {
        SortedMap<Integer, PushSample> byAge = new TreeMap<>();
        for (PushReport report : reports) {
            int age = report.samples().size();
            for (PushSample sample : report.samples()) {
                byAge.merge(--age, sample, OverviewEndpoints::plus);
            }
        }
        return List.copyOf(byAge.values()).reversed();
    }

    private static PushSample plus(PushSample one, PushSample other) {
        return new PushSample(
                Math.max(one.atMillis(), other.atMillis()),
                one.perSecond() + other.perSecond(),
                one.missing() + other.missing());
    }

    private ClusterStatus cluster(Request request) {
        var loads = clients.loads();
        Map<NodeAddress, Resources> resources = new HashMap<>();
        for (var one : StageFailures.await(clients.resources())) {
            resources.putIfAbsent(one.node(), Resources.of(one, StageFailures.await(loads)));
        }

        ClusterView.Cluster cluster = view.now();
        var findings = diagnosis.shownTo(counts.access().mayRead(request.caller()));
        Optional<Duration> noLeader = dataAge.withoutLeader();
        Optional<Duration> noDatabase = dataAge.withoutDatabase();
        return new ClusterStatus(
                cluster.standalone(),
                cluster.refusal().map(Fault::message).orElse(null),
                refusals.get().all(),
                cluster.nodes().stream()
                        .map(
                                one ->
                                        ClusterNode.of(
                                                one, cluster.self(), resources.get(one.address())))
                        .toList(),
                findings.stream().map(ClusterStatus.Finding::of).toList(),
                view.whyNoLeader().map(Phrase::chinese),
                noLeader,
                noLeader.map(_ -> dataAge.hasHadLeader()),
                noDatabase,
                noDatabase.map(_ -> dataAge.hasHadDatabase()),
                databaseFor(request.caller()));
    }

    private Optional<String> databaseFor(Caller caller) {
        return database.filter(_ -> counts.access().isAdmin(caller));
    }
}
