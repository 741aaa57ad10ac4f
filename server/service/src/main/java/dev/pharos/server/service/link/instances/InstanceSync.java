package dev.pharos.server.service.link.instances;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.Backoff;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.time.Duration;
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
public final class InstanceSync {
    private static final int REMOTE_WORKERS = 16;
    private static final int LOCAL_WORKERS = 2;

    /** If the other side does not push, this many services are read again each second. */
    private static final int CHECKS_WITHOUT_PUSHES = 100;

    /**
     * If the other side pushes, one service is read again at this interval, in case a push was
     * lost.
     */
    private static final int CHECK_TICKS = 5;

    /**
     * The numbers for the status of the link.
     *
     * @param servicesThere the services that have their own instances on the other side
     * @param applicationsThere the services that have their own ephemeral instances there
     */
    public record Totals(
            int imported,
            int exported,
            LinkStatus.Stale stale,
            List<LinkProblem> problems,
            List<ServiceName> servicesThere,
            List<ServiceName> applicationsThere) {}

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

    public InstanceSync(ThisSide here, Supplier<Link> link, BooleanSupplier leads) {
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
    public void adoptCopies() {
        here.services()
                .filter(name -> !localCopies.listed(name).isEmpty())
                .forEach(name -> imports.add(service(name).name));
    }

    private LinkedService service(ServiceName name) {
        return services.computeIfAbsent(name, this::newService);
    }

    private LinkedService newService(ServiceName name) {
        List<Instance> adopted =
                localCopies.listed(name).stream().map(CopyMark::removeFrom).toList();
        losses.observe(name, !adopted.isEmpty(), runtime.steadyMillis());
        return new LinkedService(
                runtime,
                name,
                localCopies.writer(name),
                new RemoteList(adopted, runtime.steadyMillis()));
    }

    private void withService(ServiceName name, Consumer<LinkedService> action) {
        LinkedService service = services.get(name);
        if (service != null && !isClosed) {
            action.accept(service);
        }
    }

    public void connected(LinkSession opened) {
        services.values().forEach(LinkedService::retryNow);
        session = opened;
    }

    /** See {@link CopyEdits#approve}. */
    public List<String> approve(List<String> names) {
        List<String> approved = new ArrayList<>();
        for (LinkedService service : services.values()) {
            if (approved.addAll(service.edits.approve(names))) {
                exchanges.addUrgent(service.name);
            }
        }
        return approved;
    }

    public void disconnected() {
        session = null;
        services.values().forEach(this::unconfirm);
    }

    /** Applies new options of the link to all services. */
    public void linkChanged() {
        for (LinkedService service : services.values()) {
            service.retryNow();
            service.exportedBy = null;
            service.needsImport = true;
            imports.add(service.name);
            exchanges.add(service.name);
        }
    }

    /** Handles a change of a service in this cluster. Never blocks. */
    public void changedHere(ServiceName name) {
        if (link.get().scope().includes(name)
                && (services.containsKey(name) || !here.instancesOf(name).isEmpty())) {
            service(name);
            imports.addUrgent(name);
            exchanges.addUrgent(name);
        }
    }

    /** Handles a push of the other side. Never blocks. */
    public void changedThere(ServiceName name, OtherSide.Pushed list) {
        withService(
                name,
                service -> {
                    service.isProtectedThere = Optional.of(list.isProtected());
                    service.pushed.set(list);
                    exchanges.addUrgent(name);
                });
    }

    /** Adds new services, and reads a service again if its numbers differ from the known list. */
    public void surveyed(Survey survey, LinkSession by) {
        survey.services().keySet().forEach(this::service);
        for (LinkedService service : services.values()) {
            service.counts = survey.services().getOrDefault(service.name, OtherSide.Counts.NONE);
        }
        by.survey = survey;
        for (LinkedService service : services.values()) {
            if (!isCurrent(service.readBy)) {
                exchanges.add(service.name);
            } else if (link.get().scope().includes(service.name)
                    && !service.counts.equals(service.remote.counts())) {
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
    public void tick() {
        LinkSession now = session;
        boolean isSurveyed = now != null && now.survey != null;
        long nowMillis = runtime.steadyMillis();
        for (LinkedService service : services.values()) {
            if (service.needsImport
                    || (service.imported.needsRetry() && service.failedImports.isDue(nowMillis))) {
                imports.add(service.name);
            }
            if (isSurveyed && service.awaitsRead(nowMillis)) {
                service.needsRead.set(true);
            }
            if (isSurveyed
                    && (service.needsRead.get()
                            || !isCurrent(service.exportedBy)
                            || service.exported.needsRetry())) {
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

    private boolean isCurrent(@Nullable LinkSession other) {
        return other != null && other.equals(session);
    }

    /** Returns whether the current session has read and written every service at least once. */
    public boolean isCaughtUp() {
        LinkSession now = session;
        return now != null
                && now.surveyFor(link.get()).isPresent()
                && services.values().stream()
                        .allMatch(one -> isCurrent(one.exportedBy) && !one.needsImport);
    }

    /**
     * Reads the other side's list of a service if it may have changed, and then writes the copies
     * to the other side.
     */
    private void exchange(LinkedService service) {
        LinkSession now = session;
        if (now == null || now.survey == null) {
            return;
        }
        var exchange = new ServiceExchange(here, link.get(), now, service, leads.getAsBoolean());
        boolean isAnswered =
                service.failedReads.isDue(runtime.steadyMillis()) && readAndExport(exchange);
        if (isAnswered && exchange.link().equals(link.get())) {
            service.exportedBy = now;
        }
    }

    /**
     * Reads and then writes. Returns whether the other side has answered, even if with a refusal.
     */
    private boolean readAndExport(ServiceExchange exchange) {
        LinkedService service = exchange.service();
        try {
            exchange.readChanged().ifPresent(listed -> store(service, listed, exchange.session()));
            service.failedReads.reset();
        } catch (IOException | RuntimeException e) {
            unconfirm(service);
            return failed(exchange, service.failedReads, Kind.UNREADABLE_THERE, e);
        }
        return service.failedExports.isDue(runtime.steadyMillis()) && export(exchange);
    }

    private boolean export(ServiceExchange exchange) {
        LinkedService service = exchange.service();
        try {
            service.exported = exchange.export();
            service.failedExports.reset();
            forgetIfUnused(exchange);
            return true;
        } catch (IOException | RuntimeException e) {
            return failed(exchange, service.failedExports, Kind.REFUSED_THERE, e);
        }
    }

    /** Records a failure as a problem of the service. Returns whether the failure is a refusal. */
    private boolean failed(ServiceExchange exchange, Backoff backoff, Kind kind, Exception cause) {
        LinkedService service = exchange.service();
        service.exported = service.exported.failed(service.name, kind, cause);
        if (isCurrent(exchange.session()) && exchange.session().failure().isEmpty()) {
            backoff.failed(runtime.steadyMillis());
        }
        return cause instanceof RefusedException;
    }

    private void store(LinkedService service, List<Instance> listed, LinkSession readBy) {
        if (!isCurrent(readBy)) {
            return;
        }
        long nowMillis = runtime.steadyMillis();
        boolean isFirst = !isCurrent(service.readBy);
        boolean hasChanged = service.remote.set(listed, nowMillis);
        service.readBy = readBy;
        if (!isCurrent(readBy)) {
            unconfirm(service); // the session has ended in the meantime
        }
        var holds = losses.observe(service.name, service.remote.hasOriginals(), nowMillis);
        for (Map.Entry<ServiceName, Long> hold : holds.entrySet()) {
            withService(hold.getKey(), one -> one.remote.hold(hold.getValue()));
            imports.addUrgent(hold.getKey());
        }
        if (isFirst) {
            service.needsImport = true;
            imports.add(service.name);
        } else if (hasChanged && service.remote.hasOriginals()) {
            imports.addUrgent(service.name);
        } else if (hasChanged) {
            runtime.after(
                    Duration.ofMillis(RemoteList.EMPTY_MILLIS),
                    runtime.tasks(),
                    () -> imports.addUrgent(service.name));
        }
    }

    /** Starts the grace period for the copies of a service. */
    private void unconfirm(LinkedService service) {
        service.remote.unconfirm(runtime.steadyMillis());
        service.needsRead.set(true);
        service.needsImport = true;
    }

    private void forgetIfUnused(ServiceExchange exchange) throws IOException {
        ServiceName name = exchange.service().name;
        if (exchange.isUnused()) {
            exchange.session().other.forget(name);
            services.remove(name);
            losses.forget(name);
            changedHere(name); // an instance may have been registered in the meantime
        }
    }

    private void importCopies(LinkedService service) {
        service.needsImport = false;
        RemoteList.Source source = source(service);
        List<Instance> wanted =
                CopyRules.imports(
                        link.get(),
                        service.name,
                        here.instancesOf(service.name),
                        source.originals());
        try {
            var refused = service.importer.write(wanted);
            var written =
                    LinkedService.Written.of(service.name, wanted, refused, Kind.REFUSED_HERE);
            service.failedImports.reset();
            boolean hasLeftovers = localCopies.removeLeftovers(service.name, wanted);
            service.imported =
                    new LinkedService.Written(
                            written.copies(),
                            written.problems(),
                            written.needsRetry() || hasLeftovers || source.stale().instances() > 0);
        } catch (IOException e) {
            service.failedImports.failed(runtime.steadyMillis());
            service.imported = service.imported.failed(service.name, Kind.REFUSED_HERE, e);
        }
    }

    private RemoteList.Source source(LinkedService service) {
        return service.source(link.get(), runtime.steadyMillis());
    }

    /**
     * Returns the namespaces that have copies of instances in this cluster, or on the other side.
     */
    public Set<Namespace> namespacesWithCopies(boolean isHere) {
        return services.values().stream()
                .filter(one -> (isHere ? one.imported : one.exported).copies() > 0)
                .map(one -> one.name.namespace())
                .collect(Collectors.toSet());
    }

    public Totals totals() {
        int imported = 0;
        int exported = 0;
        LinkStatus.Stale stale = LinkStatus.Stale.NONE;
        List<LinkProblem> problems = new ArrayList<>();
        List<ServiceName> servicesThere = new ArrayList<>();
        List<ServiceName> applicationsThere = new ArrayList<>();
        for (LinkedService service : services.values()) {
            imported += service.imported.copies();
            problems.addAll(service.imported.problems());
            if (session != null) {
                exported += service.exported.copies();
                problems.addAll(service.exported.problems());
                problems.addAll(service.differing);
                problems.addAll(service.edits.problems());
            }
            if (service.imported.copies() > 0 && !service.remote.hasStoppedNormally()) {
                LinkStatus.Stale kept = source(service).stale();
                int copies = Math.min(kept.instances(), service.imported.copies());
                stale =
                        stale.plus(
                                new LinkStatus.Stale(
                                        copies, kept.ageSeconds(), kept.leftSeconds()));
            }
            if (service.remote.hasOriginals()) {
                servicesThere.add(service.name);
            }
            if (CopyRules.hasApplications(service.remote.listed())) {
                applicationsThere.add(service.name);
            }
        }
        return new Totals(imported, exported, stale, problems, servicesThere, applicationsThere);
    }

    /** Stops all work, and removes this node's copies from this cluster. */
    public void close() {
        isClosed = true;
        localCopies.close();
    }
}
