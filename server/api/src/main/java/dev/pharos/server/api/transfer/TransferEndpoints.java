package dev.pharos.server.api.transfer;

import static dev.pharos.server.api.config.ConfigParams.APP;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.text;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.config.ConfigParams;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.transfer.ConfigTransfers.Selected;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.transfer.ConfigImportService.ImportPolicy;
import dev.pharos.server.service.config.transfer.ConfigImportService.Progress;
import dev.pharos.server.service.config.transfer.ConfigImportService.Target;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Exports, imports and clones configurations, with the APIs of Nacos 2.5.1 and 3.0.3.
 *
 * @param tasks runs the blocking work of API v1. In that API, these operations use the path {@code
 *     /v1/cs/configs}, whose handlers must not block.
 */
public record TransferEndpoints(ConfigTransfers transfers, Executor tasks) implements Endpoints {
    private static final String V1 = "/v1/cs/configs";
    private static final int METADATA_INVALID_V1 = 100_002;

    public static final Param<Optional<HttpCall.Upload>> ARCHIVE = Field.file("file").optional();
    private static final Param<ImportPolicy> POLICY =
            policy(new Phrase("ABORT, SKIP or OVERWRITE"), "ABORT", "SKIP", "OVERWRITE");
    private static final Param<ImportPolicy> OWN_POLICY =
            policy(
                    new Phrase("ABORT, SKIP, OVERWRITE or RECOVER"),
                    "ABORT",
                    "SKIP",
                    "OVERWRITE",
                    "RECOVER");

    /** The destination of an import or a clone in Pharos' own API. */
    public static final Param<Target> TARGET =
            Param.of(
                    NAMESPACE,
                    OWN_POLICY,
                    (namespace, policy) -> new Target(namespace, policy, "", false));

    private static final Param<String> AUTHOR =
            text("srcUser").formerly("src_user").or("").in(CONFIG_V1, text("src_user").or(""));
    private static final Param<Target> IMPORT_TARGET =
            Param.of(
                    NAMESPACE.in(
                            CONFIG_V1, text("namespace").as(Namespace::of).or(Namespace.PUBLIC)),
                    POLICY,
                    AUTHOR,
                    Target::new);
    private static final Param<Target> CLONE_TARGET =
            Param.of(
                    Field.raw("namespaceId")
                            .required()
                            .in(CONFIG_V1, text("tenant").required())
                            .in(Api.CONSOLE_V3, Field.raw("targetNamespaceId").required())
                            .map(Namespace::of),
                    POLICY,
                    AUTHOR,
                    Target::new);
    private static final Param<Optional<Namespace>> CLONE_SOURCE =
            text("sourceNamespaceId")
                    .about("if given, the ids of other namespaces are ignored")
                    .nonBlank()
                    .as(Namespace::of)
                    .optional();
    private static final Param<List<Selected>> SELECTED =
            selection("cfgId", "group", "dataId")
                    .in(Api.ADMIN_V3, selection("configId", "targetGroupName", "targetDataId"));

    private static final Param<List<Long>> IDS = Field.list("ids").longIntegers().or(List.of());
    private static final Param<ConfigSearch> SEARCH_V1 =
            Param.of(
                    NAMESPACE,
                    text("dataId").or(""),
                    text("group").or(""),
                    APP,
                    (namespace, dataId, group, app) ->
                            new ConfigSearch(
                                    namespace, dataId, group, app, List.of(), List.of(), true));
    private static final Param<ConfigSearch> SEARCH =
            ConfigParams.searchV3(Param.of(_ -> true)).in(CONFIG_V1, SEARCH_V1);

    @Override
    public List<Endpoint> endpoints() {
        Endpoint.Start export =
                get(
                        USER,
                        "Exports configurations as a zip file. If no ids are given, exports"
                                + " the configurations that match the search parameters");
        Param<Boolean> isClone = text("clone").is("true");
        return List.of(
                export.at("/v3/admin/cs/config/export", "/v3/console/cs/config/export2")
                        .takes(SEARCH, IDS, ConfigParams.NAMESPACE_OF_IDS)
                        .blocking(request -> export(request, true)),
                export.at(V1)
                        .when(text("exportV2").is("true"))
                        .takes(SEARCH, IDS, ConfigParams.NAMESPACE_OF_IDS)
                        .async(request -> supplyAsync(() -> export(request, true), tasks)),
                get(
                                USER,
                                "Exports configurations as a zip file in Nacos' older format, which"
                                        + " does not include the types of the configurations")
                        .at(V1)
                        .when(text("export").is("true"))
                        .takes(SEARCH, IDS, ConfigParams.NAMESPACE_OF_IDS)
                        .async(request -> supplyAsync(() -> export(request, false), tasks)),
                post(USER, "Imports configurations from a zip file")
                        .at("/v3/admin/cs/config/import", "/v3/console/cs/config/import")
                        .takes(IMPORT_TARGET, ARCHIVE)
                        .blocking(request -> respond(request, importArchive(request))),
                post(USER, "Imports configurations from a zip file")
                        .at(V1)
                        .when(text("import").is("true"))
                        .takes(IMPORT_TARGET, ARCHIVE)
                        .async(this::importV1),
                post(USER, "Copies configurations to a namespace, optionally under new names")
                        .at("/v3/admin/cs/config/clone", "/v3/console/cs/config/clone")
                        .takes(CLONE_TARGET, SELECTED, CLONE_SOURCE)
                        .blocking(r -> respond(r, clone(r, r.get(SELECTED)))),
                post(USER, "Copies configurations to a namespace, optionally under new names")
                        .at(V1)
                        .when(isClone)
                        .takes(SELECTED, CLONE_TARGET, CLONE_SOURCE)
                        .async(request -> cloneV1(request, request.get(SELECTED))),
                get(
                                USER,
                                "Copies configurations to a namespace. This is the form of the call"
                                        + " that Nacos 1.1.3 uses")
                        .at(V1)
                        .when(isClone)
                        .changesOnGet()
                        .takes(IDS, CLONE_TARGET, CLONE_SOURCE)
                        .async(this::cloneByIds));
    }

    private CompletionStage<HttpResponse> importV1(Request request) {
        return supplyAsync(() -> importResponseV1(request), tasks);
    }

    /**
     * Answers an incomplete entry in the metadata file with a result in JSON, as Nacos 2.5.1 does.
     * A file with the wrong structure gets an HTTP error, also as in Nacos.
     */
    private HttpResponse importResponseV1(Request request) {
        try {
            return importArchive(request).responseV1("import success");
        } catch (FaultException e) {
            if (e.fault() instanceof Fault.Invalid invalid
                    && invalid.topic() == Fault.Topic.INCOMPLETE_ENTRY) {
                return ConfigResponses.result(
                        200,
                        METADATA_INVALID_V1,
                        invalid.message(),
                        json -> json.object("data", _ -> {}));
            }
            throw e;
        }
    }

    private HttpResponse export(Request request, boolean isSecondForm) {
        HttpResponse zip =
                transfers.export(
                        request.call(),
                        request.caller(),
                        request.get(IDS),
                        request.get(ConfigParams.NAMESPACE_OF_IDS),
                        request.get(SEARCH),
                        isSecondForm);
        return request.api() == CONFIG_V1
                ? zip.withContentType("application/octet-stream;charset=UTF-8")
                : zip;
    }

    private TransferOutcome importArchive(Request request) {
        return transfers.importArchive(
                request.get(ARCHIVE),
                request.caller(),
                request.get(IMPORT_TARGET),
                Progress.UNOBSERVED);
    }

    private TransferOutcome clone(Request request, List<Selected> selected) {
        return transfers.clone(
                selected, request.get(CLONE_SOURCE), request.caller(), request.get(CLONE_TARGET));
    }

    private CompletionStage<HttpResponse> cloneByIds(Request request) {
        return cloneV1(
                request,
                request.get(IDS).stream()
                        .map(id -> new Selected(id, Optional.empty(), Optional.empty()))
                        .toList());
    }

    private CompletionStage<HttpResponse> cloneV1(Request request, List<Selected> selected) {
        return supplyAsync(
                () -> clone(request, selected).responseV1("Clone Completed Successfully"), tasks);
    }

    /**
     * Returns a parameter that reads a list of configurations from the JSON body. {@code id},
     * {@code group} and {@code dataId} are the names of the JSON fields to read.
     */
    private static Param<List<Selected>> selection(String id, String group, String dataId) {
        Function<JsonObject, Selected> selected =
                one ->
                        new Selected(
                                one.number(id, 0),
                                one.text(group).filter(name -> !name.isBlank()),
                                one.text(dataId).filter(name -> !name.isBlank()));
        return Field.jsonArray(id, group, dataId)
                .map(body -> Json.parseObjects(body).stream().map(selected).toList());
    }

    private static Param<ImportPolicy> policy(Phrase expected, String... names) {
        return text("policy")
                .known(names)
                .about("what to do if a configuration already exists")
                .nonBlank()
                .as(
                        name -> {
                            if (!List.of(names).contains(name)) {
                                throw Field.invalid("policy", name, expected);
                            }
                            return ImportPolicy.valueOf(name);
                        })
                .or(ImportPolicy.ABORT);
    }

    private static HttpResponse respond(Request request, TransferOutcome outcome) {
        return outcome.response(request.call().wantsCodedErrors());
    }
}
