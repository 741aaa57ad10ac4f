package dev.pharos.server.cli.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.spi.finding.FindingKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets {@code status} print the error of a database only once, in its finding. Otherwise the error
 * would also appear in the line about refused writes, and in the row of each member.
 *
 * @param finding the finding about the database, or empty if the database works
 */
record DatabaseOutage(Optional<JsonObject> finding) {
    private static final Set<String> CODES =
            Set.of(FindingKind.DATABASE_UNREACHABLE.code(), FindingKind.DATABASE_UNUSABLE.code());

    static DatabaseOutage in(List<JsonObject> findings) {
        return new DatabaseOutage(
                findings.stream().filter(one -> CODES.contains(one.text("name", ""))).findFirst());
    }

    /** Replaces a text that repeats the error of the database with a reference to the finding. */
    Phrase shorten(Phrase text) {
        return finding.filter(_ -> repeats(text.english()))
                .map(
                        one ->
                                new Phrase("see the finding {name} below", "见下方的问题 {name}")
                                        .with(one.text("name", "")))
                .orElse(text);
    }

    /** Returns whether a finding only says that another member has the same error. */
    boolean isRepeatedBy(JsonObject other) {
        return other.text("name", "").equals(FindingKind.NODE_IN_TROUBLE.code())
                && repeats(other.text("cause", ""));
    }

    private boolean repeats(String text) {
        // While the database hangs, each report names another waiting time.
        return finding.flatMap(one -> one.text("cause"))
                .filter(
                        cause ->
                                text.contains(cause)
                                        || text.contains("the database has not answered for"))
                .isPresent();
    }
}
