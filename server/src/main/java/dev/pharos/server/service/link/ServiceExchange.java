package dev.pharos.server.service.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.link.LinkProblem;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The requests to the other side for one service: reading its list, and writing the copies there.
 * An instance of this class serves one run, and its methods block.
 *
 * @param leads whether this node is the leader
 */
record ServiceExchange(
        ThisSide here, Link link, LinkSession session, LinkedService service, boolean leads) {
    /**
     * Returns the other side's instances, or empty if they have not changed since the last read.
     */
    Optional<List<Instance>> read() throws IOException {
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
        Optional<OtherSide.Pushed> usable = Optional.empty();
        if (isFirst && other.pushes()) {
            usable =
                    Optional.of(other.subscribe(service.name))
                            .filter(
                                    first ->
                                            first.isReliable()
                                                    && OtherSide.Counts.of(first.instances())
                                                            .equals(service.counts));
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
        return Optional.of(listed);
    }

    /**
     * Returns whether a push can replace the known list. An instance that is missing in a push may
     * have been disabled instead of removed, so the link must then read the full list.
     */
    private boolean isComplete(OtherSide.Pushed pushed) {
        Set<Instance.Address> addresses =
                pushed.instances().stream().map(Instance::address).collect(Collectors.toSet());
        return pushed.isReliable()
                && service.remote.listed().stream()
                        .allMatch(one -> addresses.contains(one.address()));
    }

    private boolean copiesMetadata() {
        return leads
                && link.scope().includes(service.name)
                && !Objects.equals(session.sharesDatabase, true);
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
        var refused = session.other.writeCopies(service.name, wanted, listed, leads);
        return LinkedService.Written.of(
                service.name, wanted, refused, LinkProblem.Kind.REFUSED_THERE);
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
