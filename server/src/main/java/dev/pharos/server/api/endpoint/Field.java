package dev.pharos.server.api.endpoint;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.FieldSpec.Place;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.nio.charset.StandardCharsets;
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
 * Builder of a {@link Param} that has a name in the request: {@code text("port").integer().or(0)}.
 * It begins with the place of the value, may convert it, and ends with the rule for an absent one.
 *
 * <p>Below {@code /v1/cs} parameters are never trimmed, and an empty one is a value. Source: Nacos
 * 2.5.1. A request that gives a field two different values is refused, also if it uses an older
 * name for one of them.
 *
 * <p>Fails: when a request is read, {@code Invalid} with the name of the field.
 */
public final class Field<T> {
    private static final Set<String> TRUE = Set.of("true", "on", "yes", "1");
    private static final Set<String> FALSE = Set.of("false", "off", "no", "0");
    private static final Set<String> YES = Set.of("true", "on", "yes", "t", "y");
    private static final String STRING = "string";
    private static final String INTEGER = "integer";
    private static final String BOOLEAN = "boolean";

    /** Returns the value of a name in a request. */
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

    /** Begins a parameter that is trimmed; a blank one is absent. */
    public static Field<String> text(String name) {
        return parameter(name, Field::trimmed, HttpCall::parameter);
    }

    /** Begins a parameter that is taken as sent; an empty one is absent. */
    public static Field<String> exact(String name) {
        return parameter(name, Field::nonEmpty, HttpCall::parameter);
    }

    /** Begins a parameter that is taken as sent, also if it is empty. */
    public static Field<String> raw(String name) {
        return parameter(name, value -> value, HttpCall::parameter);
    }

    /**
     * Begins a list with commas between its items. A repeated parameter adds items, and an empty
     * one is a value.
     */
    public static Field<String> list(String name) {
        return parameter(
                name,
                value -> value,
                (call, one) ->
                        call.parameters(one).stream().distinct().reduce((a, b) -> a + "," + b));
    }

    /**
     * Begins a parameter like {@link #exact}, but takes the first of different values. Use it only
     * where a recorded answer of Nacos requires that.
     */
    public static Field<String> firstOfSeveral(String name) {
        return parameter(
                name, Field::nonEmpty, (call, one) -> call.parameters(one).stream().findFirst());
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
            BiFunction<HttpCall, String, Optional<String>> lookup) {
        return new Field<>(
                List.of(name),
                Place.PARAMETER,
                (request, one) -> {
                    Optional<String> sent = lookup.apply(request.call(), one);
                    return request.api() == Api.CONFIG_V1 ? sent : sent.map(rule);
                });
    }

    /** Begins a parameter like {@link #text} that may also be a member of a JSON body. */
    public static Field<String> textOrJson(String name) {
        return new Field<>(
                List.of(name),
                Place.PARAMETER_OR_JSON,
                (request, one) -> {
                    HttpCall call = request.call();
                    boolean isJson = call.contentType().orElse("").contains("json");
                    Optional<String> parameter = call.parameter(one).map(Field::trimmed);
                    if (!isJson) {
                        return parameter;
                    }
                    Optional<String> member = Json.parse(call.body()).text(one).map(Field::trimmed);
                    if (member.isPresent() && parameter.isPresent() && !member.equals(parameter)) {
                        throw HttpCall.conflictingValues(one);
                    }
                    return member;
                });
    }

    public static Field<String> header(String name) {
        return new Field<>(List.of(name), Place.HEADER, (r, one) -> r.call().header(one));
    }

    /** Begins the end of a path, for which its declaration has a star. */
    public static Field<String> pathEnd(String name) {
        return new Field<>(List.of(name), Place.PATH, (r, _) -> Optional.of(r.pathEnd()));
    }

    public static Field<HttpCall.Upload> file(String name) {
        return new Field<>(List.of(name), Place.FILE, (r, one) -> r.call().file(one));
    }

    /** Returns the body, which is a JSON object with these members. */
    public static Param<JsonObject> jsonObject(String... members) {
        return body("object", members).map(Json::parse);
    }

    /** Returns the body, which is a JSON array of objects with these members, or else of texts. */
    public static Param<String> jsonArray(String... members) {
        return body("array", members).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static Param<byte[]> body(String type, String... members) {
        return new Field<>(List.of("body"), Place.BODY, (r, _) -> Optional.of(r.call().body()))
                .typed(type, members)
                .required();
    }

    /** Adds an older name. A request may use both names if their values agree. */
    public Field<T> formerly(String name) {
        names.add(name);
        return this;
    }

    /** Says what the field means, where its name does not. */
    public Field<T> about(String text) {
        description = text;
        return this;
    }

    /** Sets the topic of the faults of later conversions, where an API has a code for it. */
    public Field<T> topic(Fault.Topic ofFaults) {
        topic = ofFaults;
        return this;
    }

    /** Names the values that have a meaning; others are not refused. */
    public Field<T> known(String... known) {
        return typed(type, known);
    }

    /** Reads the name of a constant, in any case. */
    public <E extends Enum<E>> Field<E> oneOf(Class<E> constants) {
        Map<String, E> known = new LinkedHashMap<>();
        EnumSet.allOf(constants).forEach(one -> known.put(one.name(), one));
        return this.<E>parsed(
                        "one of " + String.join(", ", known.keySet()),
                        (_, text) -> known.get(text.toUpperCase(Locale.ROOT)))
                .known(known.keySet().toArray(String[]::new));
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

    /** Converts a value that is present. */
    public <R> Field<R> as(Function<T, R> convert) {
        return from((request, name) -> source.read(request, name).map(convert));
    }

    /** Takes a blank value for an absent one, without trimming others. */
    public Field<T> nonBlank() {
        return from((r, name) -> source.read(r, name).filter(one -> !one.toString().isBlank()));
    }

    /** Converts a value that is not blank; {@code parser} returns null to refuse it. */
    private <R> Field<R> parsed(String expected, BiFunction<Request, String, @Nullable R> parser) {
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
        return integer("a whole number of at most ten digits");
    }

    /** Reads a whole number whose range the use case checks; {@code expected} names that range. */
    public Field<Integer> integer(String expected) {
        return parsed(expected, (_, text) -> Integer.valueOf(text)).typed(INTEGER);
    }

    public Field<Integer> integer(int min, int max) {
        BiFunction<Request, String, @Nullable Integer> parser =
                (_, text) -> {
                    int value = Integer.parseInt(text);
                    return value >= min && value <= max ? value : null;
                };
        return parsed(min + ".." + max, parser).typed(INTEGER);
    }

    /** Reads a whole number; a word counts as {@code fallback}, as Nacos has it for some pages. */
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
        return parsed("a whole number", (_, text) -> Long.valueOf(text)).typed(FieldSpec.LONG);
    }

    /** Reads whole numbers with commas between. */
    public Field<List<Long>> longIntegers() {
        return parsed(
                "whole numbers with commas between",
                (_, text) -> CommaList.parse(text).stream().map(Long::valueOf).toList());
    }

    /** Reads a finite number. */
    public Field<Double> decimal() {
        BiFunction<Request, String, @Nullable Double> parser =
                (_, text) -> {
                    double value = Double.parseDouble(text);
                    return Double.isFinite(value) ? value : null;
                };
        return parsed("a number", parser).typed("number");
    }

    /** Reads yes or no. The naming API v1 takes any word that does not mean yes for no. */
    public Field<Boolean> flag() {
        BiFunction<Request, String, @Nullable Boolean> parser =
                (request, text) ->
                        request.api() == Api.NAMING_V1
                                ? Boolean.valueOf(YES.contains(text.toLowerCase(Locale.ROOT)))
                                : truth(text);
        return parsed("true or false", parser).typed(BOOLEAN);
    }

    /** Reads yes or no, and refuses other words in every API. */
    public Field<Boolean> strictFlag() {
        return this.<Boolean>parsed("true or false", (_, text) -> truth(text)).typed(BOOLEAN);
    }

    /** Reads yes or no like {@link #flag}, but in the naming API v1 only {@code true} is yes. */
    public Field<Boolean> plainFlag() {
        BiFunction<Request, String, @Nullable Boolean> parser =
                (request, text) ->
                        request.api() == Api.NAMING_V1 ? Boolean.valueOf(text) : truth(text);
        return parsed("true or false", parser).typed(BOOLEAN);
    }

    private static @Nullable Boolean truth(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        return (TRUE.contains(word) || FALSE.contains(word)) ? TRUE.contains(word) : null;
    }

    /**
     * Checks a name that a {@code POST} creates. Other names exist, because another API allows
     * them; they can be read, changed and removed.
     */
    public Field<T> createdAs(AllowedCharacters allowed, int lengthMax) {
        return from(
                (request, name) -> {
                    Optional<T> value = source.read(request, name);
                    String text = value.map(Object::toString).orElse("");
                    if (!text.isBlank() && request.call().method().equals("POST")) {
                        Optional<String> expected = allowed.expected(text, lengthMax);
                        if (expected.isPresent()) {
                            throw invalid(topic, names.getFirst(), text, expected.get());
                        }
                    }
                    return value;
                });
    }

    /** Ends as a value that must be there. */
    public Param<T> required() {
        return required("a value");
    }

    public Param<T> required(String expected) {
        String name = names.getFirst();
        return param(true, null, r -> read(r).orElseThrow(() -> invalid(name, "", expected)));
    }

    public Param<Optional<T>> optional() {
        return param(false, null, this::read);
    }

    /** Ends as a value that must be there, but whose absence the handler answers in its own way. */
    public Param<Optional<T>> requiredByHandler() {
        return param(true, null, this::read);
    }

    /** Ends with the value that an absent field has. */
    public Param<T> or(T fallback) {
        return param(false, fallback, request -> read(request).orElse(fallback));
    }

    /** Ends as the question whether the value is one of these words. */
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

    /** Returns the refusal of a value; an empty one is called missing. */
    public static FaultException invalid(String name, String value, String expected) {
        return invalid(Fault.Topic.OTHER, name, value, expected);
    }

    public static FaultException invalid(
            Fault.Topic topic, String name, String value, String expected) {
        return new FaultException(new Fault.Invalid(topic, name, value, expected));
    }
}
