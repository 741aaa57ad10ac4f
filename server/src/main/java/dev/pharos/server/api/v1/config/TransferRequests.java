package dev.pharos.server.api.v1.config;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.ConfigTransfers.CloneNames;
import dev.pharos.server.api.shared.ConfigTransfers.Selected;
import dev.pharos.server.api.shared.TransferOutcome;
import dev.pharos.server.service.config.ConfigImportService.Progress;
import dev.pharos.server.service.config.ConfigImportService.Target;
import dev.pharos.server.service.config.ConfigSearch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Requests to {@code /v1/cs/configs} that export, import and clone configurations. Source: golden
 * 23-config-v1-import-export.
 */
final class TransferRequests {
    private static final CloneNames NAMES = new CloneNames("cfgId", "group", "dataId");

    private final ConfigTransfers transfers;
    private final Executor blocking;

    /** {@code blocking} runs tasks that may block. */
    TransferRequests(ConfigTransfers transfers, Executor blocking) {
        this.transfers = transfers;
        this.blocking = blocking;
    }

    CompletionStage<HttpResponse> export(ConfigParameters parameters) {
        ConfigSearch search =
                new ConfigSearch(
                        parameters.namespace(),
                        parameters.text("dataId").orElse(""),
                        parameters.text("group").orElse(""),
                        parameters.text("appName").orElse(""),
                        List.of(),
                        List.of(),
                        true);
        List<Long> ids = ids(parameters);
        boolean isSecondForm = parameters.says("exportV2", "true");
        return run(
                () ->
                        transfers
                                .export(
                                        parameters.call(),
                                        parameters.caller(),
                                        ids,
                                        search,
                                        isSecondForm)
                                .withContentType("application/octet-stream;charset=UTF-8"));
    }

    CompletionStage<HttpResponse> importArchive(ConfigParameters parameters) {
        Target target = target(parameters, parameters.text("namespace").orElse(""));
        return run(
                () ->
                        response(
                                "import success",
                                transfers.importArchive(
                                        parameters.call(),
                                        parameters.caller(),
                                        target,
                                        Progress.UNOBSERVED)));
    }

    CompletionStage<HttpResponse> clone(ConfigParameters parameters, List<Selected> selected) {
        Target target = target(parameters, parameters.required("tenant"));
        return run(
                () ->
                        response(
                                "Clone Completed Successfully",
                                transfers.clone(selected, parameters.caller(), target)));
    }

    /** Returns what the body selects, as since 1.2. */
    List<Selected> selected(HttpCall call) {
        return ConfigTransfers.selected(call, NAMES);
    }

    /** Returns what the parameter {@code ids} selects, as in 1.1.3. */
    List<Selected> selected(ConfigParameters parameters) {
        return ids(parameters).stream()
                .map(id -> new Selected(id, Optional.empty(), Optional.empty()))
                .toList();
    }

    private static List<Long> ids(ConfigParameters parameters) {
        return parameters.list("ids").stream()
                .map(id -> ConfigParameters.number("ids", id))
                .toList();
    }

    private static Target target(ConfigParameters parameters, String namespace) {
        Optional<String> policy = parameters.text("policy").filter(name -> !name.isBlank());
        return new Target(
                Namespace.of(namespace),
                ConfigTransfers.policy(policy),
                parameters.text("src_user").orElse(""));
    }

    private CompletionStage<HttpResponse> run(Supplier<HttpResponse> transfer) {
        return CompletableFuture.supplyAsync(transfer, blocking);
    }

    /** A refusal has status 200 too, and a code that consoles have a text for. */
    private static HttpResponse response(String success, TransferOutcome outcome) {
        int code = outcome.refusal().map(TransferRequests::code).orElse(200);
        String message =
                outcome.refusal()
                        .map(TransferRequests::message)
                        .orElseGet(() -> outcome.message(success));
        return ConfigResponses.json(
                JsonWriter.object(
                        json ->
                                json.number("code", code)
                                        .text("message", message)
                                        .object("data", outcome::writeMembers)));
    }

    private static int code(TransferOutcome.Refusal refused) {
        return switch (refused) {
            case NAMESPACE_UNKNOWN -> 100_001;
            case NO_FILE, NO_ZIP, EMPTY -> 100_005;
            case NOTHING_SELECTED -> 100_006;
        };
    }

    private static String message(TransferOutcome.Refusal refused) {
        return switch (refused) {
            case NAMESPACE_UNKNOWN -> "the target namespace does not exist";
            case NO_FILE -> "the request has no file";
            case NO_ZIP -> "the file is no zip";
            case EMPTY -> "no configuration was found";
            case NOTHING_SELECTED -> "no configuration is selected";
        };
    }
}
