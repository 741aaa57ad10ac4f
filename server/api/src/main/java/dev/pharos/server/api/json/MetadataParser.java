package dev.pharos.server.api.json;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Parses the metadata parameter, which is either a JSON object or {@code key=value,key=value}.
 *
 * <p>It accepts the same forms as Nacos 1.1 to 3.0, and fails with {@code Invalid} for anything
 * else. A nested object is kept as a JSON string, as in Nacos 1.1.3.
 */
public final class MetadataParser {
    private static final Phrase EXPECTED =
            new Phrase("a JSON object with string values, or key=value pairs separated by commas");

    /**
     * The words that clients in various programming languages send when they have no metadata.
     * Treating them as empty is safe, because none of them is valid metadata.
     */
    private static final Set<String> ABSENT =
            Set.of("null", "nil", "<nil>", "none", "undefined", "[]", "()", "map[]", "\"\"", "''");

    /**
     * Matches the value in a {@code key=value} pair. The quantifiers are possessive, so that
     * matching takes linear time.
     */
    private static final Pattern VALUE = Pattern.compile("[^=]*+=*+");

    private MetadataParser() {}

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

    /**
     * Returns whether the text means "no metadata", because it is blank or is a word such as {@code
     * null}.
     */
    public static boolean isAbsent(String text) {
        String word = text.strip();
        return word.isEmpty() || ABSENT.contains(word.toLowerCase(Locale.ROOT));
    }

    /**
     * Parses {@code key=value} pairs. Trailing commas are ignored. A value may end with equals
     * signs.
     */
    private static NavigableMap<String, String> pairs(String list, String text) {
        NavigableMap<String, String> pairs = new TreeMap<>();
        List<String> items = CommaList.split(list, ",");
        while (!items.isEmpty() && items.getLast().isEmpty()) {
            items = items.subList(0, items.size() - 1);
        }
        for (String pair : items) {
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
