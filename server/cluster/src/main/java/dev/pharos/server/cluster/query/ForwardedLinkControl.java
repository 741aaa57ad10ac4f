package dev.pharos.server.cluster.query;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.link.LinkControl;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkStatus;
import dev.pharos.server.spi.link.LinkStatus.Clients;
import dev.pharos.server.spi.link.LinkStatus.Copies;
import dev.pharos.server.spi.link.LinkStatus.Names;
import dev.pharos.server.spi.link.LinkStatus.Stale;
import dev.pharos.server.spi.link.MoveStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Sends requests about links to the node that runs them. */
public record ForwardedLinkControl(PeerNetwork peers, NodeId node) implements LinkControl {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Format<Phrase> PHRASE =
            Format.of(
                    ForwardedLinkControl::writePhrase,
                    in -> in.untilCode(new Phrase(in.text(), in.text())));

    /** Asks for the status of a link. The flag says whether to include the clients. */
    private static final PeerQuery<Map.Entry<String, Boolean>, LinkStatus> STATUS =
            new PeerQuery<>(
                    PeerNetwork.Topic.LINK_CONTROL,
                    1,
                    Format.entry(Formats.TEXT, Formats.FLAG),
                    ForwardedLinkControl::linkStatus);

    /** Asks a link to overwrite some configurations. */
    private static final PeerQuery<Map.Entry<String, List<String>>, List<String>> OVERWRITE =
            new PeerQuery<>(
                    PeerNetwork.Topic.LINK_CONTROL,
                    2,
                    Format.entry(Formats.TEXT, Format.list(Formats.TEXT)),
                    Format.list(Formats.TEXT));

    /** Answers the requests of other nodes with the links that run on this node. */
    public static void serve(PeerNetwork peers, LinkControl here) {
        PeerQuery.serve(
                peers,
                List.of(
                        new PeerQuery.Handler<>(
                                STATUS,
                                request -> here.status(request.getKey(), request.getValue())),
                        new PeerQuery.Handler<>(
                                OVERWRITE,
                                request -> here.overwrite(request.getKey(), request.getValue()))));
    }

    @Override
    public CompletionStage<LinkStatus> status(String link, boolean withClients) {
        return STATUS.ask(peers, node, Map.entry(link, withClients), TIMEOUT);
    }

    @Override
    public CompletionStage<List<String>> overwrite(String link, List<String> configs) {
        return OVERWRITE.ask(peers, node, Map.entry(link, configs), TIMEOUT);
    }

    private static LinkStatus linkStatus(Fields<LinkStatus> io) {
        LinkStatus.State state = io.constant(LinkStatus::state, LinkStatus.State.class);
        String node = io.text(LinkStatus::node);
        Phrase server = io.field(LinkStatus::server, PHRASE);
        Phrase failure = io.field(LinkStatus::failure, PHRASE);
        Copies copies = io.field(LinkStatus::copies, ForwardedLinkControl::copies);
        Stale stale = io.field(LinkStatus::stale, ForwardedLinkControl::stale);
        int problemCount = io.int32(LinkStatus::problemCount);
        List<LinkProblem> problems =
                new ArrayList<>(io.list(LinkStatus::problems, ForwardedLinkControl::problem));
        Names servicesThere = io.field(LinkStatus::servicesThere, ForwardedLinkControl::names);
        Optional<Clients> clients = io.optional(LinkStatus::clients, ForwardedLinkControl::clients);
        // A second list of problems. This node leaves it empty, but release 0.7.0 uses both lists.
        problems.addAll(io.list(_ -> List.of(), ForwardedLinkControl::problem));
        List<MoveStep> checklist = io.list(LinkStatus::checklist, ForwardedLinkControl::step);
        io.codes();
        return new LinkStatus(
                state,
                node,
                server,
                failure,
                copies,
                stale,
                problemCount,
                LinkProblem.first(problems),
                servicesThere,
                clients,
                checklist);
    }

    private static void writePhrase(ByteWriter out, Phrase phrase) {
        out.english(phrase);
        out.text(phrase.chinese());
    }

    private static LinkProblem problem(Fields<LinkProblem> io) {
        return new LinkProblem(
                io.constant(LinkProblem::kind, LinkProblem.Kind.class),
                io.field(LinkProblem::item, PHRASE),
                io.field(LinkProblem::detail, PHRASE));
    }

    private static Copies copies(Fields<Copies> io) {
        return new Copies(
                io.int32(Copies::imported),
                io.int32(Copies::exported),
                io.int32(Copies::configs),
                io.flag(Copies::sharesDatabase));
    }

    private static Stale stale(Fields<Stale> io) {
        return new Stale(
                io.int32(Stale::instances),
                io.int64(Stale::ageSeconds),
                io.int64(Stale::leftSeconds));
    }

    private static Names names(Fields<Names> io) {
        return new Names(io.int32(Names::count), io.list(Names::first, Formats.TEXT));
    }

    private static Clients clients(Fields<Clients> io) {
        return new Clients(
                io.field(Clients::found, ForwardedLinkControl::names),
                io.int32(Clients::checked),
                io.int32(Clients::total),
                io.field(Clients::failure, PHRASE));
    }

    private static MoveStep step(Fields<MoveStep> io) {
        return new MoveStep(
                io.constant(MoveStep::topic, MoveStep.Topic.class),
                io.constant(MoveStep::state, MoveStep.State.class),
                io.field(MoveStep::text, PHRASE),
                io.text(MoveStep::command),
                io.field(MoveStep::items, ForwardedLinkControl::names));
    }
}
