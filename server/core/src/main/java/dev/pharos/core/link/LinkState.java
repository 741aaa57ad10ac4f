package dev.pharos.core.link;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.link.LinkCommand.RecordSynced;
import dev.pharos.core.link.LinkCommand.Remove;
import dev.pharos.core.link.LinkCommand.Save;
import dev.pharos.core.link.LinkCommand.TakeOver;
import dev.pharos.core.link.LinkView.Entry;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;

/**
 * The state machine of links. It holds at most {@value #LINKS_MAX} links, and remembers at most
 * {@value #SYNCED_MAX} configurations for each link.
 */
public final class LinkState implements Subject.State<LinkCommand, LinkView> {
    public static final Subject<LinkCommand, LinkView> SUBJECT =
            new Subject<>("links", LinkCommand.class, LinkState::new);

    public static final int SYNCED_MAX = 200_000;
    static final int LINKS_MAX = 16;
    private static final Phrase LINK = new Phrase("link");

    private LinkView view = LinkView.EMPTY;

    @Override
    public LinkView view() {
        return view;
    }

    @Override
    public void restore(LinkView other) {
        view = other;
    }

    @Override
    public Outcome apply(LinkCommand command) {
        return Outcome.of(() -> view = next(command));
    }

    private LinkView next(LinkCommand command) {
        return switch (command) {
            case Save(Link link, boolean isNew) ->
                    view.with(isNew ? added(link) : replaced(entry(link.name()), link));
            case Remove(String name) ->
                    new LinkView(view.entries().without(entry(name).link().name()));
            case TakeOver(String name, long term) -> view.with(entry(name).takenOver(term));
            case RecordSynced synced -> view.with(recordSynced(entry(synced.name()), synced));
        };
    }

    private Entry added(Link link) {
        if (view.entries().get(link.name()).isPresent()) {
            throw FaultException.failedPrecondition(
                    LINK, link.name(), new Phrase("it exists already"));
        }
        FaultException.requireAtMost(
                Phrase.inContext("limit", "links"), view.entries().size() + 1L, LINKS_MAX);
        return new Entry(link, 0);
    }

    /**
     * Replaces a link. If all its addresses are new, the link forgets which configurations were in
     * sync. The addresses may lead to a different server, whose contents must not be taken for
     * newer versions.
     */
    private static Entry replaced(Entry entry, Link link) {
        boolean isSameServer =
                link.connection().addresses().stream()
                        .anyMatch(entry.link().connection().addresses()::contains);
        return isSameServer ? entry.with(link) : new Entry(link, entry.takeOverTerm());
    }

    private static Entry recordSynced(Entry before, RecordSynced command) {
        if (!command.addresses().equals(before.link().connection().addresses())) {
            throw FaultException.failedPrecondition(
                    LINK, command.name(), new Phrase("its addresses have changed"));
        }
        if (command.revision() != before.revision()) {
            throw FaultException.failedPrecondition(
                    LINK,
                    command.name(),
                    new Phrase(
                            "another node has just copied configurations; the link will"
                                    + " compare them again"));
        }
        Entry entry = before.withRevision(before.revision() + 1);
        for (LinkView.Synced config : command.configs()) {
            entry = entry.with(config);
        }
        FaultException.requireAtMost(
                Phrase.inContext("limit", "configurations"), entry.synced().size(), SYNCED_MAX);
        return entry;
    }

    private Entry entry(String name) {
        return view.entries().get(name).orElseThrow(() -> FaultException.notFound(LINK, name));
    }
}
