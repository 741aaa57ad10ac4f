package dev.pharos.server.api.json;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed JSON object with lenient accessors.
 *
 * <p>A {@code null} field counts as missing. A string such as {@code "1"} can be read as a number,
 * and a number can be read as a string. For any other type mismatch, the accessors throw {@link
 * InvalidJsonException}.
 */
public final class JsonObject {
    public static final JsonObject EMPTY = new JsonObject(Map.of());

    private final Map<String, @Nullable Object> members;

    public JsonObject(Map<String, @Nullable Object> members) {
        this.members = members;
    }

    /** Returns the names of the fields, in their original order. */
    public Set<String> names() {
        return Collections.unmodifiableSet(members.keySet());
    }

    public boolean has(String name) {
        return members.get(name) != null;
    }

    public Optional<String> text(String name) {
        Object value = members.get(name);
        if (value == null) {
            return Optional.empty();
        }
        return Optional.of(
                scalar(value).orElseThrow(() -> unexpected(name, value, new Phrase("text"))));
    }

    /**
     * Returns a field as text. The result is empty if the field is missing, an object or an array.
     */
    public Optional<String> scalar(String name) {
        Object value = members.get(name);
        return value == null ? Optional.empty() : scalar(value);
    }

    public String text(String name, String fallback) {
        return members.get(name) instanceof String text ? text : text(name).orElse(fallback);
    }

    public int integer(String name, int fallback) {
        long value = number(name, fallback);
        if (value != (int) value) {
            throw unexpected(
                    name,
                    value,
                    Phrase.inContext("type in JSON", "a whole number of at most ten digits"));
        }
        return (int) value;
    }

    public long number(String name, long fallback) {
        Optional<String> text = text(name).filter(value -> !value.isBlank());
        if (text.isEmpty()) {
            return fallback;
        }
        try {
            return Long.parseLong(text.get().strip());
        } catch (NumberFormatException _) {
            double value = decimal(name, 0);
            if (Math.abs(value) < Long.MAX_VALUE && value == Math.rint(value)) {
                return (long) value;
            }
            throw unexpected(name, text.get(), new Phrase("a whole number"));
        }
    }

    public double decimal(String name, double fallback) {
        Optional<String> text = text(name).filter(value -> !value.isBlank());
        if (text.isEmpty()) {
            return fallback;
        }
        try {
            double value = Double.parseDouble(text.get().strip());
            if (Double.isFinite(value)) {
                return value;
            }
        } catch (NumberFormatException _) {
            // The exception below covers this case too.
        }
        throw unexpected(name, text.get(), new Phrase("a number"));
    }

    public boolean flag(String name, boolean fallback) {
        if (members.get(name) instanceof Boolean flag) {
            return flag;
        }
        Optional<String> text = text(name).filter(value -> !value.isBlank());
        if (text.isEmpty()) {
            return fallback;
        }
        if (text.get().equalsIgnoreCase("true") || text.get().equals("1")) {
            return true;
        }
        if (text.get().equalsIgnoreCase("false") || text.get().equals("0")) {
            return false;
        }
        throw unexpected(name, text.get(), new Phrase("true or false"));
    }

    public Optional<JsonObject> object(String name) {
        Object value = members.get(name);
        if (value == null) {
            return Optional.empty();
        }
        if (value instanceof JsonObject object) {
            return Optional.of(object);
        }
        throw unexpected(name, value, Phrase.inContext("type in JSON", "an object"));
    }

    /** Returns the objects in an array field. The list is empty if the field is missing. */
    public List<JsonObject> objects(String name) {
        List<JsonObject> objects = new ArrayList<>();
        for (Object element : array(name)) {
            if (!(element instanceof JsonObject object)) {
                throw unexpected(name, String.valueOf(element), new Phrase("an array of objects"));
            }
            objects.add(object);
        }
        return objects;
    }

    /** Returns the elements of an array field as strings, and skips {@code null} elements. */
    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (Object element : array(name)) {
            if (element != null) {
                Optional<String> text = scalar(element);
                if (text.isEmpty()) {
                    throw unexpected(name, element, new Phrase("an array of strings"));
                }
                texts.add(text.get());
            }
        }
        return texts;
    }

    /**
     * Returns an object field as a map of strings, and skips {@code null} values. The map is empty
     * if the field is missing, an empty array or an empty string. Some clients write an empty map
     * in those ways.
     */
    public NavigableMap<String, String> textMap(String name) {
        Object value = members.get(name);
        if ((value instanceof List<?> list && list.isEmpty())
                || (value instanceof String text && MetadataParser.isAbsent(text))) {
            return new TreeMap<>();
        }
        return object(name).map(JsonObject::textMap).orElseGet(TreeMap::new);
    }

    /**
     * Returns all fields as strings. Nested objects and arrays are returned as JSON, and {@code
     * null} fields are skipped.
     */
    public NavigableMap<String, String> textMap() {
        NavigableMap<String, String> texts = new TreeMap<>();
        members.forEach(
                (name, value) -> {
                    if (value != null) {
                        texts.put(name, scalar(value).orElseGet(() -> jsonOf(value)));
                    }
                });
        return texts;
    }

    /** Reads this object as a record. See {@link Messages}. */
    public <T> T as(Class<T> type) {
        return Messages.read(this, type);
    }

    /** Reads the objects of an array field as records. */
    public <T> List<T> list(String name, Class<T> type) {
        return objects(name).stream().map(one -> one.as(type)).toList();
    }

    /** Returns this object as JSON. */
    public String json() {
        return jsonOf(this);
    }

    /** Returns a copy in which the field is set to this value. */
    public JsonObject with(String name, @Nullable Object value) {
        return changed(copy -> copy.put(name, value));
    }

    /** Returns a copy in which the field is set, if there is a value. */
    public JsonObject withIfPresent(String name, Optional<?> value) {
        return value.isPresent() ? with(name, value.get()) : this;
    }

    /** Returns a copy in which all fields of the other object are set. */
    public JsonObject withAll(JsonObject other) {
        return changed(copy -> copy.putAll(other.members));
    }

    /** Returns a copy with only the fields that meet the condition. */
    public JsonObject only(Predicate<String> names) {
        return changed(copy -> copy.keySet().removeIf(names.negate()));
    }

    private JsonObject changed(Consumer<Map<String, @Nullable Object>> change) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(members);
        change.accept(copy);
        return new JsonObject(copy);
    }

    public Map<String, @Nullable Object> members() {
        return members;
    }

    private List<?> array(String name) {
        Object value = members.get(name);
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw unexpected(name, value, new Phrase("an array"));
    }

    private static Optional<String> scalar(Object value) {
        return value instanceof String
                        || value instanceof Json.NumberLiteral
                        || value instanceof Boolean
                ? Optional.of(value.toString())
                : Optional.empty();
    }

    private static String jsonOf(Object value) {
        return JsonWriter.text(writer -> writer.tree(value));
    }

    private static InvalidJsonException unexpected(
            String name, @Nullable Object value, Phrase expected) {
        Phrase found =
                value instanceof JsonObject
                        ? Phrase.inContext("type in JSON", "an object")
                        : value instanceof List
                                ? new Phrase("an array")
                                : Phrase.of(shown(String.valueOf(value)));
        return new InvalidJsonException(
                new Phrase("{name}: {found} (expected: {expected})")
                        .with("name", name)
                        .with("found", found)
                        .with("expected", expected));
    }

    private static String shown(String value) {
        return value.length() <= 100 ? value : value.substring(0, 100) + "…";
    }

    /** Reads what {@link JsonWriter#phrase} writes. A missing translation stays English. */
    public Phrase phrase(String name) {
        String english = text(name, "");
        return Phrase.computed(language -> text(language.field(name), english));
    }

    /** Reads what {@link JsonWriter#phrases} writes. Missing translations stay English. */
    public List<Phrase> phrases(String name) {
        return IntStream.range(0, texts(name).size())
                .mapToObj(i -> Phrase.computed(language -> texts(name, language).get(i)))
                .toList();
    }

    private List<String> texts(String name, Language language) {
        List<String> sent = texts(language.field(name));
        return sent.size() == texts(name).size() ? sent : texts(name);
    }
}
