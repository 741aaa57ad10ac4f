package dev.pharos.server.storage.tables;

import dev.pharos.core.config.GrayRelease;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the rule of a gray release to and from the JSON that Nacos 2.5 stores in the column
 * {@code gray_rule}.
 */
final class GrayRuleJson {
    private static final String BETA = "beta";
    private static final String TAG = "tag";

    private GrayRuleJson() {}

    static String write(GrayRelease.Rule rule) {
        return switch (rule) {
            case GrayRelease.AddressRule(String ips) -> write(BETA, ips, rule.priority());
            case GrayRelease.TagRule(String tag) -> write(TAG, tag, rule.priority());
        };
    }

    private static String write(String type, String expression, int priority) {
        Map<String, Object> members = new LinkedHashMap<>();
        members.put("type", type);
        members.put("version", "1.0.0");
        members.put("expr", expression);
        members.put("priority", priority);
        return FlatJson.write(members);
    }

    /** Parses a rule. Returns empty if the JSON is invalid or the type of the rule is unknown. */
    static Optional<GrayRelease.Rule> read(String text) {
        Map<String, String> members = FlatJson.read(text);
        String expression = members.getOrDefault("expr", "");
        return switch (members.getOrDefault("type", "")) {
            case BETA -> Optional.of(new GrayRelease.AddressRule(expression));
            case TAG -> Optional.of(new GrayRelease.TagRule(expression));
            default -> Optional.empty();
        };
    }
}
