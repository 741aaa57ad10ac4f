package dev.pharos.core.link;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.function.Supplier;

/** A command that changes a link, or records its progress. */
public sealed interface LinkCommand extends Command<Outcome> {
    @Override
    default Declaration declaration() {
        return switch (this) {
            case Save save -> declared(Audit.TRAIL, save::describe);
            case Remove(String name) ->
                    declared(
                            Audit.TRAIL,
                            () -> new Phrase("remove-link name={name}").with("name", name));
            case TakeOver over ->
                    declared(Audit.LOG_FILE, () -> "take-over-link name=" + over.name());
            case RecordSynced synced ->
                    declared(Audit.LOG_FILE, () -> "record-synced link=" + synced.name());
        };
    }

    /** Adds or replaces a link. */
    record Save(Link link, boolean isNew) implements LinkCommand {
        private Phrase describe() {
            return (isNew ? new Phrase("add-link {link}") : new Phrase("change-link {link}"))
                    .with("link", link.describe());
        }
    }

    /** Removes a link. */
    record Remove(String name) implements LinkCommand {}

    /**
     * Records that the leader of a term has written all copies of a link. The node that ran the
     * link before can then stop.
     */
    record TakeOver(String name, long term) implements LinkCommand {}

    /**
     * Records what the link knows about configurations. It is refused if the link no longer has
     * these addresses, because the records then describe another server.
     *
     * @param revision the revision of the records that the sender has read. The command is refused
     *     if the records have changed since then, because a late command of a former leader would
     *     undo newer records.
     */
    record RecordSynced(
            String name, List<String> addresses, long revision, List<LinkView.Synced> configs)
            implements LinkCommand {
        public RecordSynced {
            addresses = List.copyOf(addresses);
            configs = List.copyOf(configs);
        }
    }

    private static Declaration declared(Audit audit, Supplier<?> line) {
        return new Declaration(
                FeatureLevel.BASE, new Right.Admin(new Phrase("links")), audit, line);
    }
}
