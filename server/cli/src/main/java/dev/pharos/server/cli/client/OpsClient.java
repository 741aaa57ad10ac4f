package dev.pharos.server.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.config.GrayListEndpoints.GrayConfig;
import dev.pharos.server.api.console.ConsoleConfigEndpoints.GrayVersion;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.Messages;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.ProtectionEndpoints.CheckedNamespace;
import dev.pharos.server.api.review.ProtectionEndpoints.ProtectionStatus;
import dev.pharos.server.api.review.RequestDetail;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A client for the operators' API, which covers change requests, protection, gray releases and
 * delivery.
 *
 * @param suggestions completes the words of a command to a command line for this node
 * @param base the prefix of all paths
 */
public record OpsClient(NodeClient node, UnaryOperator<String> suggestions, String base) {
    private static final String OPS = "/v3/admin/ops";
    private static final String CHECK_REQUESTS = "request list --all";

    /**
     * The maximum size of a request body that this client sends. If a body is far too large, the
     * node closes the connection without an answer. The command would then not know whether the
     * change was made.
     */
    private static final int BODY_BYTES_MAX = 12 << 20;

    public OpsClient(NodeClient node, UnaryOperator<String> suggestions) {
        this(node, suggestions, OPS);
    }

    /** Returns a client for the account API, whose answers have the same format. */
    public OpsClient forAccounts() {
        return new OpsClient(node, suggestions, "/v3/auth");
    }

    /** Returns a complete command line for this node, which the user can copy from a message. */
    public String command(String words) {
        return suggestions.apply(words);
    }

    /** Returns a client for the endpoints that exist only in the console's API. */
    public OpsClient forConsole() {
        return new OpsClient(node, suggestions, "/v3/console/ops");
    }

    /** Returns the request parameters that identify a configuration. */
    public static Map<String, String> parameters(ConfigKey key) {
        Map<String, String> names = Map.of("groupName", key.group(), "dataId", key.dataId());
        return Forms.with(names, "namespaceId", key.namespace().id());
    }

    /** Sends a GET request, and returns the {@code data} object of the answer. */
    public JsonObject read(String path, Map<String, String> query) throws IOException {
        return node.data(find(path, query));
    }

    /** Sends a GET request, and returns the {@code data} list of the answer. */
    public List<JsonObject> list(String path) throws IOException {
        return find(path, Map.of()).objects("data");
    }

    /** Returns the namespaces that check the syntax. */
    public List<CheckedNamespace> syntaxChecked() throws IOException {
        return find("/namespace/syntax-check", Map.of()).list("data", CheckedNamespace.class);
    }

    public List<ProtectionStatus> protections() throws IOException {
        return find("/namespace/protection", Map.of()).list("data", ProtectionStatus.class);
    }

    /**
     * Returns the internal configurations of a namespace with their owners. The result is empty for
     * a caller who may not use the console's API.
     */
    public Map<ConfigName, InternalConfig> internalConfigs(String namespace) throws IOException {
        String path = forConsole().base + "/config/list";
        Map<String, String> search = Map.of("namespaceId", namespace, "internal", "true");
        List<JsonObject> found =
                NodeClient.pages(
                        search,
                        Integer.MAX_VALUE,
                        query -> {
                            NodeClient.Response response = node.find(path, query);
                            return response.isSuccess()
                                    ? node.data(envelope(response)).objects("pageItems")
                                    : List.of();
                        });
        Map<ConfigName, InternalConfig> owners = new LinkedHashMap<>();
        found.forEach(
                one ->
                        one.object("stores")
                                .ifPresent(
                                        owner ->
                                                owners.put(
                                                        one.as(ConfigName.class),
                                                        owner.as(InternalConfig.class))));
        return owners;
    }

    /** Returns the gray releases of a configuration, with their contents. */
    public List<GrayVersion> grayVersions(ConfigKey key) throws IOException {
        return forConsole().find("/config/gray", parameters(key)).list("data", GrayVersion.class);
    }

    /** Reads a paged list, and returns at most {@code limit} items. */
    public <T> List<T> pages(String path, Map<String, String> search, int limit, Class<T> type)
            throws IOException {
        return NodeClient.pages(search, limit, query -> read(path, query).list("pageItems", type));
    }

    /** Returns a change request, or empty if it does not exist. */
    public Optional<RequestDetail> findRequest(long id) throws IOException {
        NodeClient.Response response = node.find(base + "/request", Forms.with(Map.of(), "id", id));
        return response.status() == HttpURLConnection.HTTP_NOT_FOUND && !isUnknownPath(response)
                ? Optional.empty()
                : Optional.of(node.data(envelope(response)).as(RequestDetail.class));
    }

    /** Works like {@link #findRequest}, but fails if the change request does not exist. */
    public RequestDetail request(long id) throws IOException {
        return read("/request", Forms.with(Map.of(), "id", id)).as(RequestDetail.class);
    }

    /**
     * Performs an action such as approve or publish on a change request, and returns the updated
     * request.
     */
    public RequestSummary step(String method, String step, long id, Map<String, String> others)
            throws IOException {
        Map<String, String> form = Forms.with(others, "id", id);
        return summary(change(method, "/request/" + step, form, CHECK_REQUESTS));
    }

    /**
     * Sends a change, and returns the whole answer, including its envelope.
     *
     * @param check a command that shows whether the change was made. The error message suggests
     *     this command if the outcome is unknown.
     */
    public JsonObject change(String method, String path, Map<String, String> form, String check)
            throws IOException {
        boolean hasBody = !method.equals("DELETE");
        byte[] body = hasBody ? Forms.encode(form).getBytes(UTF_8) : new byte[0];
        return send(method, path, hasBody ? Map.of() : form, Forms.TYPE, body, check);
    }

    /** Works like {@link #change}, but returns the {@code data} object of the answer. */
    public JsonObject call(String method, String path, Map<String, String> form, String check)
            throws IOException {
        return change(method, path, form, check).object("data").orElseThrow();
    }

    /** Returns whether the user needs the approval of a second user to write in a namespace. */
    public boolean needsApproval(Namespace namespace) throws IOException {
        return protections().stream()
                .anyMatch(one -> one.namespaceId().equals(namespace) && !one.exempt());
    }

    /**
     * Fails if the user needs an approval to write to the namespace. The node would refuse the
     * write too, but failing here lets each command add its own advice to the error.
     */
    public void requireUnprotected(Namespace namespace, Phrase remedy) throws IOException {
        if (needsApproval(namespace)) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was changed: {namespace} is protected, so a second"
                                            + " user has to approve ({remedy})")
                            .with("namespace", namespace.id())
                            .with("remedy", remedy));
        }
    }

    /**
     * Creates a change request for review.
     *
     * @param force the request parameters that make the node accept contents with syntax errors
     */
    public RequestSummary propose(
            Namespace namespace, String note, List<Edit> edits, Map<String, String> force)
            throws IOException {
        Map<String, String> query = Forms.with(force, "namespaceId", namespace.id());
        return summary(sendEdits("POST", query, Optional.of(note), edits));
    }

    /**
     * Publishes the edits as one change request and returns it. The result is empty if the edits
     * change nothing.
     */
    public Optional<RequestSummary> publish(
            Namespace namespace, String note, List<Edit> edits, Map<String, String> force)
            throws IOException {
        Map<String, String> query =
                Forms.with(Forms.with(force, "namespaceId", namespace.id()), "publish", true);
        return sendEdits("POST", query, Optional.of(note), edits)
                .object("data")
                .map(data -> data.as(RequestSummary.class));
    }

    /**
     * Adds edits to a change request. A new edit replaces an earlier edit of the same
     * configuration.
     */
    public RequestSummary revise(
            long id, Optional<String> note, List<Edit> edits, Map<String, String> force)
            throws IOException {
        return summary(sendEdits("PUT", Forms.with(force, "id", id), note, edits));
    }

    private RequestSummary summary(JsonObject envelope) throws IOException {
        return node.data(envelope).as(RequestSummary.class);
    }

    /** Works like {@link #change}, for a POST request with a JSON body. */
    public JsonObject post(String path, Map<String, String> query, Record body, String check)
            throws IOException {
        return send(
                "POST",
                path,
                query,
                "application/json",
                Messages.mapper().writeValueAsBytes(body),
                check);
    }

    /** Uploads a zip file, and returns the {@code data} object of the answer. */
    public JsonObject upload(String path, Map<String, String> query, byte[] zip)
            throws IOException {
        Forms.Upload upload = Forms.upload(zip);
        return node.data(send("POST", path, query, upload.type(), upload.body(), CHECK_REQUESTS));
    }

    private JsonObject sendEdits(
            String method, Map<String, String> query, Optional<String> note, List<Edit> edits)
            throws IOException {
        return send(
                method, "/request", query, "application/json", body(note, edits), CHECK_REQUESTS);
    }

    /** Throws if the node would refuse these edits, so that a preview promises nothing wrong. */
    public void check(Namespace namespace, List<Edit> edits, Map<String, String> force)
            throws IOException {
        Map<String, String> query = Forms.with(force, "namespaceId", namespace.id());
        check("/request/check", query, "application/json", body(Optional.empty(), edits));
    }

    /** Throws if the node would refuse a change request with the contents of a zip file. */
    public void checkImport(Map<String, String> query, byte[] zip) throws IOException {
        Forms.Upload upload = Forms.upload(zip);
        check("/request/import/check", query, upload.type(), upload.body());
    }

    private void check(String path, Map<String, String> query, String type, byte[] body)
            throws IOException {
        NodeClient.Response response = node.change("POST", base + path, query, type, body);
        if (!isUnknownPath(response)) {
            var _ = accepted(response);
        }
    }

    private static byte[] body(Optional<String> note, List<Edit> edits) throws IOException {
        byte[] body = Messages.mapper().writeValueAsBytes(new Edit.Edits(note, edits));
        if (edits.size() > ChangePlanner.CHANGES_MAX || body.length > BODY_BYTES_MAX) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was changed: {count} {count:change|changes} of {bytes}"
                                            + " bytes in total are too much for one request"
                                            + " (expected: at most {limit} changes and 12 MB at"
                                            + " once); split them into smaller batches")
                            .with("count", edits.size())
                            .with("bytes", body.length)
                            .with("limit", ChangePlanner.CHANGES_MAX));
        }
        return body;
    }

    private JsonObject send(
            String method,
            String path,
            Map<String, String> query,
            String type,
            byte[] body,
            String check)
            throws IOException {
        NodeClient.Response response;
        try {
            response = node.change(method, base + path, query, type, body);
        } catch (NodeClient.OutcomeUnknownException e) {
            throw new PhrasedException(outcomeUnknown(check, e.phrase()), e);
        }
        // After a 504 or 502, it is unknown whether the change was made. For example, a proxy
        // answers 502 if the node stops while it makes the change.
        if (response.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT
                || response.status() == HttpURLConnection.HTTP_BAD_GATEWAY) {
            throw new PhrasedException(outcomeUnknown(check, node.refused(response).phrase()));
        }
        if (response.status() == HttpURLConnection.HTTP_CONFLICT && path.equals("/request")) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was changed: {reason}; check the current"
                                            + " configurations, and try again")
                            .with("reason", node.refused(response).phrase()));
        }
        return accepted(response);
    }

    private JsonObject accepted(NodeClient.Response response) throws IOException {
        if (response.body().contains(ChangePlanner.PARSES_OR_FORCE.english())) {
            throw new PhrasedException(withForceOptions(node.refused(response).phrase()));
        }
        return envelope(response);
    }

    private Phrase outcomeUnknown(String check, Phrase reason) {
        return new Phrase(
                        "the outcome is unknown, so the change may have been made; before you try"
                                + " again, check with {command}: {reason}")
                .with("command", command(check))
                .with("reason", reason);
    }

    /** Replaces the node's advice to force a change by the options that do so. */
    private static Phrase withForceOptions(Phrase refusal) {
        String advice = "or force)";
        Phrase options =
                new Phrase("or --force=GROUP/DATA_ID for this configuration, or --force for all)");
        // A node that lacks the language sends its refusal in English.
        return Phrase.computed(
                language -> {
                    String text = language.text(refusal).replace(advice, options.english());
                    return language.isEnglish()
                            ? text
                            : text.replace(
                                    language.text(ChangePlanner.PARSES_OR_FORCE),
                                    language.text(options));
                });
    }

    private JsonObject find(String path, Map<String, String> query) throws IOException {
        return envelope(node.find(base + path, query));
    }

    private JsonObject envelope(NodeClient.Response response) throws IOException {
        if (isUnknownPath(response)) {
            throw new PhrasedException(
                    new Phrase(
                                    "{node} is too old for this command, or is not a Pharos node"
                                            + " (upgrade the node, or check the address)")
                            .with("node", node.base()));
        }
        JsonObject envelope = node.object(response);
        // Checks the code in the body too, because the node answers a refused import with the HTTP
        // status 200.
        if (envelope.integer("code", 0) != 0) {
            String message = envelope.text("message", "");
            JsonObject data = envelope.object("data").orElse(envelope);
            throw new PhrasedException(
                    Phrase.computed(language -> data.text(language.field("refusal"), message)));
        }
        return envelope;
    }

    private static boolean isUnknownPath(NodeClient.Response response) {
        return response.status() == HttpURLConnection.HTTP_NOT_FOUND
                && (response.body().contains("no endpoint ")
                        || !response.body().startsWith("{\"code\":"));
    }

    /** Returns the configurations that match a search and have gray releases. */
    public List<GrayConfig> grays(Map<String, String> search) throws IOException {
        NodeClient.Response response =
                node.find(
                        "/v1/cs/configs/grays", Forms.with(search, "pageSize", Integer.MAX_VALUE));
        return node.object(response).list("pageItems", GrayConfig.class);
    }

    /** Works like {@link #read}, but returns empty if the node is too old for the path. */
    public Optional<JsonObject> readIfKnown(String path, Map<String, String> query)
            throws IOException {
        NodeClient.Response response = node.find(base + path, query);
        return isUnknownPath(response)
                ? Optional.empty()
                : Optional.of(node.data(envelope(response)));
    }
}
