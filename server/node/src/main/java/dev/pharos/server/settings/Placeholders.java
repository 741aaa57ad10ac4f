package dev.pharos.server.settings;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves placeholders of the form {@code ${NAME:default}}, using the other settings and the
 * environment variables.
 */
record Placeholders(Map<String, String> sources) {
    private static final Pattern NAME = Pattern.compile("\\$\\{([^{}:]+)[:}]");

    /**
     * Matches a placeholder. Its default may contain further placeholders, which are resolved only
     * if the default is used.
     */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{([^{}:]+)(?::((?:[^{}]++|\\{[^{}]*+})*+))?}");

    /** The maximum nesting depth. It prevents an endless loop if a placeholder refers to itself. */
    private static final int DEPTH_MAX = 5;

    /** Returns the names of all placeholders in a value. */
    static Stream<String> in(String value) {
        return NAME.matcher(value).results().map(place -> place.group(1));
    }

    /** Returns false if the value has a placeholder without a closing brace. */
    static boolean closed(String value) {
        return PLACEHOLDER.matcher(value).find() || in(value).findAny().isEmpty();
    }

    /**
     * Replaces all placeholders. A placeholder stays unchanged if its name is unknown and it has no
     * default.
     */
    String fill(String value) {
        String text = value;
        for (int i = 0; i < DEPTH_MAX; i++) {
            text =
                    PLACEHOLDER
                            .matcher(text)
                            .replaceAll(place -> Matcher.quoteReplacement(found(place)));
        }
        return text;
    }

    private String found(MatchResult place) {
        String found = sources.getOrDefault(place.group(1), "");
        if (!found.isEmpty()) {
            return found;
        }
        if (place.group(2) != null) {
            return place.group(2);
        }
        return sources.containsKey(place.group(1)) ? "" : place.group();
    }
}
