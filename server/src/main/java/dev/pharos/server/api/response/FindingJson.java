package dev.pharos.server.api.response;

import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.temporal.ChronoUnit;

/**
 * Writes a {@link Finding} (a problem that is reported to the operator) as JSON. The health
 * endpoint, the console and the command line all use this format.
 */
public final class FindingJson {
    private FindingJson() {}

    /**
     * Writes the JSON fields that describe the problem, including its place, cause and remedy in
     * English and Chinese.
     */
    public static void write(JsonWriter json, Finding finding) {
        json.text("name", finding.name())
                .text("place", finding.place())
                .text("cause", finding.cause())
                .text("remedy", finding.remedy());
        if (finding.kind().isUrgent()) {
            json.flag("urgent", true);
        }
        if (finding.kind().isOutage()) {
            json.flag("outage", true);
        }
        finding.since()
                .ifPresent(
                        time ->
                                json.text(
                                        "since", time.truncatedTo(ChronoUnit.SECONDS).toString()));
        json.object(
                "zh",
                zh ->
                        zh.text("place", finding.placeText().chinese())
                                .text("cause", finding.causeText().chinese())
                                .text("remedy", finding.remedyText().chinese()));
    }
}
