package dev.pharos.server.api.response;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Impact;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes a {@link Finding} (a problem that is reported to the operator) as JSON. The health
 * endpoint, the console and the command line all use this format.
 */
public final class FindingJson {
    private FindingJson() {}

    /** Writes the JSON fields that describe the problem, including its texts in all languages. */
    public static void write(JsonWriter json, Diagnosis.Entry entry) {
        Finding finding = entry.finding();
        Impact impact = finding.kind().impact();
        json.text("name", finding.name());
        writeTexts(json, finding, Phrase::english);
        if (impact == Impact.INSECURE || impact == Impact.LOSS_AHEAD) {
            json.flag("urgent", true);
        }
        if (impact == Impact.NO_WRITES || impact == Impact.UNREACHABLE) {
            json.flag("outage", true);
        }
        if (impact == Impact.NO_WRITES) {
            json.flag("refusesWrites", true);
        }
        if (impact == Impact.ADVICE) {
            json.flag("advice", true);
        }
        if (entry.isConsequence()) {
            json.flag("consequence", true);
        }
        if (!entry.nodes().isEmpty()) {
            json.texts("nodes", entry.nodes().stream().map(NodeAddress::toString).toList());
        }
        finding.since()
                .ifPresent(
                        time ->
                                json.text(
                                        "since", time.truncatedTo(ChronoUnit.SECONDS).toString()));
        for (Language language : Language.translations()) {
            json.object(language.toString(), texts -> writeTexts(texts, finding, language::text));
        }
    }

    private static void writeTexts(
            JsonWriter json, Finding finding, Function<Phrase, String> language) {
        json.text("place", language.apply(finding.placeText()))
                .text("cause", language.apply(finding.causeText()))
                .text("remedy", language.apply(finding.remedyText()))
                .text("summary", language.apply(finding.problem().headline()))
                .text("action", language.apply(finding.fix().headline()))
                .texts(
                        "details",
                        Stream.of(finding.problem().details(), finding.fix().details())
                                .filter(text -> !text.isEmpty())
                                .map(language)
                                .toList());
    }
}
