package dev.pharos.server.api.asset;

import static dev.pharos.server.api.asset.AssetParams.TAGS;
import static dev.pharos.server.api.asset.AssetParams.VERSION;
import static dev.pharos.server.api.asset.AssetParams.paths;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.asset.Asset;
import dev.pharos.server.service.asset.Asset.Status;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * The endpoints that work the same for skills and for prompts. Pharos has no review pipelines, so a
 * submitted draft is online at once, as in a Nacos without pipelines.
 *
 * @param root the first segment of the paths
 * @param noun the word for an asset in the API documentation
 */
record LifecycleEndpoints(AssetService assets, Param<AssetName> name, String root, String noun)
        implements Endpoints {
    private static final Param<Boolean> MOVES_LATEST = text("updateLatestLabel").flag().or(true);
    private static final Param<String> REQUIRED_VERSION = text("version").required();
    private static final Param<String> LABEL = text("label").required();
    private static final Param<Boolean> IS_WHOLE =
            text("scope").about("skill means the whole skill, even with a version").is("skill");
    private static final Param<Map<String, String>> LABELS =
            text("labels")
                    .about("a JSON object with the version of each label")
                    .<Map<String, String>>as(text -> Json.parameter("labels", text).textMap())
                    .required();

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(USER, "Puts the draft of a " + noun + " online as the latest version")
                        .at(paths(root + "/submit"))
                        .takes(name, VERSION, EXPECTED)
                        .answers(String.class, r -> submit(r, true)),
                post(USER, "Puts the draft of a " + noun + " online")
                        .at(paths(root + "/force-publish"))
                        .takes(name, VERSION, MOVES_LATEST, EXPECTED)
                        .answers(String.class, r -> submit(r, r.get(MOVES_LATEST))),
                post(USER, "Makes a submitted version of a " + noun + " the latest version")
                        .at(paths(root + "/publish"))
                        .takes(name, REQUIRED_VERSION, MOVES_LATEST, EXPECTED)
                        .blocking(r -> change(r, asset -> publish(r, asset))),
                post(USER, "Lets clients get a version of a " + noun + " again")
                        .at(paths(root + "/online"))
                        .takes(name, VERSION, IS_WHOLE, EXPECTED)
                        .blocking(r -> change(r, asset -> withStatus(r, asset, Status.ONLINE))),
                post(USER, "Hides a version of a " + noun + " from clients")
                        .at(paths(root + "/offline"))
                        .takes(name, VERSION, IS_WHOLE, EXPECTED)
                        .blocking(r -> change(r, asset -> withStatus(r, asset, Status.OFFLINE))),
                put(USER, "Replaces the labels of a " + noun)
                        .at(paths(root + "/labels"))
                        .takes(name, LABELS, EXPECTED)
                        .blocking(r -> change(r, asset -> asset.withLabels(r.get(LABELS)))),
                put(USER, "Moves one label of a " + noun + " to an online version")
                        .at(paths(root + "/label"))
                        .takes(name, LABEL, REQUIRED_VERSION, EXPECTED)
                        .confirms(this::moveLabel),
                delete(USER, "Removes one label of a " + noun)
                        .at(paths(root + "/label"))
                        .takes(name, LABEL, EXPECTED)
                        .confirms(r -> change(r, asset -> asset.withoutLabel(r.get(LABEL)))),
                put(USER, "Replaces the tags of a " + noun)
                        .at(paths(root + "/biz-tags"))
                        .takes(name, TAGS, EXPECTED)
                        .blocking(this::replaceTags),
                delete(USER, "Removes an offline version or the draft of a " + noun)
                        .at(paths(root + "/version"))
                        .takes(name, REQUIRED_VERSION, EXPECTED)
                        .blocking(r -> change(r, asset -> asset.without(r.get(REQUIRED_VERSION)))),
                delete(USER, "Removes the draft of a " + noun)
                        .at(paths(root + "/draft"))
                        .takes(name, EXPECTED)
                        .blocking(r -> change(r, Asset::withoutDraft)));
    }

    HttpResponse changeDetails(Request request, UnaryOperator<Asset.Details> change) {
        return change(request, asset -> asset.withDetails(change));
    }

    HttpResponse change(Request request, UnaryOperator<Asset> change) {
        assets.change(request.aiCaller(), request.get(name), change);
        return Results.ok();
    }

    /**
     * Removes all versions. Refuses a request that names a version, because the caller probably
     * wants to remove only that version.
     */
    HttpResponse remove(Request request) {
        if (request.get(VERSION).isPresent()) {
            throw Field.invalid(
                    "version",
                    request.get(VERSION).get(),
                    new Phrase(
                            "no version, because this request removes all versions;"
                                    + " to remove one version, add /version to the path"));
        }
        assets.remove(request.aiCaller(), request.get(name));
        return Results.ok();
    }

    private HttpResponse moveLabel(Request request) {
        return change(
                request,
                asset -> asset.withLabel(request.get(LABEL), request.get(REQUIRED_VERSION)));
    }

    private HttpResponse replaceTags(Request request) {
        return changeDetails(request, one -> one.describedAs(Optional.empty(), request.get(TAGS)));
    }

    /**
     * Puts the draft online, and returns its version. The first online version is always the
     * latest.
     */
    private String submit(Request request, boolean movesLatest) {
        AtomicReference<String> number = new AtomicReference<>("");
        assets.change(
                request.aiCaller(),
                request.get(name),
                asset -> {
                    Asset submitted = asset.submit(request.get(VERSION));
                    number.set(submitted.latest().orElseThrow());
                    return asset.latest()
                            .filter(
                                    former ->
                                            !movesLatest
                                                    && asset.numbers(Status.ONLINE)
                                                            .contains(former))
                            .map(former -> submitted.withLabel(Asset.LATEST, former))
                            .orElse(submitted);
                });
        return number.get();
    }

    private static Asset publish(Request request, Asset asset) {
        Asset online = asset.withStatus(request.get(REQUIRED_VERSION), Status.ONLINE);
        return request.get(MOVES_LATEST)
                ? online.withLabel(Asset.LATEST, request.get(REQUIRED_VERSION))
                : online;
    }

    /** Without a version, the request is about the whole skill. A prompt has no such switch. */
    private Asset withStatus(Request request, Asset asset, Status status) {
        Optional<String> version = request.get(VERSION).filter(_ -> !request.get(IS_WHOLE));
        if (version.isEmpty() && request.get(name).kind() == Kind.SKILL) {
            return asset.withDetails(one -> one.withEnable(status == Status.ONLINE));
        }
        return asset.withStatus(
                version.orElseThrow(() -> Field.invalid("version", "", new Phrase("a value"))),
                status);
    }
}
