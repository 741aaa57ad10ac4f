package dev.pharos.testkit.life;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A finding as {@code pharos doctor --json} prints it.
 *
 * @param reporter the machine that the remedy means by "this node"
 */
record Advice(String name, String place, String cause, String remedy, Machine reporter) {
    /** Findings that need no operator. A busy machine of the tests causes most of them. */
    private static final Set<String> HARMLESS =
            Set.of("peer-port-open", "repeated-elections", "network-slow", "disk-slow");

    /** The words before a text that another node has reported. */
    private static final String REPORTERS = "^on \\S+(, \\S+)*: ";

    private static final Pattern LAST_WORDS =
            Pattern.compile("pharos: (.*) \\(([a-z-]+); remedy: (.*)\\)");

    /** Reads the finding with which a node has ended. */
    static Optional<Advice> ofEnded(Machine machine) {
        return machine.lastWords()
                .map(LAST_WORDS::matcher)
                .filter(Matcher::matches)
                .map(
                        words ->
                                new Advice(
                                        words.group(2),
                                        machine.address(),
                                        words.group(1),
                                        words.group(3),
                                        machine));
    }

    /** Reads the findings that a machine has printed, without those that need no operator. */
    static List<Advice> of(JsonNode findings, Machine asked, Site site) {
        return findings.valueStream()
                .filter(json -> !json.path("consequence").asBoolean())
                .filter(json -> !HARMLESS.contains(json.path("name").asText()))
                .map(json -> one(json, asked, site))
                .toList();
    }

    private static Advice one(JsonNode json, Machine asked, Site site) {
        List<Machine> reporters = site.namedIn(json.path("nodes").toString());
        return new Advice(
                json.path("name").asText(),
                json.path("place").asText(),
                json.path("cause").asText().replaceFirst(REPORTERS, ""),
                json.path("remedy").asText().replaceFirst(REPORTERS, ""),
                reporters.isEmpty() || reporters.contains(asked) ? asked : reporters.getFirst());
    }

    /** Returns what stays equal while a problem lasts, although its text counts the seconds. */
    String identity() {
        return name + " " + place + " " + reporter + " " + new TreeSet<>(Site.hostsIn(cause));
    }

    @Override
    public String toString() {
        return "%s (%s) at %s: %s%nremedy: %s".formatted(name, place, reporter, cause, remedy);
    }
}
