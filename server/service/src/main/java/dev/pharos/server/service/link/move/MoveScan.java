package dev.pharos.server.service.link.move;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.link.configs.ConfigComparison;
import dev.pharos.server.service.link.configs.ConfigSync;
import dev.pharos.server.service.link.configs.DetailCheck;
import dev.pharos.server.service.link.configs.LocalConfigs;
import dev.pharos.server.service.link.configs.Owner;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.IoTask;
import dev.pharos.server.service.link.side.LinkSession;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.Parallel;
import dev.pharos.server.service.link.side.StoredAccounts;
import dev.pharos.server.service.link.side.StoredService;
import dev.pharos.server.service.link.side.Survey;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkStatus;
import dev.pharos.server.spi.link.MoveStep.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Searches the other side for everything that a move would leave behind: clients, configurations,
 * gray releases, settings of services, persistent instances and accounts. Thread-safe.
 *
 * <p>The other side reveals most of this only for one service or configuration at a time, and these
 * requests are expensive for Nacos. So a scan runs only when an operator asks, and it is paced.
 */
public final class MoveScan {
    private static final int ITEMS_PER_SECOND = 200;
    private static final long FRESH_MILLIS = 60_000;

    /** What the scan has found for one line of the checklist. */
    static final class Found {
        /** The items that this cluster lacks. */
        final Set<String> missing = ConcurrentHashMap.newKeySet();

        /** The items that this cluster has with other values. */
        final Set<String> different = ConcurrentHashMap.newKeySet();

        /** The items that need no action before the move, but that the operator should know. */
        final Set<String> notable = ConcurrentHashMap.newKeySet();

        /** The reason why some items could not be checked, or an empty phrase. */
        volatile Phrase failure = Phrase.EMPTY;

        private void add(Object item, boolean existsHere) {
            (existsHere ? different : missing).add(item.toString());
        }
    }

    final Link link;
    final OtherSide other;
    final boolean sharesDatabase;

    /** The accounts of the other side, or empty if it does not list them. */
    volatile Optional<StoredAccounts> accounts = Optional.empty();

    /** The prompts of a Nacos whose labels nobody has set in this cluster. */
    final Set<String> promptsWithoutLabels = ConcurrentHashMap.newKeySet();

    volatile boolean revealsTagGrays;
    volatile boolean requiresLogin;

    /**
     * Why the other side has not shown the gray releases of some configuration, or an empty phrase.
     */
    volatile Phrase grayFailure = Phrase.EMPTY;

    private final ThisSide here;
    private final LinkSession session;
    private final LocalConfigs local;
    private final Map<Namespace, Set<String>> ownersHere = new ConcurrentHashMap<>();
    private final Optional<DetailCheck> details;
    private final Map<Topic, Found> found = new EnumMap<>(Topic.class);
    private final Set<String> clients = ConcurrentHashMap.newKeySet();
    private final AtomicInteger checked = new AtomicInteger();
    private final CompletableFuture<Long> done = new CompletableFuture<>();
    private volatile int total = 1; // not zero, so that the scan does not look complete
    private volatile boolean isReported;

    public MoveScan(ThisSide here, ConfigSync.Result compared) {
        this.here = here;
        this.link = compared.link();
        this.session = compared.session();
        this.other = session.other;
        this.sharesDatabase = Objects.equals(compared.session().sharesDatabase, true);
        this.details = compared.details();
        this.local = new LocalConfigs(here, link);
        Stream.of(Topic.values()).forEach(topic -> found.put(topic, new Found()));
    }

    /** Starts the scan in the background. */
    public void start() {
        here.runtime().tasks().execute(this::runToEnd);
    }

    private void runToEnd() {
        attempt(
                this::run,
                Topic.APPLICATIONS,
                Topic.CONFIGURATIONS,
                Topic.GRAY_RELEASES,
                Topic.SERVICE_SETTINGS,
                Topic.PERSISTENT_INSTANCES);
        done.complete(here.runtime().steadyMillis());
    }

    private void run() throws IOException {
        session.checkLogin();
        attempt(this::checkAccounts, Topic.ACCOUNTS);
        revealsTagGrays = other.configs().revealsTagGrays();
        Survey survey = Survey.take(here, other, link, other.namespacesOfServices());
        for (NamespaceDefinition defined : survey.definedThere()) {
            if (survey.namespaces().contains(defined.namespace())
                    && !local.hasNamespace(defined.namespace())) {
                found(Topic.CONFIGURATIONS).add(defined.namespace().id() + "/", false);
            }
        }
        List<Runnable> checks = new ArrayList<>();
        Set<ConfigKey> keys = new HashSet<>(details.map(DetailCheck::differing).orElse(Set.of()));
        for (Namespace namespace : survey.namespaces()) {
            attemptForServices(
                    () ->
                            other.services(namespace).keySet().stream()
                                    .filter(link.scope()::includes)
                                    .forEach(service -> checks.add(() -> check(service))));
            attempt(
                    () -> keys.addAll(list(namespace)),
                    Topic.APPLICATIONS,
                    Topic.CONFIGURATIONS,
                    Topic.GRAY_RELEASES);
        }
        keys.addAll(local.withGrays());
        keys.forEach(key -> checks.add(() -> check(key)));
        total = checks.size();
        Pace pace = new Pace(here.runtime(), ITEMS_PER_SECOND);
        Parallel.each(
                here.runtime(),
                checks,
                check -> {
                    pace.await();
                    check.run();
                    checked.incrementAndGet();
                });
    }

    private Set<ConfigKey> list(Namespace namespace) throws IOException {
        Set<ConfigKey> keys = other.configs().md5s(namespace).keySet();
        for (var unclear : other.configs().unclear(namespace).entrySet()) {
            found(Topic.CONFIGURATIONS).failure =
                    new Phrase("{name}: {reason}")
                            .with("name", unclear.getKey())
                            .with("reason", unclear.getValue());
        }
        return keys;
    }

    /** Runs a check. If it fails, the given lines of the checklist stay open. */
    private void attempt(IoTask check, Topic... topics) {
        try {
            check.run();
        } catch (IOException | RuntimeException e) {
            Stream.of(topics).forEach(topic -> found(topic).failure = Phrase.messageOf(e));
        }
    }

    /** Runs a check. If the check fails, the steps for services and instances stay open. */
    private void attemptForServices(IoTask check) {
        attempt(check, Topic.APPLICATIONS, Topic.SERVICE_SETTINGS, Topic.PERSISTENT_INSTANCES);
    }

    private void check(ServiceName service) {
        attempt(() -> clients.addAll(other.subscribers(service)), Topic.APPLICATIONS);
        attemptForServices(() -> compare(service));
    }

    private void compare(ServiceName service) throws IOException {
        StoredService there = other.service(service);
        ServiceView view = here.viewOf(service);
        StoredService own = new StoredService(view.definitionOrDefault(), view.instances());
        if (CopyRules.hasApplications(there.instances())) {
            found(Topic.APPLICATIONS).add(service, false);
        }
        if (!own.hasSettingsOf(there)) {
            found(Topic.SERVICE_SETTINGS).add(service, own.hasSettings());
        }
        for (Instance instance : there.persistent()) {
            Optional<Instance> present = own.findPersistent(instance);
            String name = LinkProblem.nameOf(service, instance.address());
            if (present.filter(one -> StoredService.isSame(one, instance)).isEmpty()) {
                found(Topic.PERSISTENT_INSTANCES).add(name, present.isPresent());
            } else {
                found(Topic.PERSISTENT_INSTANCES).notable.add(name);
            }
        }
    }

    private void check(ConfigKey key) {
        attempt(() -> clients.addAll(other.listeners(key)), Topic.APPLICATIONS);
        if (other.pharosId().isEmpty()) {
            Layouts.keyOfUncopiedLabels(key)
                    .filter(labels -> here.configState().formal(labels).isEmpty())
                    .flatMap(_ -> Layouts.bundleName(key, ConfigMetadata.NONE))
                    .ifPresent(promptsWithoutLabels::add);
        }
        if (!sharesDatabase) {
            attempt(() -> compare(key), Topic.CONFIGURATIONS, Topic.GRAY_RELEASES);
        }
    }

    private void compare(ConfigKey key) throws IOException {
        ConfigComparison compared = ConfigComparison.of(local, other.configs(), key);
        details.ifPresent(all -> all.record(compared));
        if (!compared.grayFailure().isEmpty()) {
            grayFailure = compared.grayFailure();
        }
        if (isPublicOnlyAt(key, compared.there(), compared.here())) {
            Layouts.bundleName(key, compared.there().orElseThrow().metadata())
                    .ifPresent(found(Topic.CONFIGURATIONS).notable::add);
        } else if (compared.there().isPresent()
                && !isPublicOnlyAt(key, compared.here(), compared.there())
                && !(compared.hasSameContent() && compared.hasSameDetails())) {
            addDifference(compared);
        }
        // If this cluster is the source, its gray release is the newer version.
        boolean isSuperseded =
                link.configs().direction().exports() && !compared.graysHere().isEmpty();
        if (!compared.lackedGrays().isEmpty() && !isSuperseded) {
            found(Topic.GRAY_RELEASES).add(key, !compared.graysHere().isEmpty());
        }
    }

    /**
     * Names the owner instead of a part whose content differs, because the link copies it as a
     * whole.
     */
    private void addDifference(ConfigComparison compared) {
        ConfigKey key = compared.key();
        Optional<String> owner =
                compared.there()
                        .filter(_ -> !compared.hasSameContent())
                        .flatMap(one -> Owner.nameOf(key, one.metadata()));
        if (owner.isPresent()) {
            Set<String> known =
                    ownersHere.computeIfAbsent(key.namespace(), one -> Owner.namesIn(local, one));
            found(Topic.CONFIGURATIONS).add(owner.get(), known.contains(owner.get()));
        } else {
            found(Topic.CONFIGURATIONS).add(key, compared.here().isPresent());
        }
    }

    /** Returns whether two versions differ only in that the first version makes a skill public. */
    private boolean isPublicOnlyAt(
            ConfigKey key, Optional<Version> first, Optional<Version> second) {
        String md5 = Version.md5Of(second);
        return !Version.md5Of(first).equals(md5)
                && Version.md5Of(local.copyOf(key, first, second)).equals(md5);
    }

    private void checkAccounts() throws IOException {
        requiresLogin = other.requiresLogin();
        accounts = other.accounts();
        AccessView view = here.accounts().get();
        var own = new StoredAccounts(view.users().values(), view.permissions().values());
        accounts.ifPresent(
                there -> {
                    found(Topic.ACCOUNTS).missing.addAll(own.lacking(there));
                    found(Topic.ACCOUNTS).different.addAll(own.withOtherPassword(there));
                    found(Topic.ACCOUNTS).notable.addAll(own.beyond(there));
                });
    }

    Found found(Topic topic) {
        return Objects.requireNonNull(found.get(topic));
    }

    /** Returns whether a caller has got the final result, or whether that result is too old. */
    public boolean needsRestart() {
        return done.isDone()
                && (isReported || here.runtime().steadyMillis() - done.join() > FRESH_MILLIS);
    }

    /** Waits until the scan is done or the timeout has passed, and returns whether it is done. */
    public boolean await(Duration timeout) {
        StageFailures.awaitQuietly(done, timeout);
        boolean isDone = done.isDone();
        if (isDone) {
            isReported = true;
        }
        return isDone;
    }

    /** Returns the clients that the scan has found so far. */
    public LinkStatus.Clients clients() {
        int count = checked.get();
        // A client that is known with its application name is not counted again by its bare
        // address.
        Set<String> names = new HashSet<>(clients);
        List.copyOf(names).stream()
                .filter(name -> name.contains(" "))
                .forEach(name -> names.remove(name.substring(0, name.indexOf(' '))));
        return new LinkStatus.Clients(
                LinkStatus.Names.of(names), count, total, found(Topic.APPLICATIONS).failure);
    }
}
