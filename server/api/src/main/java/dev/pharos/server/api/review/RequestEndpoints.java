package dev.pharos.server.api.review;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.jsonObject;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.review.ReviewParams.ID;
import static dev.pharos.server.api.review.ReviewParams.REVISION;
import static dev.pharos.server.api.review.ReviewParams.RULE;
import static dev.pharos.server.api.transfer.TransferEndpoints.ARCHIVE;
import static dev.pharos.server.api.transfer.TransferEndpoints.TARGET;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.server.api.config.ConfigBodies;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.api.transfer.ImportPreview;
import dev.pharos.server.api.transfer.ImportRemarks;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.service.review.RequestService.Start;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Manages change requests, which are proposed changes of configurations that users review and
 * publish together. Each endpoint that modifies a change request returns the new state of that
 * change request.
 */
public record RequestEndpoints(
        RequestService requests, ConfigTransfers transfers, ConfigBodies bodies)
        implements Endpoints {

    private static final Param<JsonObject> BODY = jsonObject("note", "changes");

    private static final Param<Predicate<ConfigKey>> FORCE =
            Param.of(
                    text("force").about("accepts content with syntax errors").flag().or(false),
                    text("forceOnly")
                            .about(
                                    "the configurations in which syntax errors are accepted, as a"
                                            + " comma-separated list of GROUP/DATA_ID")
                            .as(CommaList::parse)
                            .or(List.of()),
                    (isAll, names) ->
                            key -> isAll || names.contains(key.group() + "/" + key.dataId()));

    private static final Param<Start> START =
            text("publish")
                    .about("publishes the change request at once if it needs no approval")
                    .flag()
                    .as(isAtOnce -> isAtOnce ? Start.PUBLISH : Start.REVIEW)
                    .optional()
                    .map(start -> start.orElse(Start.REVIEW));

    private static final Param<Optional<Namespace>> LISTED_NAMESPACE =
            text("namespaceId").about("the default is all namespaces").as(Namespace::of).optional();

    private static final Param<Optional<ChangeRequest.Status>> STATUS =
            text("status").oneOf(ChangeRequest.Status.class).optional();

    private static final Param<Boolean> PENDING =
            text("pending")
                    .about("lists only change requests that are waiting for review or publication")
                    .flag()
                    .or(false);

    private static final Param<Integer> SEEN_REVISION =
            text("revision")
                    .about("the revision of the change request that the caller has reviewed")
                    .integer()
                    .required();

    private static final Param<String> NOTE = text("note").or("");
    private static final Param<String> COMMENT = text("text").required();
    private static final Param<String> REASON =
            text("text").about("the reason for the decision").or("");

    private static final Param<String> PLACE =
            text("place")
                    .about(
                            "the configuration or line that the comment refers to, as GROUP/DATA_ID"
                                    + " or GROUP/DATA_ID:LINE")
                    .or("");

    /**
     * A change request that was made from an archive, with the remarks about the archive's files.
     */
    public record ImportedRequest(
            @JsonUnwrapped RequestSummary summary, @JsonUnwrapped ImportRemarks remarks) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Lists change requests, newest first")
                        .atOps("/request/list")
                        .takes(LISTED_NAMESPACE, STATUS, PENDING, PAGE)
                        .answersPage(RequestSummary.class, this::list),
                get(USER, "Shows a change request with its changes and its discussion")
                        .atOps("/request")
                        .takes(ID)
                        .returns(Form.ONE, RequestDetail.class)
                        .blocking(this::show),
                post(USER, "Creates a change request, and optionally publishes it at once")
                        .atOps("/request")
                        .takes(NAMESPACE, START, FORCE, BODY)
                        .reads(Edit.Edits.class)
                        .returns(Form.ONE_OR_NULL, RequestSummary.class)
                        .blocking(this::create),
                post(USER, "Creates a change request from the configurations in a zip file")
                        .atOps("/request/import")
                        .takes(TARGET, NOTE, FORCE, ARCHIVE, EXPECTED)
                        .answers(ImportedRequest.class, this::importArchive),
                post(USER, "Checks whether these changes could be a change request")
                        .atOps("/request/check")
                        .takes(NAMESPACE, FORCE, BODY)
                        .reads(Edit.Edits.class)
                        .confirms(
                                r ->
                                        requests.check(
                                                r.caller(),
                                                EditsJson.read(
                                                        r.get(BODY),
                                                        r.get(NAMESPACE),
                                                        r.get(FORCE)))),
                post(USER, "Checks whether a zip file could be a change request")
                        .atOps("/request/import/check")
                        .takes(TARGET, FORCE, ARCHIVE)
                        .confirms(r -> requests.check(r.caller(), edits(r, preview(r)))),
                put(
                                USER,
                                "Adds changes to a change request, or replaces some of its changes."
                                        + " The change request must then be approved again")
                        .atOps("/request")
                        .takes(ID, FORCE, BODY, EXPECTED)
                        .reads(Edit.Edits.class)
                        .answers(RequestSummary.class, this::revise),
                post(USER, "Comments on a change request")
                        .atOps("/request/comment")
                        .takes(ID, COMMENT, PLACE)
                        .answers(RequestSummary.class, this::comment),
                post(USER, "Approves another user's change request")
                        .atOps("/request/approve")
                        .takes(ID, SEEN_REVISION, REASON)
                        .answers(RequestSummary.class, this::approve),
                post(
                                USER,
                                "Rejects a change request. It stays rejected until its author"
                                        + " revises it")
                        .atOps("/request/reject")
                        .takes(ID, REASON, EXPECTED)
                        .answers(RequestSummary.class, this::reject),
                post(USER, "Closes a change request without publishing it")
                        .atOps("/request/withdraw")
                        .takes(ID, EXPECTED)
                        .answers(RequestSummary.class, step(requests::withdraw)),
                post(USER, "Publishes all changes of a change request atomically")
                        .atOps("/request/publish")
                        .takes(ID, REVISION)
                        .answers(RequestSummary.class, this::publish),
                post(
                                USER,
                                "Rolls back a published change request, by creating a new change"
                                        + " request with the opposite changes. If no approval is"
                                        + " needed, the new change request is published at once")
                        .atOps("/request/rollback")
                        .takes(ID)
                        .answers(RequestSummary.class, step(requests::rollBack)),
                put(
                                USER,
                                "Publishes the changes of a change request as a gray release, or"
                                        + " extends that gray release to more clients")
                        .atOps("/request/gray")
                        .takes(ID, REVISION, RULE, EXPECTED)
                        .answers(RequestSummary.class, this::release),
                delete(USER, "Stops the gray release of a change request")
                        .atOps("/request/gray")
                        .takes(ID, EXPECTED)
                        .answers(RequestSummary.class, step(requests::stopGray)));
    }

    private RequestSummary comment(Request r) {
        return answer(r, requests.comment(r.caller(), r.get(ID), r.get(COMMENT), r.get(PLACE)));
    }

    private RequestSummary approve(Request r) {
        return answer(
                r, requests.approve(r.caller(), r.get(ID), r.get(SEEN_REVISION), r.get(REASON)));
    }

    private RequestSummary reject(Request r) {
        return answer(r, requests.reject(r.caller(), r.get(ID), r.get(REASON)));
    }

    private RequestSummary publish(Request r) {
        return answer(r, requests.publish(r.caller(), r.get(ID), r.get(REVISION)));
    }

    private RequestSummary release(Request r) {
        return answer(r, requests.release(r.caller(), r.get(ID), r.get(REVISION), r.get(RULE)));
    }

    private Page<RequestSummary> list(Request request) {
        Optional<Namespace> namespace = request.get(LISTED_NAMESPACE);
        List<ChangeRequest> found =
                requests.all(request.caller()).stream()
                        .filter(one -> namespace.map(one.namespace()::equals).orElse(true))
                        .filter(one -> request.get(STATUS).map(one.status()::equals).orElse(true))
                        .filter(one -> !request.get(PENDING) || one.status().isPending())
                        .toList();
        return Page.of(found, request.get(PAGE)).map(one -> answer(request, one));
    }

    private HttpResponse show(Request request) {
        ChangeRequest found = requests.get(request.caller(), request.get(ID));
        RequestDetail detail = RequestDetail.of(requests, request.caller(), found);
        return bodies.result(request.call(), found.proposal().bytes(), detail);
    }

    /**
     * Creates a change request. The response has no data if the caller wants to publish
     * immediately, but the edits would change nothing.
     */
    private HttpResponse create(Request request) {
        JsonObject body = request.get(BODY);
        Namespace namespace = request.get(NAMESPACE);
        if (body.objects("changes").isEmpty()) {
            throw Field.invalid("changes", "", new Phrase("a list of changes"));
        }
        String note = body.text("note", "").strip();
        ChangePlanner.Edits edits = EditsJson.read(body, namespace, request.get(FORCE));
        Optional<RequestSummary> created =
                requests.create(request.caller(), namespace, note, edits, request.get(START))
                        .map(one -> answer(request, one));
        return Results.of(json -> json.message("data", created));
    }

    private ImportPreview preview(Request r) {
        return transfers.preview(r.get(ARCHIVE), r.caller(), r.get(TARGET));
    }

    private static ChangePlanner.Edits edits(Request r, ImportPreview preview) {
        return new ChangePlanner.Edits(preview.edits(), r.get(FORCE), true, preview.seen().get());
    }

    private ImportedRequest importArchive(Request r) {
        ImportPreview preview = preview(r);
        Caller caller = r.caller().expecting(ExpectedVersion.ANY);
        Optional<ChangeRequest> created =
                requests.create(
                        caller, r.get(NAMESPACE), r.get(NOTE), edits(r, preview), Start.REVIEW);
        return new ImportedRequest(answer(r, created.orElseThrow()), preview.remarks());
    }

    private RequestSummary revise(Request request) {
        JsonObject body = request.get(BODY);
        return answer(
                request,
                requests.revise(
                        request.caller(),
                        request.get(ID),
                        body.text("note").map(String::strip),
                        namespace -> EditsJson.read(body, namespace, request.get(FORCE))));
    }

    /** Returns the handler for an operation that needs only the id of the change request. */
    private Function<Request, RequestSummary> step(
            BiFunction<Caller, Long, ChangeRequest> operation) {
        return r -> answer(r, operation.apply(r.caller(), r.get(ID)));
    }

    private RequestSummary answer(Request request, ChangeRequest changed) {
        return RequestSummary.of(requests, request.caller(), changed);
    }
}
