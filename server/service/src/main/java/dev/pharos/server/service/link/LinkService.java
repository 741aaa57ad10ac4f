package dev.pharos.server.service.link;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.link.Link;
import dev.pharos.core.link.LinkCommand;
import dev.pharos.core.link.LinkView;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.link.LinkReport.RunningLink;
import dev.pharos.server.service.link.LinkReport.Silence;
import dev.pharos.server.service.link.LinkReport.SilentLink;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.link.LinkControl;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Lets administrators preview, add, change and remove links, and shows their status.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 *
 * @param controls returns the access to the links that run on a node
 */
public record LinkService(
        ThisSide here,
        CommandWriter writer,
        LinkRunners runners,
        Function<NodeId, LinkControl> controls) {
    private static final Phrase LINKS = new Phrase("links");
    private static final Duration CLEANUP_MAX = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);

    /**
     * The result of removing a link.
     *
     * @param before the status before the removal
     * @param clean whether the link has removed all its copies from the other side
     */
    @JsonTypeName("LinkRemoval")
    public record Removal(Optional<LinkStatus> before, boolean clean) {}

    /** Returns the link with this name, or all links. */
    public List<LinkReport> reports(Caller caller, Optional<String> name, boolean withClients) {
        catchUp(caller);
        List<Link> links = name.map(one -> List.of(require(one))).orElseGet(here.log()::links);
        return links.stream().map(link -> report(link, withClients)).toList().stream()
                .map(StageFailures::await)
                .toList();
    }

    private CompletionStage<LinkReport> report(Link link, boolean withClients) {
        var options = LinkReport.Options.of(link);
        return control()
                .status(link.name(), withClients)
                .handle(
                        (status, failure) ->
                                failure == null
                                        ? new RunningLink(options, status)
                                        : new SilentLink(
                                                options, Silence.UNKNOWN, describe(failure)));
    }

    private Optional<LinkStatus> status(Link link, boolean withClients) {
        return StageFailures.await(report(link, withClients)) instanceof RunningLink running
                ? Optional.of(running.status())
                : Optional.empty();
    }

    private static Phrase describe(Throwable failure) {
        return StageFailures.fault(failure)
                .map(Fault::phrase)
                .orElse(
                        new Phrase(
                                "the node that runs the link has not answered; try again in a few"
                                        + " seconds"));
    }

    private LinkControl control() {
        return controls.apply(runners.runningNode());
    }

    /** Returns what a new link would copy. Changes nothing on either side. */
    public LinkPreview preview(Caller caller, String name, UnaryOperator<Link> options) {
        Link link = newLink(caller, name, options);
        try (OtherSide other = LinkSession.connect(here, link)) {
            return LinkPreview.of(here, other, link);
        } catch (IOException e) {
            throw unusable(link, e);
        }
    }

    /** Adds a link, if the other side is reachable and accepts the login. */
    public void add(Caller caller, String name, UnaryOperator<Link> options) {
        Link link = newLink(caller, name, options);
        checkConnection(link);
        StageFailures.await(writer.append(caller, new LinkCommand.Save(link, true)));
    }

    /**
     * Changes a link. New addresses or a new login are tried first.
     *
     * @param isForced whether a new direction may delete or overwrite configurations
     */
    public void change(Caller caller, String name, UnaryOperator<Link> options, boolean isForced) {
        catchUp(caller);
        Link before = require(name);
        caller.expected().require(LinkReport.Options.digestOf(before), name);
        Link link = options.apply(before);
        check(link);
        if (!link.connection().equals(before.connection())) {
            checkConnection(link);
        }
        Link.Direction direction = link.configs().direction();
        boolean isTurned =
                direction != before.configs().direction() && direction != Link.Direction.NONE;
        // The link forgets its records when it gets other addresses.
        Optional<LinkView.Entry> records =
                here.log().find(name).filter(_ -> shareAddress(link, before));
        if (!isForced && isTurned && records.isPresent()) {
            var problems = status(before, true).map(LinkStatus::problems).orElse(List.of());
            new LinkRisks(here).checkTurn(records.get().with(link), problems);
        }

        StageFailures.await(writer.append(caller, new LinkCommand.Save(link, false)));
        status(link, false); // makes the running link apply the change now
    }

    private static boolean shareAddress(Link one, Link other) {
        return !Collections.disjoint(one.connection().addresses(), other.connection().addresses());
    }

    /** Throws if a link would send secrets to its other side once encryption is stopped. */
    public void checkDecryption() {
        here.log().entries().forEach(new LinkRisks(here)::checkDecryption);
    }

    /** Removes a link and its copies of instances. Copied configurations stay on both sides. */
    public Removal remove(Caller caller, String name) {
        catchUp(caller);
        Link link = require(name);
        caller.expected().require(LinkReport.Options.digestOf(link), name);
        Optional<LinkStatus> before = status(link, false);
        StageFailures.await(writer.append(caller, new LinkCommand.Save(link.stopped(), false)));
        boolean isClean = awaitCleanup(link);
        StageFailures.await(writer.append(caller, new LinkCommand.Remove(name)));
        return new Removal(before, isClean);
    }

    /**
     * Waits until a stopped link has removed its copies. Persistent copies would otherwise stay on
     * the other side forever.
     */
    private boolean awaitCleanup(Link link) {
        long endMillis = here.runtime().steadyMillis() + CLEANUP_MAX.toMillis();
        while (here.runtime().steadyMillis() < endMillis) {
            Pace.sleep(here.runtime(), POLL);
            LinkStatus status = status(link, false).orElse(null);
            if (status != null && status.state() == LinkStatus.State.UNREACHABLE) {
                return false;
            }
            if (status != null
                    && status.state() != LinkStatus.State.SYNCING
                    && status.copies().exported() == 0) {
                return status.problems().stream()
                        .map(LinkProblem::kind)
                        .noneMatch(List.of(Kind.REFUSED_THERE, Kind.UNREADABLE_THERE)::contains);
            }
        }
        return false;
    }

    /** See {@link LinkControl#overwrite}. */
    public List<String> overwrite(Caller caller, String name, List<String> configs) {
        catchUp(caller);
        require(name);
        Phrase remedy = new Phrase("check the link with pharos link status");
        Function<Throwable, List<String>> explain =
                failure -> {
                    throw FaultException.unavailable(describe(failure), remedy);
                };
        List<String> approved =
                StageFailures.await(control().overwrite(name, configs).exceptionally(explain));
        if (!approved.isEmpty()) {
            Phrase line =
                    approved.size() == 1
                            ? new Phrase("overwrite-through-link name={name} count=1 first={first}")
                                    .with("name", name)
                                    .with("first", approved.getFirst())
                            : new Phrase(
                                            "overwrite-through-link name={name} count={count}"
                                                    + " first={first}")
                                    .with("name", name)
                                    .with("count", approved.size())
                                    .with("first", approved.getFirst());
            StageFailures.await(writer.access().audit().record(caller, line));
        }
        return approved;
    }

    /**
     * Checks the caller's rights, and waits for recent changes of links. Without a leader, the last
     * known links are used.
     */
    private void catchUp(Caller caller) {
        writer.access().requireAdmin(caller, LINKS);
        StageFailures.awaitQuietly(
                here.log().log().barrier().toCompletableFuture(), Duration.ofSeconds(5));
        here.log().machine().requireCaughtUp();
    }

    private Link require(String name) {
        return here.log()
                .find(name)
                .map(LinkView.Entry::link)
                .orElseThrow(() -> FaultException.notFound(new Phrase("link"), name));
    }

    private Link newLink(Caller caller, String name, UnaryOperator<Link> options) {
        catchUp(caller);
        if (here.log().find(name).isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("link"),
                    name,
                    new Phrase("it exists already; change it with pharos link change"));
        }
        Link link =
                options.apply(
                        LinkRules.standard(
                                name, "%08x".formatted(here.runtime().random().nextInt())));
        check(link);
        return link;
    }

    private void check(Link link) {
        LinkRules.check(link);
        String user = link.configs().localUser();
        if (!user.isEmpty() && here.accounts().get().users().get(user).isEmpty()) {
            throw FaultException.invalid("localUser", user, new Phrase("a user of this cluster"));
        }
        for (Link other : here.log().links()) {
            if (!other.name().equals(link.name())
                    && other.scope().overlaps(link.scope())
                    && shareAddress(other, link)) {
                throw FaultException.failedPrecondition(
                        new Phrase("link"),
                        link.name(),
                        new Phrase(
                                        "the link {name} already copies these namespaces at this"
                                                + " address")
                                .with("name", other.name()));
            }
        }
    }

    private void checkConnection(Link link) {
        try {
            LinkSession.connect(here, link).close();
        } catch (IOException e) {
            throw unusable(link, e);
        }
    }

    private static FaultException unusable(Link link, IOException cause) {
        return FaultException.failedPrecondition(
                new Phrase("link"),
                link.name(),
                new Phrase("the other side cannot be used: {reason}")
                        .with("reason", Phrase.messageOf(cause)));
    }
}
