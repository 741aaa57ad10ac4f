package dev.pharos.server.service.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the copies of instances up to date on both sides of a link. Thread-safe.
 *
 * <p>Each change on either side queues its service. A worker then computes all copies of that
 * service from the current lists, and writes them if they have changed. There are two queues. The
 * import queue never waits for the other side, so the copies in this cluster stay right while the
 * other side hangs.
 */
final class InstanceSync {
    private static final int REMOTE_WORKERS = 16;
    private static final int LOCAL_WORKERS = 2;

    /** If the other side does not push, this many services are read again each second. */
    private static final int CHECKS_WITHOUT_PUSHES = 100;

    /**
     * If the other side pushes, one service is read again at this interval, in case a push was
     * lost.
     */
    private static final int CHECK_TICKS = 5;

    /** The numbers for the status of the link. */
    record Totals(
            int imported,
            int exported,
            LinkStatus.Stale stale,
            List<LinkProblem> problems,
            List<ServiceName> servicesThere) {}

    private final ThisSide here;
    private final NodeRuntime runtime;
    private final Supplier<Link> link;
    private final BooleanSupplier leads;
    private final LocalCopies localCopies;
    private final MassLossDetector losses = new MassLossDetector();
    private final Map<ServiceName, LinkedService> services = new ConcurrentHashMap<>();
    private final WorkQueue<ServiceName> imports;
    private final WorkQueue<ServiceName> exchanges;
    private Iterator<LinkedService> nextChecks = Collections.emptyIterator();
    private volatile @Nullable LinkSession session;
    private volatile boolean isClosed;
    private long ticks;

    InstanceSync(ThisSide here, Supplier<Link> link, BooleanSupplier leads) {
        this.here = here;
        this.runtime = here.runtime();
        this.link = link;
        this.leads = leads;
        this.localCopies = new LocalCopies(here, link.get());

        this.imports =
                new WorkQueue<>(
                        runtime.tasks(),
                        LOCAL_WORKERS,
                        name -> withService(name, this::importCopies));
        this.exchanges =
                new WorkQueue<>(
                        runtime.tasks(), REMOTE_WORKERS, name -> withService(name, this::exchange));
    }

    /**
     * Takes over the copies that another node, or an earlier run of this node, has left in this
     * cluster.
     */
    void adoptCopies() {
        here.services()
                .filter(
                        name ->
                                here.instancesOf(name).stream()
                                        .anyMatch(link.get().importMark()::isOn))
                .forEach(name -> imports.add(service(name).name));
    }

    private LinkedService service(ServiceName name) {
        return services.computeIfAbsent(
                name,
                _ -> {
                    List<Instance> adopted =
                            here.instancesOf(name).stream()
                                    .filter(link.get().importMark()::isOn)
                                    .map(CopyMark::removeFrom)
                                    .toList();
                    return new LinkedService(
                            name,
                            localCopies.writer(name),
                            new RemoteList(adopted, runtime.steadyMillis()));
                });
    }

    private void withService(ServiceName name, Consumer<LinkedService> action) {
        LinkedService service = services.get(name);
        if (service != null && !isClosed) {
            action.accept(service);
        }
    }

    void connected(LinkSession opened) {

        session = opened;
    }

    void disconnected() {
        session = null;
        for (LinkedService service : services.values()) {
            service.remote.disconnected(runtime.steadyMillis());
            service.needsImport = true;
        }
    }

    /** Applies new options of the link to all services. */
    void linkChanged() {

        services.values()
                .forEach(
                        service -> {
                            service.exportedBy = null;
                            service.needsImport = true;
                            imports.add(service.name);
                            exchanges.add(service.name);
                        });
    }

    /** Handles a change of a service in this cluster. Never blocks. */
    void changedHere(ServiceName name) {
        if (link.get().scope().includes(name)
                && (services.containsKey(name) || !here.instancesOf(name).isEmpty())) {
            service(name);
            imports.addUrgent(name);
            exchanges.addUrgent(name);
        }
    }

    /** Handles a push of the other side. Never blocks. */
    void changedThere(ServiceName name, OtherSide.Pushed list) {
        withService(
                name,
                service -> {
                    service.pushed.set(list);
                    exchanges.addUrgent(name);
                });
    }

    /** Adds new services, and reads a service again if its numbers differ from the known list. */
    void surveyed(Survey survey, LinkSession by) {
        survey.services().keySet().forEach(this::service);
        services.values()
                .forEach(
                        one ->
                                one.counts =
                                        survey.services()
                                                .getOrDefault(one.name, OtherSide.Counts.NONE));
        by.definedThere = survey.definedThere();
        by.namespaces = survey.namespaces();
        for (LinkedService service : services.values()) {
            if (!isCurrent(service.readBy)) {
                exchanges.add(service.name);
            } else if (link.get().scope().includes(service.name)
                    && !service.counts.equals(OtherSide.Counts.of(service.remote.listed()))) {
                service.needsRead.set(true);
                exchanges.add(service.name);
            } else if (!survey.services().containsKey(service.name)) {
                exchanges.add(service.name);
            }
        }
    }

    /**
     * Retries failed work, ends grace periods and checks a few services. Call this once a second,
     * from one thread.
     */
    void tick() {
        LinkSession now = session;
        boolean isSurveyed = now != null && now.namespaces != null;
        for (LinkedService service : services.values()) {
            if (service.needsImport || service.imported.needsRetry()) {
                imports.add(service.name);
            }
            if (isSurveyed && (!isCurrent(service.exportedBy) || service.exported.needsRetry())) {
                exchanges.add(service.name);
            }
        }
        if (now != null && isSurveyed && (!now.other.pushes() || ticks++ % CHECK_TICKS == 0)) {
            checkSome(now.other.pushes() ? 1 : CHECKS_WITHOUT_PUSHES);
        }
    }

    private void checkSome(int count) {
        if (!nextChecks.hasNext()) {
            nextChecks = services.values().iterator();
        }
        for (int i = 0; i < count && nextChecks.hasNext(); i++) {
            LinkedService service = nextChecks.next();
            service.needsRead.set(true);
            exchanges.add(service.name);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a session is identified by its object
    private boolean isCurrent(@Nullable LinkSession other) {
        return other != null && other == session;
    }

    /** Returns whether the current session has read and written every service at least once. */
    boolean isCaughtUp() {
        LinkSession now = session;
        return now != null
                && now.namespaces != null
                && services.values().stream()
                        .allMatch(one -> isCurrent(one.exportedBy) && !one.needsImport);
    }

    /**
     * Reads the other side's list of a service if it may have changed, and then writes the copies
     * to the other side.
     */
    private void exchange(LinkedService service) {
        LinkSession now = session;
        if (now == null
                || now.namespaces == null
                || (isCurrent(service.exportedBy)
                        && !service.refusals.isDue(runtime.steadyMillis()))) {
            return;
        }
        Link used = link.get();
        LinkProblem.Kind kind = LinkProblem.Kind.UNREADABLE_THERE;
        try {
            read(service, now);
            kind = LinkProblem.Kind.REFUSED_THERE;
            exportCopies(service, now.other);
            forgetIfUnused(service, now.other);
            service.refusals.reset();
        } catch (IOException e) {
            service.needsRead.set(true);
            service.exported = service.exported.failed(service.name, kind, e);
            if (!(e instanceof RefusedException)) {
                return;
            }
            service.refusals.failed(runtime.steadyMillis());
        }
        if (used.equals(link.get())) {
            service.exportedBy = now;
        }
    }

    private void read(LinkedService service, LinkSession now) throws IOException {
        boolean isFirst = !isCurrent(service.readBy);
        OtherSide.Pushed pushed = service.pushed.getAndSet(null);
        boolean needsRead = service.needsRead.getAndSet(false);
        Optional<List<Instance>> list = Optional.empty();
        if (isFirst && now.other.pushes()) {
            list =
                    Optional.of(now.other.subscribe(service.name))
                            .filter(
                                    first ->
                                            first.isReliable()
                                                    && OtherSide.Counts.of(first.instances())
                                                            .equals(service.counts))
                            .map(OtherSide.Pushed::instances);
        } else if (!isFirst && !needsRead) {
            if (pushed == null) {
                return;
            }
            list =
                    Optional.of(pushed)
                            .filter(one -> isComplete(one, service.remote.listed()))
                            .map(OtherSide.Pushed::instances);
        }
        List<Instance> listed = list.isPresent() ? list.get() : now.other.instances(service.name);
        if (leads.getAsBoolean() && link.get().instances().direction().imports()) {
            DubboMetadata.copy(
                    service.name,
                    CopyRules.originals(listed),
                    now.other.configs(),
                    new LocalConfigs(here, link.get()),
                    service.importedMetadata);
        }
        if (!isCurrent(now)) {
            throw new IOException("the connection has ended");
        }
        long nowMillis = runtime.steadyMillis();
        boolean hasChanged = service.remote.set(listed, nowMillis);
        service.readBy = now;
        for (ServiceName suspicious :
                losses.observe(service.name, service.remote.hasOriginals(), nowMillis)) {
            withService(suspicious, one -> one.remote.doubt());
            imports.addUrgent(suspicious);
        }
        if (isFirst) {
            service.needsImport = true;
            imports.add(service.name);
        } else if (hasChanged) {
            imports.addUrgent(service.name);
        }
    }

    /**
     * Returns whether a push can replace the known list. An instance that is missing in a push may
     * have been disabled instead of removed, so the link must then read the full list.
     */
    private boolean isComplete(OtherSide.Pushed pushed, List<Instance> known) {
        Set<Instance.Address> addresses =
                pushed.instances().stream().map(Instance::address).collect(Collectors.toSet());
        return pushed.isReliable()
                && known.stream().allMatch(one -> addresses.contains(one.address()));
    }

    private void exportCopies(LinkedService service, OtherSide other) throws IOException {
        Link now = link.get();
        List<Instance> listed = service.remote.listed();
        List<Instance> wanted =
                now.instances().direction().exports() && now.scope().includes(service.name)
                        ? CopyRules.copies(
                                CopyRules.originals(here.instancesOf(service.name)),
                                listed,
                                now.exportMark(),
                                now.instances().isFallback())
                        : List.of();
        List<Instance> copies = listed.stream().filter(now.exportMark()::isOn).toList();
        if (leads.getAsBoolean()) {
            DubboMetadata.copy(
                    service.name,
                    wanted,
                    new LocalConfigs(here, now),
                    other.configs(),
                    service.exportedMetadata);
        }
        var refused = other.writeCopies(service.name, wanted, copies, leads.getAsBoolean());
        service.exported =
                LinkedService.Written.of(
                        service.name, wanted, refused, LinkProblem.Kind.REFUSED_THERE);
    }

    private void importCopies(LinkedService service) {
        service.needsImport = false;
        Link now = link.get();
        RemoteList.Source source = source(service);
        List<Instance> wanted =
                now.instances().direction().imports() && now.scope().includes(service.name)
                        ? CopyRules.copies(
                                source.originals(),
                                here.instancesOf(service.name),
                                now.importMark(),
                                now.instances().isFallback())
                        : List.of();
        try {
            var refused = service.importer.write(wanted);
            var written =
                    LinkedService.Written.of(
                            service.name, wanted, refused, LinkProblem.Kind.REFUSED_HERE);
            boolean hasLeftovers = localCopies.removeLeftovers(service.name, wanted);
            service.imported =
                    new LinkedService.Written(
                            written.copies(),
                            written.problems(),
                            written.needsRetry() || hasLeftovers || source.stale().instances() > 0);
        } catch (IOException e) {
            service.imported =
                    service.imported.failed(service.name, LinkProblem.Kind.REFUSED_HERE, e);
        }
    }

    private RemoteList.Source source(LinkedService service) {
        return service.remote.source(
                runtime.steadyMillis(), link.get().instances().graceSeconds() * 1_000L);
    }

    /** Drops a service that has no copies, and that has no instances or is no longer selected. */
    private void forgetIfUnused(LinkedService service, OtherSide other) throws IOException {
        boolean hasCopies =
                service.imported.copies() + service.exported.copies() > 0
                        || service.imported.needsRetry()
                        || service.remote.listed().stream().anyMatch(link.get().exportMark()::isOn);
        if (hasCopies) {
            return;
        }
        if (!link.get().scope().includes(service.name)
                || service.isIdle(
                        here.instancesOf(service.name).isEmpty(), runtime.steadyMillis())) {
            other.forget(service.name);
            services.remove(service.name);
            losses.forget(service.name);
            changedHere(service.name);
        }
    }

    /** Returns the services that the link knows on either side. */
    Set<ServiceName> names() {
        return Set.copyOf(services.keySet());
    }

    /**
     * Returns the namespaces that have copies of instances in this cluster, or on the other side.
     */
    Set<Namespace> namespacesWithCopies(boolean isHere) {
        return services.values().stream()
                .filter(one -> (isHere ? one.imported : one.exported).copies() > 0)
                .map(one -> one.name.namespace())
                .collect(Collectors.toSet());
    }

    Totals totals() {
        int imported = 0;
        int exported = 0;
        LinkStatus.Stale stale = LinkStatus.Stale.NONE;
        List<LinkProblem> problems = new ArrayList<>();
        List<ServiceName> servicesThere = new ArrayList<>();
        for (LinkedService service : services.values()) {
            imported += service.imported.copies();
            problems.addAll(service.imported.problems());
            if (session != null) {
                exported += service.exported.copies();
                problems.addAll(service.exported.problems());
            }
            if (service.imported.copies() > 0) {
                LinkStatus.Stale kept = source(service).stale();
                stale =
                        stale.plus(
                                new LinkStatus.Stale(
                                        Math.min(kept.instances(), service.imported.copies()),
                                        kept.ageSeconds(),
                                        kept.leftSeconds()));
            }
            if (service.remote.hasOriginals()) {
                servicesThere.add(service.name);
            }
        }
        return new Totals(imported, exported, stale, problems, servicesThere);
    }

    /** Stops all work, and removes this node's copies from this cluster. */
    void close() {
        isClosed = true;
        localCopies.close();
    }
}
