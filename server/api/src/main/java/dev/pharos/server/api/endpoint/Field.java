package dev.pharos.server.api.endpoint;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.FieldSpec.Place;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Param} for a named value of a request, as in {@code
 * text("port").integer().or(0)}.
 *
 * <p>The first call says where the value comes from. Further calls may convert it. The last call
 * says what happens if the value is missing.
 *
 * <p>On paths below {@code /v1/cs}, parameters are never trimmed, and an empty parameter counts as
 * present. Nacos 2.5.1 does the same.
 *
 * <p>A request with an invalid value fails with an {@code Invalid} fault that names the field. A
 * request also fails if it has two different values for a field, including one under an older name
 * of the field.
 */
public final class Field<T> {
    private static final Set<String> TRUE = Set.of("true", "on", "yes", "1");
    private static final Set<String> FALSE = Set.of("false", "off", "no", "0");
    private static final Set<String> YES = Set.of("true", "on", "yes", "t", "y");
    private static final String STRING = "string";
    private static final String INTEGER = "integer";
    private static final String BOOLEAN = "boolean";

    /** Reads the value with a given name from a request. */
    private interface Source<T> {
        Optional<T> read(Request request, String name);
    }

    private final List<String> names;
    private final Place place;
    private final Source<T> source;
    private String type = STRING;
    private List<String> values = List.of();
    private String description = "";
    private Fault.Topic topic = Fault.Topic.OTHER;

    private Field(List<String> names, Place place, Source<T> source) {
        this.names = new ArrayList<>(names);
        this.place = place;
        this.source = source;
    }

    /** Declares a parameter whose value is trimmed. A blank value counts as missing. */
    public static Field<String> text(String name) {
        return parameter(name, Field::trimmed, Request::parameter);
    }

    /** Declares a parameter whose value is not trimmed. An empty value counts as missing. */
    public static Field<String> exact(String name) {
        return parameter(name, Field::nonEmpty, Request::parameter);
    }

    /** Declares a parameter whose value is used exactly as sent, even if it is empty. */
    public static Field<String> raw(String name) {
        return parameter(name, value -> value, Request::parameter);
    }

    /**
     * Declares a comma-separated list. If the parameter is repeated, its values are joined. An
     * empty value does not count as missing.
     */
    public static Field<String> list(String name) {
        return parameter(
                name,
                value -> value,
                (request, one) ->
                        request.parameters(one).stream().distinct().reduce((a, b) -> a + "," + b));
    }

    /**
     * Declares a parameter like {@link #exact}, but uses the first value if the request has
     * several. Use this only where Nacos is known to behave this way, as shown by a recorded Nacos
     * response.
     */
    public static Field<String> firstOfSeveral(String name) {
        return parameter(
                name,
                Field::nonEmpty,
                (request, one) -> request.parameters(one).stream().findFirst());
    }

    private static @Nullable String trimmed(String value) {
        return value.isBlank() ? null : value.strip();
    }

    private static @Nullable String nonEmpty(String value) {
        return value.isEmpty() ? null : value;
    }

    private static Field<String> parameter(
            String name,
            Function<String, @Nullable String> rule,
            BiFunction<Request, String, Optional<String>> lookup) {
        return new Field<>(
                List.of(name),
                Place.PARAMETER,
                (request, one) -> {
                    Optional<String> sent = lookup.apply(request, one);
                    return request.api() == Api.CONFIG_V1 ? sent : sent.map(rule);
                });
    }

    /** Declares a parameter like {@link #text}, which may also be a member of a JSON body. */
    public static Field<String> textOrJson(String name) {
        return new Field<>(List.of(name), Place.PARAMETER_OR_JSON, Field::parameterOrMember);
    }

    private static Optional<String> parameterOrMember(Request request, String name) {
        HttpCall call = request.call();
        boolean isJson = call.contentType().orElse("").contains("json");
        Optional<String> parameter = call.parameter(name).map(Field::trimmed);
        if (!isJson) {
            return parameter;
        }
        Optional<String> member = Json.parse(call.body()).text(name).map(Field::trimmed);
        if (member.isPresent() && parameter.isPresent() && !member.equals(parameter)) {
            throw HttpCall.conflictingValues(name);
        }
        return member;
    }

    public static Field<String> header(String name) {
        return new Field<>(List.of(name), Place.HEADER, (r, one) -> r.call().header(one));
    }

    /** Declares a field for the end of the path, which the wildcard of the route matches. */
    public static Field<String> pathEnd(String name) {
        return new Field<>(List.of(name), Place.PATH, (r, _) -> Optional.of(r.pathEnd()));
    }

    public static Field<HttpCall.Upload> file(String name) {
        return new Field<>(List.of(name), Place.FILE, (r, one) -> r.call().file(one));
    }

    /** Declares that the body is a JSON object with these members. */
    public static Param<JsonObject> jsonObject(String... members) {
        return Param.of(Request::jsonBody, body("object", members));
    }

    /**
     * Declares that the body is a JSON array of objects with these members. If no members are
     * given, it is an array of strings.
     */
    public static Param<String> jsonArray(String... members) {
        return body("array", members).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static Param<byte[]> body(String type, String... members) {
        return new Field<>(List.of("body"), Place.BODY, (r, _) -> Optional.of(r.call().body()))
                .typed(type, members)
                .required();
    }

    /**
     * Adds an older name for the field. A request may use both names if it gives them the same
     * value.
     */
    public Field<T> formerly(String name) {
        names.add(name);
        return this;
    }

    /**
     * Sets the description for the API documentation. Use this if the name does not explain the
     * field.
     */
    public Field<T> about(String text) {
        description = text;
        return this;
    }

    /**
     * Sets the {@link Fault.Topic} to report if the value is invalid. Some APIs choose their error
     * code by the topic. Call this before the methods that convert or check the value.
     */
    public Field<T> topic(Fault.Topic ofFaults) {
        topic = ofFaults;
        return this;
    }

    /** Lists the known values for the API documentation. Other values are not refused. */
    public Field<T> known(String... known) {
        return typed(type, known);
    }

    /** Parses the name of an enum constant, ignoring case. */
    public <E extends Enum<E>> Field<E> oneOf(Class<E> constants) {
        Map<String, E> known = new LinkedHashMap<>();
        EnumSet.allOf(constants).forEach(one -> known.put(one.name(), one));
        return this.<E>parsed(
                        new Phrase("one of {list}").with("list", String.join(", ", known.keySet())),
                        (_, text) -> known.get(text.toUpperCase(Locale.ROOT)))
                .known(known.keySet().toArray(String[]::new));
    }

    /**
     * Returns the enum constant with this name, ignoring case. Fails with {@code Invalid} for any
     * other word.
     */
    public static <E extends Enum<E>> E constant(
            Class<E> type, String field, String word, Phrase expected) {
        return EnumSet.allOf(type).stream()
                .filter(one -> one.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> invalid(field, word, expected));
    }

    private Field<T> typed(String name, String... known) {
        type = name;
        values = List.of(known);
        return this;
    }

    private <R> Field<R> from(Source<R> other) {
        Field<R> field = new Field<>(names, place, other).about(description).topic(topic);
        field.type = type;
        field.values = values;
        return field;
    }

    /** Converts the value, if it is present. */
    public <R> Field<R> as(Function<T, R> convert) {
        return from((request, name) -> source.read(request, name).map(convert));
    }

    /** Treats a blank value as missing. Other values are not trimmed. */
    public Field<T> nonBlank() {
        return from((r, name) -> source.read(r, name).filter(one -> !one.toString().isBlank()));
    }

    /** Parses the value, unless it is blank. The parser returns null to refuse the value. */
    private <R> Field<R> parsed(Phrase expected, BiFunction<Request, String, @Nullable R> parser) {
        return from(
                (request, name) -> {
                    String text = source.read(request, name).map(Object::toString).orElse("");
                    if (text.isBlank()) {
                        return Optional.empty();
                    }
                    R value;
                    try {
                        value = parser.apply(request, text.strip());
                    } catch (NumberFormatException _) {
                        value = null;
                    }
                    if (value == null) {
                        throw invalid(topic, name, text, expected);
                    }
                    return Optional.of(value);
                });
    }

    public Field<Integer> integer() {
        return integer(new Phrase("a whole number of at most ten digits"));
    }

    /**
     * Parses an integer. The allowed range is checked later, by the service layer. {@code expected}
     * describes that range for error messages.
     */
    public Field<Integer> integer(Phrase expected) {
        return parsed(expected, (_, text) -> Integer.valueOf(text)).typed(INTEGER);
    }

    public Field<Integer> integer(int min, int max) {
        BiFunction<Request, String, @Nullable Integer> parser =
                (_, text) -> {
                    int value = Integer.parseInt(text);
                    return value >= min && value <= max ? value : null;
                };
        return parsed(Phrase.of(min + ".." + max), parser).typed(INTEGER);
    }

    /**
     * Parses an integer, and uses the fallback for any other text. Nacos does this for some paging
     * parameters.
     */
    public Field<Integer> integerOr(int fallback) {
        return as(value -> integerOr(value.toString(), fallback)).typed(INTEGER);
    }

    public static int integerOr(String text, int fallback) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            return fallback;
        }
    }

    public Field<Long> longInteger() {
        return parsed(new Phrase("a whole number"), (_, text) -> Long.valueOf(text))
                .typed(FieldSpec.LONG);
    }

    /** Parses a time in ISO 8601 with its offset. Years before 1970 and after 9999 are refused. */
    public Field<Instant> instant() {
        return parsed(
                new Phrase("a time such as 2027-01-04T10:00:00Z"), (_, text) -> instant(text));
    }

    private static @Nullable Instant instant(String text) {
        try {
            Instant time = OffsetDateTime.parse(text).toInstant();
            return text.startsWith("+") || time.isBefore(Instant.EPOCH) ? null : time;
        } catch (DateTimeParseException _) {
            return null;
        }
    }

    /** Parses a comma-separated list of integers. */
    public Field<List<Long>> longIntegers() {
        return parsed(
                new Phrase("whole numbers separated by commas"),
                (_, text) -> CommaList.parse(text).stream().map(Long::valueOf).toList());
    }

    /** Parses a finite decimal number. */
    public Field<Double> decimal() {
        BiFunction<Request, String, @Nullable Double> parser =
                (_, text) -> {
                    double value = Double.parseDouble(text);
                    return Double.isFinite(value) ? value : null;
                };
        return parsed(new Phrase("a number"), parser).typed("number");
    }

    /**
     * Parses a boolean. The naming API v1 treats unknown words as false, and the other APIs refuse
     * them.
     */
    public Field<Boolean> flag() {
        return flag(text -> YES.contains(text.toLowerCase(Locale.ROOT)));
    }

    /** Parses a boolean, and refuses unknown words in every API. */
    public Field<Boolean> strictFlag() {
        return flag(Field::truth);
    }

    /**
     * Parses a boolean. In the naming API v1, only the word {@code true} means true, and all other
     * words mean false. The other APIs parse it as {@link #flag} does.
     */
    public Field<Boolean> plainFlag() {
        return flag(Boolean::valueOf);
    }

    private Field<Boolean> flag(Function<String, @Nullable Boolean> inNamingV1) {
        BiFunction<Request, String, @Nullable Boolean> parser =
                (request, text) ->
                        request.api() == Api.NAMING_V1 ? inNamingV1.apply(text) : truth(text);
        return parsed(new Phrase("true or false"), parser).typed(BOOLEAN);
    }

    private static @Nullable Boolean truth(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        return (TRUE.contains(word) || FALSE.contains(word)) ? TRUE.contains(word) : null;
    }

    /**
     * Checks the characters and the length of the name of a new item. Only {@code POST} requests
     * are checked, because only they create items.
     *
     * <p>Users can still read, change and remove an item with an invalid name. Another API with
     * less strict rules may have created it.
     */
    public Field<T> createdAs(AllowedCharacters allowed, int lengthMax) {
        return from(
                (request, name) -> {
                    Optional<T> value = source.read(request, name);
                    String text = value.map(Object::toString).orElse("");
                    if (!text.isBlank() && request.call().method().equals("POST")) {
                        Optional<Phrase> expected = allowed.expected(text, lengthMax);
                        if (expected.isPresent()) {
                            throw invalid(topic, names.getFirst(), text, expected.get());
                        }
                    }
                    return value;
                });
    }

    /**
     * Completes the declaration of a required parameter. A request without the value is refused.
     */
    public Param<T> required() {
        return required(new Phrase("a value"));
    }

    public Param<T> required(Phrase expected) {
        String name = names.getFirst();
        return param(true, null, r -> read(r).orElseThrow(() -> invalid(name, "", expected)));
    }

    public Param<Optional<T>> optional() {
        return param(false, null, this::read);
    }

    /**
     * Completes the declaration of a parameter that the API documentation lists as required. A
     * missing value is not refused here, so the handler must report it.
     */
    public Param<Optional<T>> requiredByHandler() {
        return param(true, null, this::read);
    }

    /** Returns an optional parameter with a default value. */
    public Param<T> or(T fallback) {
        return param(false, fallback, request -> read(request).orElse(fallback));
    }

    /** Returns a parameter that is true if the value is one of these words. */
    public Param<Boolean> is(String... words) {
        return known(words).param(false, null, r -> read(r).filter(values::contains).isPresent());
    }

    private <R> Param<R> param(
            boolean isRequired, @Nullable Object fallback, Function<Request, R> reader) {
        var spec =
                new FieldSpec(
                        List.copyOf(names),
                        place,
                        type,
                        values,
                        isRequired,
                        Optional.ofNullable(fallback),
                        description);
        return new Param<>(Optional.of(spec), List.of(), reader);
    }

    private Optional<T> read(Request request) {
        Optional<T> value = source.read(request, names.getFirst());
        for (int i = 1; i < names.size(); i++) {
            Optional<T> other = source.read(request, names.get(i));
            if (value.isEmpty()) {
                value = other;
            } else if (other.isPresent() && !other.equals(value)) {
                throw HttpCall.conflictingValues(String.join(" or ", names));
            }
        }
        return value;
    }

    /**
     * Returns the error for an invalid value. If the value is empty, the message says that it is
     * missing.
     */
    public static FaultException invalid(Object name, Object value, Phrase expected) {
        return invalid(Fault.Topic.OTHER, name, value, expected);
    }

    public static FaultException invalid(
            Fault.Topic topic, Object name, Object value, Phrase expected) {
        return new FaultException(new Fault.Invalid(topic, name, value, expected));
    }
}
