package dev.pharos.server.api.json;

import dev.pharos.core.model.FaultException;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Parses metadata from one parameter: a JSON object, or {@code key=value,key=value}.
 *
 * <p>Fails: {@code Invalid}. Source: Nacos 1.1 to 3.0; a nested object stays as its JSON, as in
 * Nacos 1.1.3.
 */
public final class MetadataParser {
    private static final String EXPECTED =
            "a JSON object of text, or key=value pairs with commas between";

    /**
     * An absent map, as encoders of several languages write it. None of these words can be
     * metadata, since they contain no value.
     */
    private static final Set<String> ABSENT =
            Set.of("null", "nil", "<nil>", "none", "undefined", "[]", "()", "map[]", "\"\"", "''");

    /** Possessive, so that the time is linear in the length. */
    private static final Pattern VALUE = Pattern.compile("[^=]*+=*+");

    private MetadataParser() {}

    public static NavigableMap<String, String> parse(Optional<String> text) {
        return text.map(MetadataParser::parse).orElseGet(TreeMap::new);
    }

    public static NavigableMap<String, String> parse(String text) {
        String map = text.strip();
        if (isAbsent(map)) {
            return new TreeMap<>();
        }
        if (!map.startsWith("{")) {
            return pairs(text, text);
        }
        try {
            return Json.parseLoosely(map).textMap();
        } catch (InvalidJsonException _) {
            if (map.endsWith("}")) {
                return pairs(map.substring(1, map.length() - 1).replace(", ", ","), text);
            }
            throw invalid(text);
        }
    }

    /** Returns whether a text stands for an absent object. */
    public static boolean isAbsent(String text) {
        String word = text.strip();
        return word.isEmpty() || ABSENT.contains(word.toLowerCase(Locale.ROOT));
    }

    /** Parses pairs. Commas at the end are ignored; equals signs at the end belong to the value. */
    private static NavigableMap<String, String> pairs(String list, String text) {
        NavigableMap<String, String> pairs = new TreeMap<>();
        for (String pair : list.isEmpty() ? new String[0] : list.split(",", 0)) {
            int equals = pair.indexOf('=');
            String value = pair.substring(equals + 1);
            if (equals < 0 || !VALUE.matcher(value).matches()) {
                throw invalid(text);
            }
            pairs.put(pair.substring(0, equals), value);
        }
        return pairs;
    }

    private static FaultException invalid(String text) {
        return FaultException.invalid("metadata", text, EXPECTED);
    }
}
