package dev.pharos.server.cli.node;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.FindingJson;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.diagnosis.ClusterDiagnosis;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Impact;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A finding in the JSON form that nodes report. */
record ReportedFinding(JsonObject json) {
    private static final Phrase FIRST_LINE = new Phrase("{name} ({place}): {summary}");
    private static final Phrase URGENT = new Phrase("  URGENT");
    private static final Phrase REMEDY = new Phrase("  remedy:  ");
    private static final Phrase DETAILS = new Phrase("  details: ");
    private static final Phrase ALSO = new Phrase("  also at: ");
    private static final Phrase SINCE = new Phrase("  since:   ");
    private static final Phrase NODES = new Phrase("  seen by: ");
    private static final Phrase DIFFERS =
            new Phrase("the text differs between the nodes; pharos doctor prints each text");
    private static final Phrase RELATED = new Phrase("  related: ");

    /** Returns the findings in a node's health report. */
    static List<ReportedFinding> in(JsonObject health) {
        return details(health, "findings").objects("findings").stream()
                .map(ReportedFinding::new)
                .toList();
    }

    /** Returns the address by which the findings of a health report name the reporting node. */
    static String nodeOf(JsonObject health) {
        return details(health, "findings").text("node", "");
    }

    /** Returns the details of one component of a health report, or an empty object. */
    static JsonObject details(JsonObject health, String component) {
        return health.object("components")
                .flatMap(parts -> parts.object(component))
                .flatMap(part -> part.object("details"))
                .orElse(JsonObject.EMPTY);
    }

    /** Converts the findings that a command has made itself. */
    static List<ReportedFinding> of(List<Finding> findings) {
        return ClusterDiagnosis.of(() -> findings).shownTo(_ -> true).stream()
                .map(entry -> JsonWriter.object(json -> FindingJson.write(json, entry)))
                .map(bytes -> new ReportedFinding(Json.parse(bytes)))
                .toList();
    }

    List<String> nodes() {
        return json.texts("nodes");
    }

    boolean isConsequence() {
        return json.flag("consequence", false);
    }

    /** Returns whether other nodes report the same kind of problem in the other finding. */
    boolean repeats(ReportedFinding other) {
        return name().equals(other.name())
                && !nodes().isEmpty()
                && Collections.disjoint(nodes(), other.nodes());
    }

    String name() {
        return json.text("name", "");
    }

    private boolean refusesWrites() {
        return Stream.of(FindingKind.values())
                .anyMatch(kind -> kind.impact() == Impact.NO_WRITES && kind.code().equals(name()));
    }

    /** Returns whether the finding explains why the member with this address refuses writes. */
    boolean refusesWritesAt(String member) {
        return refusesWrites() && isReportedBy(member);
    }

    /** Returns whether the finding says that the member lacks the key for encryption. */
    boolean lacksKeyAt(String member) {
        return name().equals(FindingKind.KEY_MISSING.code()) && isReportedBy(member);
    }

    private boolean isReportedBy(String member) {
        return !json.has("nodes") || json.texts("nodes").contains(member);
    }

    /** Returns whether the finding says that the network of this member is slow. */
    boolean isSlowNetworkOf(String member) {
        return name().equals(FindingKind.NETWORK_SLOW.code())
                && List.of(json.text("place", "").split(", ")).contains(member);
    }

    /** Returns whether the finding explains the problem of the member with this address. */
    boolean explains(String member) {
        return refusesWritesAt(member)
                || (name().equals(FindingKind.NODE_IN_TROUBLE.code())
                        && json.text("place", "").equals(member));
    }

    /**
     * Returns the lines for the terminal. A consequence gets a single line, which continues the
     * lines of its cause.
     *
     * @param label the text in front of the first line
     */
    List<Phrase> lines(Phrase label) {
        return lines(label, List.of(this));
    }

    /** Works like {@link #lines(Phrase)} for a finding that stands for a group of findings. */
    List<Phrase> lines(Phrase label, List<ReportedFinding> group) {
        Phrase seen =
                NODES.plus(
                        Phrase.list(group.stream().flatMap(one -> one.nodes().stream()).toList()));
        Phrase first =
                FIRST_LINE
                        .with("name", name())
                        .with("place", text("place"))
                        .with("summary", text("summary").map(Words::withLocalTimes));
        if (isConsequence()) {
            return List.of(RELATED.plus(first).plus(group.size() > 1 ? seen : Phrase.EMPTY));
        }
        List<Phrase> lines = new ArrayList<>();
        lines.add(label.plus(first).plus(json.flag("urgent", false) ? URGENT : Phrase.EMPTY));
        lines.add(REMEDY.plus(text("action")));
        IntStream.range(0, json.texts("details").size())
                .mapToObj(i -> Phrase.computed(language -> texts(language).texts("details").get(i)))
                .forEach(detail -> lines.add(DETAILS.plus(detail)));
        Set<String> places = new HashSet<>(Set.of(json.text("place", "")));
        List<Phrase> elsewhere =
                group.stream()
                        .filter(one -> places.add(one.json.text("place", "")))
                        .map(one -> one.text("place"))
                        .toList();
        if (!elsewhere.isEmpty()) {
            lines.add(ALSO.plus(Phrase.list(elsewhere)));
        }
        if (group.stream().anyMatch(one -> !one.json.text("cause").equals(json.text("cause")))) {
            lines.add(DETAILS.plus(DIFFERS));
        }
        json.text("since").ifPresent(time -> lines.add(SINCE.plus(Words.withLocalTimes(time))));
        if (json.has("nodes")) {
            lines.add(seen);
        }
        return lines;
    }

    private Phrase text(String name) {
        String english = json.text(name, "");
        return Phrase.computed(language -> texts(language).text(name, english));
    }

    private JsonObject texts(Language language) {
        return json.object(language.toString()).orElse(json);
    }
}
