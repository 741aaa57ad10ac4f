package dev.pharos.server.service.account;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.ServicesByAddress;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.JsonWord;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.NodeAnswer;
import dev.pharos.server.spi.login.LoginReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the login reports of all nodes. Thread-safe. */
public record LoginReportService(
        AccessControl access,
        ClusterView view,
        Local here,
        LoginReport.Peers peers,
        ServicesByAddress services) {

    private static final Comparator<LoginReport.Client> CLIENTS =
            Comparator.comparing(LoginReport.Client::app)
                    .thenComparing(LoginReport.Client::ip)
                    .thenComparingInt(LoginReport.Client::port)
                    .thenComparing(LoginReport.Client::agent)
                    .thenComparing(LoginReport.Client::user)
                    .thenComparing(one -> one.failure().english());

    private static final Comparator<LoginReport.Entry> ORDER =
            Comparator.comparing(LoginReport.Entry::client, CLIENTS)
                    .thenComparing(LoginReport.Entry::resource)
                    .thenComparing(LoginReport.Entry::action);

    /** The source of this node's report. */
    public record Local(
            MissingRightsLog observed, RefusalLog refused, LoginReport.Mode mode, Executor tasks) {
        public CompletionStage<LoginReport> read(LoginReport.Query query) {
            return CompletableFuture.supplyAsync(() -> report(query), tasks);
        }

        private LoginReport report(LoginReport.Query query) {
            if (query.clears()) {
                observed.clear();
                refused.clear();
            }
            LoginReport report = observed.report(mode);
            return new LoginReport(
                    mode,
                    report.sinceMillis(),
                    report.isTruncated() || refused.isTruncated(),
                    Stream.concat(report.entries().stream(), refused.entries().stream())
                            .filter(
                                    one ->
                                            query.resource()
                                                    .map(one.resource()::equals)
                                                    .orElse(true))
                            .toList());
        }
    }

    /** A {@link LoginReport.Mode}, or {@code UNKNOWN} for a node that has not answered. */
    public enum NodeMode implements JsonWord {
        OFF,
        REPORT_ONLY,
        ENFORCED,
        @JsonEnumDefaultValue
        UNKNOWN
    }

    /**
     * The state of one node's report.
     *
     * @param mode it is unknown if the node has not answered
     * @param since when the node began its report, in milliseconds since 1970, or 0 if the node has
     *     not answered
     * @param truncated whether the node has dropped entries
     */
    public record ReportingNode(String address, NodeMode mode, long since, boolean truncated) {
        static ReportingNode of(NodeAnswer<LoginReport> answer) {
            Optional<LoginReport> report = answer.value();
            return new ReportingNode(
                    answer.address(),
                    report.map(one -> NodeMode.valueOf(one.mode().name())).orElse(NodeMode.UNKNOWN),
                    report.map(LoginReport::sinceMillis).orElse(0L),
                    report.filter(LoginReport::isTruncated).isPresent());
        }

        boolean isComplete() {
            return mode != NodeMode.OFF && mode != NodeMode.UNKNOWN && !truncated;
        }
    }

    /**
     * The reports of all nodes, and their entries without duplicates.
     *
     * @param complete whether the entries include every request that was served without the needed
     *     rights
     */
    @JsonTypeName("LoginReport")
    public record Combined(
            boolean complete, List<ReportingNode> nodes, List<LoginReport.Entry> entries) {}

    /**
     * Asks all nodes, and blocks until they have answered. If {@code clears} is true, they clear
     * their reports first.
     */
    public Combined read(Caller caller, boolean clears) {
        access.requireAdmin(caller, new Phrase("the login report"));
        var answers = askAll(new LoginReport.Query(clears, Optional.empty()));
        if (clears) {
            StageFailures.await(
                    access.audit().record(caller, new Phrase("clear the login report")));
        }

        List<ReportingNode> nodes = answers.stream().map(ReportingNode::of).toList();
        List<LoginReport.Entry> entries = merge(answers);
        var registered = services.find(caller, entries.stream().map(one -> one.client().ip()));
        return new Combined(
                nodes.stream().allMatch(ReportingNode::isComplete),
                nodes,
                entries.stream()
                        .map(one -> one.with(registered.apply(one.client().ip())))
                        .toList());
    }

    /** Returns the refused requests for a service. Blocks until all nodes have answered. */
    public List<LoginReport.Entry> refusals(Caller caller, ServiceName service) {
        access.requireRead(caller, service);
        var query = new LoginReport.Query(false, Optional.of(Resource.of(service).toString()));
        return merge(askAll(query)).stream().filter(one -> one.refused() > 0).toList();
    }

    private List<NodeAnswer<LoginReport>> askAll(LoginReport.Query query) {
        ClusterView.Cluster cluster = view.now();
        return StageFailures.await(
                NodeAnswer.askAll(
                        cluster,
                        id -> id.equals(cluster.self()) ? here.read(query) : peers.ask(id, query)));
    }

    /**
     * Merges equal entries. The entry for a missing login is left out if the same client also lacks
     * a right.
     */
    private static List<LoginReport.Entry> merge(List<NodeAnswer<LoginReport>> nodes) {
        Map<LoginReport.Entry, LoginReport.Entry> merged = new TreeMap<>(ORDER);
        nodes.stream()
                .flatMap(node -> node.value().stream())
                .flatMap(report -> report.entries().stream())
                .forEach(entry -> merged.merge(entry, entry, LoginReportService::latest));
        Set<LoginReport.Client> lackingRights =
                merged.values().stream()
                        .filter(one -> !one.resource().isEmpty())
                        .map(LoginReport.Entry::client)
                        .collect(Collectors.toCollection(() -> new TreeSet<>(CLIENTS)));
        return merged.values().stream()
                .filter(one -> !one.resource().isEmpty() || !lackingRights.contains(one.client()))
                .toList();
    }

    private static LoginReport.Entry latest(LoginReport.Entry first, LoginReport.Entry second) {
        return new LoginReport.Entry(
                first.client(),
                first.action(),
                first.resource(),
                Math.max(first.lastAt(), second.lastAt()),
                first.connected() || second.connected(),
                first.refused() + second.refused());
    }
}
