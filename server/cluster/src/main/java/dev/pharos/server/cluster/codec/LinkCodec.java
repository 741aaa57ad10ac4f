package dev.pharos.server.cluster.codec;

import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkCommand.RecordSynced;
import dev.pharos.core.link.LinkCommand.Remove;
import dev.pharos.core.link.LinkCommand.Save;
import dev.pharos.core.link.LinkCommand.TakeOver;
import dev.pharos.core.link.LinkState;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.link.LinkView.Entry;
import dev.pharos.core.link.LinkView.Synced;
import dev.pharos.server.cluster.codec.SubjectCodec.Parts;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The binary format of links. A snapshot stores each password in a separate part, so that backups
 * can leave it out.
 */
final class LinkCodec {
    private static final int ENTRY = 27;
    static final int PASSWORD = 28;
    private static final int SYNCED = 29;

    private LinkCodec() {}

    static SubjectCodec<LinkCommand, LinkView> create() {
        SubjectCodec<LinkCommand, LinkView> codec = new SubjectCodec<>(LinkState.SUBJECT);
        codec.writeWith(LinkCodec::writeParts);
        codec.readWith(ENTRY, (view, in) -> view.with(in.read(LinkCodec::entry)));
        codec.readWith(PASSWORD, (view, in) -> addPassword(view, in.text(), in.text()));
        codec.readWith(
                SYNCED, (view, in) -> addSynced(view, in.text(), in.read(LinkCodec::synced)));

        Variants<LinkCommand> all = codec.commands();
        all.add(110, Save.class, LinkCodec::save);
        all.add(111, Remove.class, io -> new Remove(io.text(Remove::name)));
        all.add(112, TakeOver.class, LinkCodec::takeOver);
        all.add(113, RecordSynced.class, LinkCodec::recordSynced);
        return codec;
    }

    /** Writes the entry of each link, followed by the parts that begin with the link's name. */
    private static void writeParts(LinkView view, Parts parts) {
        for (Entry entry : view.entries().values()) {
            parts.add(ENTRY, LinkCodec::entry, entry);
            String name = entry.link().name();
            String password = entry.link().connection().password();
            parts.add(
                    PASSWORD, Format.entry(Formats.TEXT, Formats.TEXT), Map.entry(name, password));
            for (Synced one : entry.synced().values()) {
                parts.add(
                        SYNCED,
                        Format.entry(Formats.TEXT, LinkCodec::synced),
                        Map.entry(name, one));
            }
        }
    }

    private static LinkView addPassword(LinkView view, String name, String password) {
        return change(view, name, old -> old.with(old.link().withPassword(password)));
    }

    private static LinkView addSynced(LinkView view, String name, Synced synced) {
        return change(view, name, old -> old.with(synced));
    }

    private static LinkView change(LinkView view, String name, UnaryOperator<Entry> change) {
        // The link is missing if the caller reads a single part, for example to count the parts.
        return view.entries().get(name).map(change).map(view::with).orElse(view);
    }

    private static Save save(Fields<Save> io) {
        Link link = io.field(Save::link, LinkCodec::link);
        String password = io.text(save -> save.link().connection().password());
        return new Save(link.withPassword(password), io.flag(Save::isNew));
    }

    private static Entry entry(Fields<Entry> io) {
        return new Entry(io.field(Entry::link, LinkCodec::link), io.int64(Entry::takeOverTerm))
                .withRevision(io.int64(Entry::revision));
    }

    private static TakeOver takeOver(Fields<TakeOver> io) {
        return new TakeOver(io.text(TakeOver::name), io.int64(TakeOver::term));
    }

    private static RecordSynced recordSynced(Fields<RecordSynced> io) {
        return new RecordSynced(
                io.text(RecordSynced::name),
                io.list(RecordSynced::addresses, Formats.TEXT),
                io.int64(RecordSynced::revision),
                io.list(RecordSynced::configs, LinkCodec::synced));
    }

    private static Link link(Fields<Link> io) {
        return new Link(
                io.text(Link::name),
                io.text(Link::id),
                io.text(Link::site),
                io.field(Link::connection, LinkCodec::connection),
                io.field(Link::scope, LinkCodec::scope),
                io.field(Link::instances, LinkCodec::instances),
                io.field(Link::configs, LinkCodec::configs));
    }

    private static Link.Connection connection(Fields<Link.Connection> io) {
        return new Link.Connection(
                io.list(Link.Connection::addresses, Formats.TEXT),
                io.text(Link.Connection::user),
                "", // The password is stored separately.
                io.text(Link.Connection::trust),
                io.constant(Link.Connection::protocol, Link.Protocol.class),
                io.int32(Link.Connection::grpcOffset),
                io.flag(Link.Connection::grpcTls));
    }

    private static Link.Scope scope(Fields<Link.Scope> io) {
        return new Link.Scope(
                io.list(Link.Scope::namespaces, ConfigFields.NAMESPACE),
                io.list(Link.Scope::services, Formats.TEXT));
    }

    private static Link.Instances instances(Fields<Link.Instances> io) {
        return new Link.Instances(
                io.constant(Link.Instances::direction, Link.Direction.class),
                io.flag(Link.Instances::isFallback),
                io.int32(Link.Instances::graceSeconds));
    }

    private static Link.Configs configs(Fields<Link.Configs> io) {
        return new Link.Configs(
                io.constant(Link.Configs::direction, Link.Direction.class),
                io.text(Link.Configs::localUser),
                io.flag(Link.Configs::sendsSecrets));
    }

    private static Synced synced(Fields<Synced> io) {
        return new Synced(
                io.field(Synced::key, ConfigFields.KEY),
                io.text(Synced::last),
                io.constant(Synced::phase, Synced.Phase.class),
                io.text(Synced::next));
    }
}
