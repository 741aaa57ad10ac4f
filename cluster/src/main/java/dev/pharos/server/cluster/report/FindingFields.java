package dev.pharos.server.cluster.report;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.ConfigFields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes and reads the findings that a node shares in its {@link NodeReport}. */
final class FindingFields {
    private static final Format<Resource> RESOURCE =
            io ->
                    new Resource(
                            io.field(Resource::namespace, ConfigFields.NAMESPACE),
                            io.text(Resource::group),
                            io.text(Resource::name));

    private FindingFields() {}

    static void write(ByteWriter out, Finding finding) {
        writeTexts(out, finding);
        out.optional(finding.since().map(Instant::toEpochMilli), ByteWriter::int64);
        out.optional(
                finding.restriction(),
                (_, names) -> {
                    out.each(names.resources(), RESOURCE::write);
                    writeTexts(out, names.forOthers());
                });
    }

    static Finding read(ByteReader in) {
        Finding plain = readTexts(in);
        Finding dated =
                in.optional(ByteReader::int64)
                        .map(millis -> plain.withSince(Instant.ofEpochMilli(millis)))
                        .orElse(plain);
        return in.optional(_ -> dated.naming(in.each(RESOURCE::read), readTexts(in))).orElse(dated);
    }

    private static void writeTexts(ByteWriter out, Finding finding) {
        out.text(finding.kind().name());
        for (Phrase text :
                List.of(
                        finding.placeText(),
                        finding.problem().opening(),
                        finding.problem().details(),
                        finding.fix().opening(),
                        finding.fix().details())) {
            out.text(text.encode());
        }
    }

    /** A kind that only a newer release knows keeps its texts, and gets a general code. */
    private static Finding readTexts(ByteReader in) {
        return new Finding(
                in.constantOr(FindingKind.NODE_IN_TROUBLE),
                phrase(in),
                new Statement(phrase(in), phrase(in)),
                new Statement(phrase(in), phrase(in)),
                Optional.empty(),
                Optional.empty());
    }

    private static Phrase phrase(ByteReader in) {
        return Phrase.decode(in.text());
    }
}
