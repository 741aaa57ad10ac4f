package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.blocking;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.ConfigTransfers.CloneNames;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.service.config.ConfigImportService.Progress;
import dev.pharos.server.service.config.ConfigImportService.Target;
import dev.pharos.server.service.config.ConfigSearch;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code cs/config}: export, import and clone. */
final class TransferRoutes {
    private final ConfigTransfers transfers;

    TransferRoutes(ConfigV3.Services services) {
        this.transfers = services.transfers();
    }

    /** Returns the routes of the admin API. */
    List<Route> admin(String base) {
        return List.of(
                export(base + "/config/export"),
                importing(base + "/config/import"),
                cloning(
                        base + "/config/clone",
                        "namespaceId",
                        new CloneNames("configId", "targetGroupName", "targetDataId")));
    }

    /** Returns the routes of the console API. */
    List<Route> console(String base) {
        return List.of(
                export(base + "/config/export2"),
                importing(base + "/config/import"),
                cloning(
                        base + "/config/clone",
                        "targetNamespaceId",
                        new CloneNames("cfgId", "group", "dataId")));
    }

    private Route export(String path) {
        return blocking("GET", path, this::export).taking("ids, or " + ConfigRoutesV3.CRITERIA);
    }

    private Route importing(String path) {
        return blocking("POST", path, this::importArchive)
                .taking("multipart file*, namespaceId, policy, srcUser");
    }

    private Route cloning(String path, String namespace, CloneNames names) {
        return blocking("POST", path, call -> clone(call, namespace, names))
                .taking(
                        namespace
                                + "*, policy, srcUser; JSON body [{"
                                + names.id()
                                + ", "
                                + names.group()
                                + ", "
                                + names.dataId()
                                + "}]");
    }

    private CompletionStage<HttpResponse> export(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigSearch search = ConfigRoutesV3.search(fields, true);
        return completedStage(
                transfers.export(call, fields.caller(), fields.numbers("ids"), search, true));
    }

    private CompletionStage<HttpResponse> importArchive(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Target target = target(fields, fields.namespace());
        return completedStage(
                transfers
                        .importArchive(call, fields.caller(), target, Progress.UNOBSERVED)
                        .response());
    }

    private CompletionStage<HttpResponse> clone(HttpCall call, String namespace, CloneNames names) {
        RequestFields fields = new RequestFields(call);
        Target target = target(fields, Namespace.of(fields.required(namespace)));
        return completedStage(
                transfers
                        .clone(ConfigTransfers.selected(call, names), fields.caller(), target)
                        .response());
    }

    private static Target target(RequestFields fields, Namespace namespace) {
        String user = fields.text("srcUser").or(() -> fields.text("src_user")).orElse("");
        return new Target(namespace, ConfigTransfers.policy(fields.text("policy")), user);
    }
}
