package dev.pharos.server.cluster.report;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.cluster.codec.ConfigFields;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Findings.Restriction;
import dev.pharos.server.spi.finding.Statement;
import java.time.Instant;
import java.util.Optional;

/** Binary format of the findings that a node shares in its {@link NodeReport}. */
final class FindingFields {
    private static final Format<Phrase> PHRASE =
            Formats.TEXT.convert(Phrase::decode, Phrase::encode);
    static final Format<Finding> FINDING = FindingFields::finding;
    private static final Format<Instant> TIME =
            Formats.INT64.convert(Instant::ofEpochMilli, Instant::toEpochMilli);

    private FindingFields() {}

    private static Finding finding(Fields<Finding> io) {
        Finding plain = texts(io);
        Finding dated = io.optional(Finding::since, TIME).map(plain::withSince).orElse(plain);
        return io.optional(Finding::restriction, FindingFields::restriction)
                .map(names -> dated.naming(names.resources(), names.forOthers()))
                .orElse(dated);
    }

    /** A kind that only a newer release knows keeps its texts, and gets a general code. */
    private static Finding texts(Fields<Finding> io) {
        return new Finding(
                io.field(Finding::kind, Format.constantOr(FindingKind.NODE_IN_TROUBLE)),
                io.field(Finding::placeText, PHRASE),
                io.field(Finding::problem, FindingFields::statement),
                io.field(Finding::fix, FindingFields::statement),
                Optional.empty(),
                Optional.empty());
    }

    private static Statement statement(Fields<Statement> io) {
        return new Statement(
                io.field(Statement::opening, PHRASE), io.field(Statement::details, PHRASE));
    }

    private static Restriction restriction(Fields<Restriction> io) {
        return new Restriction(
                io.list(Restriction::resources, FindingFields::resource),
                io.field(Restriction::forOthers, FindingFields::texts));
    }

    private static Resource resource(Fields<Resource> io) {
        return new Resource(
                io.field(Resource::namespace, ConfigFields.NAMESPACE),
                io.text(Resource::group),
                io.text(Resource::name));
    }
}
