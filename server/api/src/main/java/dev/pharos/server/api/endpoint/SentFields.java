package dev.pharos.server.api.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.FieldSpec.Place;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parameters and JSON fields of a call to Pharos' own API, which ignores nothing silently.
 *
 * <p>A declared parameter may also be a field of a JSON body. Any other declared field in the wrong
 * place is refused. The response names all unknown fields in a warning.
 */
final class SentFields {
    private static final Pattern OWN =
            Pattern.compile("/v3/(admin|console)/ops/.*|/v1/pharos/.*|/v3/auth/(token|audit)");

    /** The parameters that identify the caller of any endpoint. */
    private static final Set<String> OF_CALLER =
            Set.of("accessToken", "username", "password", "app");

    private static final Pattern FORM =
            Pattern.compile("(?i)application/x-www-form-urlencoded|multipart/form-data");
    private static final String ENVELOPE = "{\"code\":";
    private static final int NAMED_MAX = 10;
    private static final int NAME_MAX = 60;

    /** The call, or only its query if the body is JSON. */
    private final HttpCall parameters;

    private final Optional<JsonObject> json;
    private final List<String> warnings = new ArrayList<>();

    /** Returns whether a path belongs to Pharos' own API. */
    static boolean appliesTo(String path) {
        return OWN.matcher(path).matches();
    }

    /**
     * Compares a call with the declared fields. Fails with {@code Invalid} for a misplaced field.
     */
    SentFields(HttpCall call, List<FieldSpec> declared) {
        Optional<FieldSpec> body =
                declared.stream().filter(one -> one.place() == Place.BODY).findAny();
        // curl labels a JSON body as a form, so the first character decides.
        boolean isJson = body.isPresent() || call.hasJsonObject();
        this.parameters =
                isJson ? HttpCall.of(call.method(), call.rawUri(), Map.of(), new byte[0]) : call;
        this.json = isJson ? objectIn(call.body()) : Optional.empty();
        json.ifPresent(_ -> call.markBodyRead());

        Set<String> unknown = new LinkedHashSet<>(parameters.parameterNames());
        unknown.removeAll(OF_CALLER);
        Set<String> members = new LinkedHashSet<>(json.map(JsonObject::names).orElse(Set.of()));
        body.ifPresent(one -> one.values().forEach(members::remove));
        unknown.addAll(members);
        for (FieldSpec field : declared) {
            for (String name : field.place() == Place.BODY ? field.values() : field.names()) {
                if (unknown.remove(name)) {
                    requireUsable(field, name);
                }
            }
        }
        if (!unknown.isEmpty()) {
            warnings.add("ignored unknown parameters: " + brief(unknown));
        }
        if (body.isEmpty()
                && json.isEmpty()
                && call.bodyLength() > 0
                && (isJson || !hasForm(call))) {
            warnings.add("ignored the request body; send the parameters in the query");
        }
    }

    private void requireUsable(FieldSpec field, String name) {
        Optional<Phrase> expected =
                switch (field.place()) {
                    case PARAMETER, PARAMETER_OR_JSON -> Optional.empty();
                    case BODY -> Optional.of(new Phrase("a field of the JSON body"));
                    case HEADER -> Optional.of(new Phrase("a header"));
                    case PATH -> Optional.of(new Phrase("a part of the path"));
                    case FILE -> Optional.of(new Phrase("a file in a multipart body"));
                };
        if (expected.isPresent()) {
            throw Field.invalid(name, new Phrase("sent as a parameter"), expected.get());
        }
        Optional<String> member = member(name);
        if (member.isPresent()
                && !parameters.parameters(name).stream().allMatch(member.get()::equals)) {
            throw HttpCall.conflictingValues(name);
        }
    }

    /** Returns all values of a parameter. */
    List<String> values(String name) {
        return member(name).map(List::of).orElseGet(() -> parameters.parameters(name));
    }

    /** Returns the body if it is a JSON object. */
    Optional<JsonObject> json() {
        return json;
    }

    /** Returns a field of the JSON body. An array becomes a comma-separated list. */
    private Optional<String> member(String name) {
        return json.flatMap(
                body ->
                        body.members().get(name) instanceof List
                                ? Optional.of(String.join(",", body.texts(name)))
                                : body.text(name));
    }

    /** Adds the warning, if there is one, as a header and as a field of the JSON envelope. */
    CompletionStage<HttpResponse> warnIn(CompletionStage<HttpResponse> answer) {
        if (warnings.isEmpty()) {
            return answer;
        }
        String warning = String.join("; ", warnings);
        return answer.thenApply(
                response ->
                        withField(response, warning)
                                .withHeader("Warning", "299 - \"" + warning + '"'));
    }

    private static HttpResponse withField(HttpResponse response, String warning) {
        byte[] body = response.body();
        if (!response.contentType().equals("application/json")
                || body.length == 0
                || body[body.length - 1] != '}'
                || !new String(body, 0, Math.min(body.length, ENVELOPE.length()), UTF_8)
                        .equals(ENVELOPE)) {
            return response;
        }
        byte[] end = (",\"warning\":\"" + warning + "\"}").getBytes(UTF_8);
        byte[] whole = Arrays.copyOf(body, body.length - 1 + end.length);
        System.arraycopy(end, 0, whole, body.length - 1, end.length);
        return response.withBody(whole);
    }

    /** Lists some names. They are percent-encoded, so they are safe in a header and in JSON. */
    private static String brief(Set<String> names) {
        return names.stream()
                        .limit(NAMED_MAX)
                        .map(name -> name.substring(0, Math.min(name.length(), NAME_MAX)))
                        .map(name -> URLEncoder.encode(name, UTF_8))
                        .collect(Collectors.joining(", "))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
    }

    private static boolean hasForm(HttpCall call) {
        return !call.method().equals("GET")
                && FORM.matcher(call.contentType().orElse("")).lookingAt();
    }

    private static Optional<JsonObject> objectIn(byte[] body) {
        try {
            return Optional.of(Json.parse(body));
        } catch (InvalidJsonException _) {
            return Optional.empty(); // An endpoint that needs the body reports the error.
        }
    }
}
