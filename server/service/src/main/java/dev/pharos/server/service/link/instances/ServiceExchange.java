package dev.pharos.server.service.link.instances;

import dev.pharos.core.link.Link;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.link.configs.DubboMetadata;
import dev.pharos.server.service.link.configs.LocalConfigs;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The requests to the other side for one service: reading its list, and writing the copies there.
 * An instance of this class serves one run, and its methods block.
 *
 * @param leads whether this node is the leader
 */
record ServiceExchange(
        ThisSide here, Link link, LinkSession session, LinkedService service, boolean leads)
        implements CopyEdits.Side {
    /**
     * Returns the other side's instances, or empty if they have not changed since the last read.
     */
    Optional<List<Instance>> readChanged() throws IOException {
        try {
            return readList();
        } catch (RefusedException e) {
            // A server may refuse the name of a service. If its catalog lacks the service, there is
            // nothing to read.
            Survey survey = session.survey;
            if (survey != null
                    && survey.problems().isEmpty()
                    && service.counts.all() == 0
                    && link.scope().includes(service.name)) {
                return Optional.of(List.of());
            }
            throw e;
        }
    }

    private Optional<List<Instance>> readList() throws IOException {
        OtherSide other = session.other;
        boolean isFirst = !session.equals(service.readBy);
        OtherSide.Pushed pushed = service.pushed.getAndSet(null);
        boolean needsRead = service.needsRead.getAndSet(false);
        long startMillis = here.runtime().steadyMillis();
        Optional<OtherSide.Pushed> usable = Optional.empty();
        if (isFirst && other.pushes()) {
            OtherSide.Pushed subscribed = other.subscribe(service.name);
            service.isProtectedThere = Optional.of(subscribed.isProtected());
            if (subscribed.isReliable()
                    && OtherSide.Counts.of(subscribed.instances()).equals(service.counts)) {
                usable = Optional.of(subscribed);
            }
        } else if (!isFirst && !needsRead) {
            if (pushed == null) {
                return Optional.empty();
            }
            usable = Optional.of(pushed).filter(this::isComplete);
        }
        List<Instance> listed =
                usable.isPresent() ? usable.get().instances() : other.instances(service.name);
        if (copiesMetadata() && link.instances().direction().imports()) {
            DubboMetadata.copy(
                    service.name,
                    CopyRules.originals(listed),
                    other.configs(),
                    new LocalConfigs(here, link),
                    service.importedMetadata);
        }
        if (usable.isEmpty()) {
            service.readMillis = startMillis;
        }
        return Optional.of(listed);
    }

    /**
     * Returns whether a push can replace the known list. An instance that is missing in a push may
     * have been disabled instead of removed, so the link must then read the full list.
     */
    private boolean isComplete(OtherSide.Pushed pushed) {
        Set<Instance.Address> addresses = CopyRules.addresses(pushed.instances());
        return pushed.isReliable()
                && service.remote.listed().stream()
                        .allMatch(one -> addresses.contains(one.address()));
    }

    private boolean copiesMetadata() {
        return leads
                && link.scope().includes(service.name)
                && !Objects.equals(session.sharesDatabase, true);
    }

    @Override
    public List<Instance> read() throws IOException {
        return session.other.instances(service.name);
    }

    @Override
    public void edit(Instance values, Instance registered) throws IOException {
        session.other.edit(service.name, values, registered.metadata());
    }

    /** Writes the copies of this cluster's instances to the other side. */
    LinkedService.Written export() throws IOException {
        List<Instance> listed = service.remote.listed();
        List<Instance> wanted =
                CopyRules.exports(link, service.name, here.instancesOf(service.name), listed);
        if (copiesMetadata()) {
            DubboMetadata.copy(
                    service.name,
                    wanted,
                    new LocalConfigs(here, link),
                    session.other.configs(),
                    service.exportedMetadata);
        }
        List<Instance> marked = listed.stream().filter(link.exportMark()::isOn).toList();
        var refused =
                session.other.writeCopies(
                        service.name, wanted, listed, findLeftovers(wanted, marked), leads);
        List<Instance> outdated =
                service.edits.observe(
                        wanted.stream().filter(one -> !refused.containsKey(one.address())).toList(),
                        listed,
                        service.readMillis);
        // A node that is cut off may have outdated originals.
        if (leads) {
            service.edits.repair(outdated, this);
        }
        compareCalls(listed, refused.keySet());
        return LinkedService.Written.of(service.name, wanted, refused, Kind.REFUSED_THERE);
    }

    /**
     * Returns the leftover copies on the other side. A real instance can inherit the mark of the
     * link from an override. So this method first removes the mark from the override. An instance
     * that still has the mark is a copy.
     */
    private Set<Instance.Address> findLeftovers(List<Instance> wanted, List<Instance> marked)
            throws IOException {
        Set<Instance.Address> strays = CopyRules.addresses(marked);
        wanted.forEach(one -> strays.remove(one.address()));
        if (!session.other.keepsMarks()) {
            return strays;
        }
        long nowMillis = here.runtime().steadyMillis();
        Set<Instance.Address> lasting =
                service.strays.observe(strays, nowMillis, service.readMillis);
        for (Instance stray : marked) {
            if (lasting.contains(stray.address()) && !service.unmarked.includes(stray.address())) {
                try {
                    session.other.edit(service.name, CopyMark.removeFrom(stray), Map.of());
                } catch (RefusedException _) {
                    // The instance has gone in the meantime, or the link may not write. Try again
                    // later.
                    lasting.remove(stray.address());
                }
            }
        }
        return service.unmarked.observe(lasting, nowMillis, service.readMillis);
    }

    /** Records the lasting differences between the sides that no other problem explains. */
    private void compareCalls(List<Instance> listed, Set<Instance.Address> refused) {
        ServiceView own = here.viewOf(service.name);
        boolean isProtected = InstanceFilter.ALL.of(own).isProtected();
        CallComparison calls =
                CallComparison.of(
                        link,
                        new CallComparison.Listed(own.instances(), isProtected),
                        new CallComparison.Listed(
                                listed, service.isProtectedThere.orElse(isProtected)));
        boolean isExplained =
                !service.imported.problems().isEmpty()
                        || service.source(link, here.runtime().steadyMillis()).stale().instances()
                                > 0
                        || !link.scope().includes(service.name);
        Set<Instance.Address> differing = isExplained ? new HashSet<>() : calls.differing();
        differing.removeAll(refused);
        differing.removeIf(service.edits::isEdited);
        long nowMillis = here.runtime().steadyMillis();
        service.differing =
                service.differences.observe(differing, nowMillis, service.readMillis).stream()
                        .map(one -> Kind.CALLS_DIFFER.at(service.name, one, calls.describe(one)))
                        .toList();
    }

    /**
     * Returns whether the link can forget the service: it has no copies, and it has no instances or
     * is no longer selected.
     */
    boolean isUnused() {
        boolean hasCopies =
                service.imported.copies() + service.exported.copies() > 0
                        || service.imported.needsRetry()
                        || service.remote.listed().stream().anyMatch(link.exportMark()::isOn);
        boolean isIdle =
                service.isIdle(
                        here.instancesOf(service.name).isEmpty(), here.runtime().steadyMillis());
        return !hasCopies && (isIdle || !link.scope().includes(service.name));
    }
}
