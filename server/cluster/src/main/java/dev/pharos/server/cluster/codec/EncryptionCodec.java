package dev.pharos.server.cluster.codec;

import dev.pharos.core.encryption.EncryptionCommand;
import dev.pharos.core.encryption.EncryptionCommand.Advance;
import dev.pharos.core.encryption.EncryptionCommand.Begin;
import dev.pharos.core.encryption.EncryptionCommand.Report;
import dev.pharos.core.encryption.EncryptionCommand.Survey;
import dev.pharos.core.encryption.EncryptionState;
import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.encryption.EncryptionView.NodeKeys;
import dev.pharos.core.encryption.EncryptionView.Phase;

/** Binary format of the encryption commands and state. */
final class EncryptionCodec {
    private EncryptionCodec() {}

    static SubjectCodec<EncryptionCommand, EncryptionView> create() {
        SubjectCodec<EncryptionCommand, EncryptionView> codec =
                new SubjectCodec<>(EncryptionState.SUBJECT);
        codec.head(25, (_, io) -> state(io));

        Variants<EncryptionCommand> all = codec.commands();
        all.add(104, Survey.class, _ -> new Survey());
        all.add(105, Begin.class, io -> new Begin(io.text(Begin::key)));
        all.add(106, Report.class, EncryptionCodec::report);
        all.add(107, Advance.class, EncryptionCodec::advance);
        return codec;
    }

    private static Report report(Fields<Report> io) {
        return new Report(io.int64(Report::round), io.field(Report::keys, EncryptionCodec::keys));
    }

    private static Advance advance(Fields<Advance> io) {
        return new Advance(
                io.int64(Advance::round),
                io.constant(Advance::phase, Phase.class),
                io.text(Advance::trouble));
    }

    private static EncryptionView state(Fields<EncryptionView> io) {
        return new EncryptionView(
                io.int64(EncryptionView::round),
                io.constant(EncryptionView::phase, Phase.class),
                io.text(EncryptionView::key),
                io.text(EncryptionView::trouble),
                io.list(EncryptionView::reports, EncryptionCodec::keys));
    }

    private static NodeKeys keys(Fields<NodeKeys> io) {
        return new NodeKeys(
                io.field(NodeKeys::node, NamingFields.NODE), io.list(NodeKeys::keys, Formats.TEXT));
    }
}
