package dev.pharos.core.encryption;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.encryption.EncryptionCommand.Advance;
import dev.pharos.core.encryption.EncryptionCommand.Begin;
import dev.pharos.core.encryption.EncryptionCommand.Report;
import dev.pharos.core.encryption.EncryptionCommand.Survey;
import dev.pharos.core.encryption.EncryptionView.NodeKeys;
import dev.pharos.core.encryption.EncryptionView.Phase;
import java.util.stream.Stream;

/** The state machine that tracks the encryption of stored contents. */
public final class EncryptionState implements Subject.State<EncryptionCommand, EncryptionView> {
    public static final Subject<EncryptionCommand, EncryptionView> SUBJECT =
            new Subject<>("encryption", EncryptionCommand.class, EncryptionState::new);

    private EncryptionView view = EncryptionView.UNUSED;

    @Override
    public EncryptionView view() {
        return view;
    }

    @Override
    public void restore(EncryptionView other) {
        view = other;
    }

    @Override
    public Outcome apply(EncryptionCommand command) {
        view =
                switch (command) {
                    case Survey _ -> view.nextRound(view.phase(), view.key(), view.trouble());
                    case Begin(String key) -> view.nextRound(Phase.CONVERTING, key, "");
                    case Report report ->
                            report.round() == view.round() ? with(report.keys()) : view;
                    case Advance advance ->
                            advance.round() == view.round() ? advanced(advance) : view;
                };
        return Outcome.DONE;
    }

    private EncryptionView with(NodeKeys keys) {
        Stream<NodeKeys> others =
                view.reports().stream().filter(one -> !one.node().equals(keys.node()));
        return new EncryptionView(
                view.round(),
                view.phase(),
                view.key(),
                view.trouble(),
                Stream.concat(others, Stream.of(keys)).toList());
    }

    private EncryptionView advanced(Advance advance) {
        return advance.phase() == view.phase()
                ? new EncryptionView(
                        view.round(), view.phase(), view.key(), advance.trouble(), view.reports())
                : view.nextRound(advance.phase(), view.key(), advance.trouble());
    }
}
