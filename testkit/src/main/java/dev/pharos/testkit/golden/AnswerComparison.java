package dev.pharos.testkit.golden;

import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.golden.replay.RecordedAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares an answer with a recorded one.
 *
 * <p>Of a refusal, only the status and the structure must be equal, not the text; the structure is
 * the set of members of a JSON object with a {@code code}. With status 200, the code tells a
 * refusal. Where the recorded server failed on a client's mistake, with a 5xx or malformed HTTP,
 * any 4xx is accepted.
 */
final class AnswerComparison {
    private static final int SHOWN_MAX = 400;

    /** Members that later versions dropped. Members with a meaning have another name there. */
    private static final Set<String> LEGACY_ONLY =
            Set.of("dom", "env", "marked", "metadata", "useSpecifiedURL", "valid");

    /** Members whose value each version makes in its own way. */
    private static final Set<String> OF_VERSION = Set.of("cacheMillis", "checksum", "serviceName");

    private final NormalizationRules rules;
    private final UnorderedLists unorderedLists;

    /**
     * Creates a comparison for one scenario.
     *
     * @param recorded all answers of the recorded server in this scenario
     */
    AnswerComparison(NormalizationRules rules, Collection<RecordedAnswer> recorded) {
        this.rules = rules;
        this.unorderedLists = new UnorderedLists(rules, recorded);
    }

    /**
     * Returns whether the recorded server refused the request: with an error status, or with HTTP
     * too malformed to be a response.
     */
    static boolean isRefusal(RecordedAnswer recorded) {
        if (recorded.sent().isEmpty() || recorded.error().contains("timeout")) {
            return false; // not HTTP, or a response held back on purpose
        }
        return !recorded.hasStatus() || recorded.status() >= 400 || recorded.status() < 200;
    }

    /**
     * Returns whether the recorded server itself failed, so that its answer does not define the
     * right one.
     */
    static boolean isOwnFault(RecordedAnswer refusal) {
        return refusal.status() < 400 || refusal.status() >= 500;
    }

    /** Returns the differences; empty when the answer is as good as the recorded one. */
    List<String> differences(RecordedAnswer expected, RecordedAnswer got, StepRule rule) {
        if (isRefusal(expected)) {
            return misshapen(expected, got);
        }
        List<String> differences = status(expected, got);
        differences.addAll(body(expected, got, rule));
        List<String> wanted = rules.headers(expected);
        List<String> had = rules.headers(got);
        if (!wanted.equals(had)) {
            differences.add("headers: expected " + wanted + ", got " + had);
        }
        return differences;
    }

    /**
     * Returns the differences from an answer of 1.1.3 to a request that 2.5.1 refuses. Status and
     * body are compared, since later versions use other headers, and by the members that the
     * answers of both versions have.
     */
    List<String> toLegacy(RecordedAnswer expected, RecordedAnswer got, StepRule rule) {
        if (isRefusal(expected)) {
            return misshapen(expected, got);
        }
        List<String> differences = status(expected, got);
        if (!body(expected, got, rule).isEmpty() && !isEmptySearch(expected, got)) {
            Set<String> masked = new HashSet<>(rule.masked());
            masked.addAll(OF_VERSION);
            StepRule common = new StepRule(masked, rule.without(), rule.ignored());
            JsonValue wanted = rules.body(expected, common);
            JsonValue had = rules.body(got, common);
            JsonDiff.between(
                            OneSidedMembers.without(wanted, had, LEGACY_ONLY::contains),
                            OneSidedMembers.without(had, wanted, _ -> true))
                    .forEach(place -> differences.add("body" + place));
        }
        return differences;
    }

    /** A search without results has an empty body in 1.1.3, and later an empty page. */
    private static boolean isEmptySearch(RecordedAnswer expected, RecordedAnswer got) {
        return expected.content().text().isEmpty()
                && object(got)
                        .flatMap(page -> page.number("totalCount"))
                        .filter(count -> count.signum() == 0)
                        .isPresent();
    }

    private static List<String> status(RecordedAnswer expected, RecordedAnswer got) {
        List<String> differences = new ArrayList<>();
        if (expected.status() != got.status()) {
            differences.add("status: expected " + status(expected) + ", got " + status(got));
        }
        if (!expected.error().equals(got.error())) {
            differences.add("error: expected " + expected.error() + ", got " + got.error());
        }
        return differences;
    }

    private List<String> body(RecordedAnswer expected, RecordedAnswer got, StepRule rule) {
        if (isCodedRefusal(expected)) {
            return hasForm(expected, got, false)
                    ? List.of()
                    : List.of("code: expected " + expected.content().text());
        }
        if (rule.ignored() != StepRule.Ignored.NOTHING || isHead(expected)) {
            return List.of();
        }
        JsonValue wanted = rules.body(expected, rule);
        JsonValue had = OneSidedMembers.without(rules.body(got, rule), wanted, rules::isAdded);
        List<String> places = JsonDiff.between(wanted, had);
        if (!places.isEmpty() && UnorderedLists.isOne(expected)) {
            places = unorderedLists.differences(expected, got, rule);
        }
        return places.stream().map(place -> "body" + place).toList();
    }

    /** Returns whether a response with status 200 is a refusal, by the code in its envelope. */
    private static boolean isCodedRefusal(RecordedAnswer recorded) {
        return object(recorded)
                .filter(form -> form.find("message").isPresent())
                .flatMap(form -> form.number("code"))
                .filter(code -> code.intValue() != 0 && code.intValue() != 200)
                .isPresent();
    }

    private static List<String> misshapen(RecordedAnswer expected, RecordedAnswer got) {
        boolean broken = expected.status() < 400;
        if (broken && expected.status() == got.status() && expected.error().equals(got.error())) {
            return List.of();
        }
        if (!got.error().isEmpty() || got.status() < 400) {
            return List.of("a refusal expected (" + status(expected) + "), got " + status(got));
        }
        List<String> differences = new ArrayList<>();
        boolean ownFault = isOwnFault(expected);
        if (expected.status() != got.status() && !(ownFault && got.status() < 500)) {
            differences.add("status: expected " + status(expected) + ", got " + status(got));
        }
        if (!isHead(expected) && !hasForm(expected, got, ownFault)) {
            String wanted = expected.content().text();
            String had = got.content().text();
            differences.add("form:\n  expected " + cut(wanted) + "\n  got      " + cut(had));
        }
        return differences;
    }

    private static boolean hasForm(RecordedAnswer expected, RecordedAnswer got, boolean ownFault) {
        Optional<JsonValue.Members> form = object(expected).filter(f -> f.find("code").isPresent());
        if (form.isEmpty()) {
            return true;
        }
        Optional<JsonValue.Members> had = object(got);
        return had.isPresent()
                && had.get().members().keySet().containsAll(form.get().members().keySet())
                && (ownFault || form.get().find("code").equals(had.get().find("code")));
    }

    private static Optional<JsonValue.Members> object(RecordedAnswer answer) {
        return JsonReader.find(answer.content().text())
                .filter(JsonValue.Members.class::isInstance)
                .map(JsonValue.Members.class::cast);
    }

    private static boolean isHead(RecordedAnswer recorded) {
        return recorded.sent().filter(sent -> sent.method().equals("HEAD")).isPresent();
    }

    private static String status(RecordedAnswer answer) {
        return answer.hasStatus() ? String.valueOf(answer.status()) : "none " + answer.error();
    }

    private static String cut(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...";
    }
}
