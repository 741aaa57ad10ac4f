package dev.pharos.server.api.console;

import static dev.pharos.server.api.http.Route.prompt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.ResultErrors;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.AuditService;
import dev.pharos.server.service.config.ConfigImportService.Target;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.ClientDirectory.PushReport;
import dev.pharos.server.spi.ClientDirectory.PushSample;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.Findings;
import dev.pharos.server.spi.Subscriber;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /v3/console/ops}: what the web console shows and the interface of Nacos does not tell. */
public final class ConsoleApi {
    /**
     * Sources of what is shown.
     *
     * @param configCount number of configurations in all namespaces
     * @param tasks runs what may block
     */
    public record Services(
            ServiceCatalogService catalog,
            InstanceService instances,
            ConsoleConfigRoutes configs,
            ConsoleServiceRoutes services,
            IntSupplier configCount,
            ClusterView cluster,
            Supplier<WriteRefusals> refusals,
            ClientDirectory clients,
            Findings findings,
            ChangeStreams changes,
            AccountService accounts,
            AuditService audit,
            ConfigTransfers transfers,
            Executor tasks) {}

    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApi.class);
    private static final ErrorResponder ERRORS = new ResultErrors();

    private final Services services;

    /** Held by an import, since its archive stays in memory until its end. */
    private final Semaphore importing = new Semaphore(1);

    public ConsoleApi(Services services) {
        this.services = services;
    }

    /** Returns the routes. {@code context} is the path before {@code /v3}. */
    public Section section(String context) {
        String base = context + "/v3/console/ops";
        List<Route> routes =
                List.of(
                        prompt("GET", base + "/events", _ -> services.changes().open()),
                        prompt("GET", base + "/overview", _ -> overview()),
                        prompt("GET", base + "/cluster", _ -> cluster()),
                        prompt(
                                        "GET",
                                        base + "/clients",
                                        new ClientSearch(services.clients(), services.instances())
                                                ::find)
                                .taking("search, pageNo, pageSize"),
                        prompt("POST", base + "/config/import", this::importArchive)
                                .taking("multipart file*, namespaceId, policy"),
                        prompt("GET", base + "/rights", this::rights),
                        Route.blocking("GET", base + "/audit", this::audit)
                                .taking("user, text, subject, pageNo, pageSize"));
        return new Section(
                base,
                Stream.of(
                                routes,
                                services.configs().routes(base + "/config"),
                                services.services().routes(base))
                        .flatMap(List::stream)
                        .toList(),
                ERRORS);
    }

    private CompletionStage<HttpResponse> overview() {
        ClientDirectory clients = services.clients();
        return clients.programs("")
                .thenCombine(
                        clients.pushes(),
                        (programs, pushes) ->
                                Results.object(
                                        json -> {
                                            writeCounts(json);
                                            json.number("clients", programs.size());
                                            Results.items(
                                                    json,
                                                    "pushes",
                                                    sum(pushes),
                                                    ConsoleApi::writeSample);
                                            Results.items(
                                                    json,
                                                    "slow",
                                                    pushes.stream()
                                                            .flatMap(one -> one.slow().stream())
                                                            .distinct()
                                                            .toList(),
                                                    ConsoleApi::writeClient);
                                        }));
    }

    /** Adds up the samples of all nodes, the newest ones first, since some run for longer. */
    static List<PushSample> sum(List<PushReport> reports) {
        List<PushSample> newestFirst = new ArrayList<>();
        int longest = reports.stream().mapToInt(one -> one.samples().size()).max().orElse(0);
        for (int age = 1; age <= longest; age++) {
            long at = 0;
            double perSecond = 0;
            long missing = 0;
            for (PushReport report : reports) {
                List<PushSample> samples = report.samples();
                if (age <= samples.size()) {
                    PushSample sample = samples.get(samples.size() - age);
                    at = Math.max(at, sample.atMillis());
                    perSecond += sample.perSecond();
                    missing += sample.missing();
                }
            }
            newestFirst.add(new PushSample(at, perSecond, missing));
        }
        return newestFirst.reversed();
    }

    private void writeCounts(JsonWriter json) {
        ServiceCatalogService.Counts counts = services.catalog().counts();
        json.number("services", counts.services())
                .number("instances", counts.instances())
                .number("configs", services.configCount().getAsInt());
    }

    private static void writeSample(JsonWriter json, PushSample sample) {
        json.number("at", sample.atMillis())
                .number("perSecond", sample.perSecond())
                .number("missing", sample.missing());
    }

    static void writeClient(JsonWriter json, Subscriber client) {
        json.text("ip", client.ip())
                .number("port", client.port())
                .text("app", client.app())
                .text("agent", client.agent());
    }

    private CompletionStage<HttpResponse> cluster() {
        ClientDirectory clients = services.clients();
        return clients.resources()
                .thenCombine(
                        clients.loads(),
                        (resources, loads) -> {
                            var nodes = new NodeStatusJson(resources, loads);
                            return Results.object(
                                    json -> {
                                        nodes.write(json, services.cluster().now());
                                        services.refusals().get().write(json);
                                        Results.items(
                                                json,
                                                "findings",
                                                services.findings().now(),
                                                ConsoleApi::writeFinding);
                                    });
                        });
    }

    private static void writeFinding(JsonWriter json, Findings.Finding finding) {
        json.text("name", finding.name())
                .text("place", finding.place())
                .text("cause", finding.cause())
                .text("remedy", finding.remedy());
    }

    private CompletionStage<HttpResponse> rights(HttpCall call) {
        AccountService.Rights rights = services.accounts().rights(new RequestFields(call).caller());
        return completedStage(
                Results.object(
                        json -> {
                            json.text("username", rights.user()).flag("isAdmin", rights.isAdmin());
                            Results.items(
                                    json,
                                    "permissions",
                                    rights.permissions(),
                                    (members, one) ->
                                            members.text("role", one.role())
                                                    .text("resource", one.resource())
                                                    .text("action", one.action()));
                        }));
    }

    /** Returns the audit trail, newest entry first. */
    private CompletionStage<HttpResponse> audit(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        var filter =
                new AuditService.Filter(
                        fields.text("user", ""),
                        fields.text("text", ""),
                        fields.text("subject", ""));
        List<AuditService.Change> trail = services.audit().changes(fields.caller(), filter);
        return completedStage(
                Results.page(
                        Page.of(trail, fields.page()),
                        (json, entry) ->
                                json.text("number", entry.id())
                                        .number("at", entry.atMillis())
                                        .text("user", entry.author().user())
                                        .text("ip", entry.author().ip())
                                        .text("change", entry.change())));
    }

    /** Imports an archive, and answers with a stream of its progress. */
    private CompletionStage<HttpResponse> importArchive(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Caller caller = fields.caller();
        Target target =
                new Target(fields.namespace(), ConfigTransfers.policy(fields.text("policy")), "");
        if (!importing.tryAcquire()) {
            throw new FaultException(
                    new Fault.Unavailable(
                            "another import is in progress at this node",
                            "try again when it has ended"));
        }
        ImportStream stream = new ImportStream();
        services.tasks()
                .execute(
                        () -> {
                            String result = importArchive(call, caller, target, stream);
                            importing.release();
                            stream.finish(result);
                        });
        return completedStage(ChangeStreams.response(stream));
    }

    private String importArchive(HttpCall call, Caller caller, Target target, ImportStream stream) {
        HttpResponse response;
        try {
            response = services.transfers().importArchive(call, caller, target, stream).response();
        } catch (FaultException e) {
            response = ERRORS.response(call, e);
        } catch (RuntimeException e) {
            LOG.error("import failed namespace={}", target.namespace(), e);
            response = ERRORS.response(call, e);
        }
        return new String(response.body(), UTF_8);
    }
}
