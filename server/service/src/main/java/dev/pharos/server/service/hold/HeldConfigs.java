package dev.pharos.server.service.hold;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView.SelectedVersion;
import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.hold.HoldOwners;
import dev.pharos.core.hold.HoldView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.config.Application;
import dev.pharos.server.service.config.Holds;
import dev.pharos.server.spi.client.ClientDirectory.PendingListener;
import dev.pharos.server.state.SubjectMachine;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The holds as this node knows them. A hold takes effect on the listener's node at once. It takes
 * effect on the other nodes when {@link HoldJob} has recorded it in the Raft log.
 */
public final class HeldConfigs implements Holds {
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

    private final StoreKnowledge store;
    private final SubjectMachine<HoldCommand, HoldView> recorded;
    private final ConfigValidator validator;
    private final Map<ConfigKey, Hold> unrecorded = new ConcurrentHashMap<>();
    private final Map<ConfigKey, HoldOwners> unrecordedOwners = new ConcurrentHashMap<>();
    private final AtomicInteger unrecordedOwnerCount = new AtomicInteger();
    private volatile Supplier<CompletionStage<List<PendingListener>>> pending =
            () -> CompletableFuture.completedStage(List.of());
    private volatile Consumer<ConfigKey> onBegun = _ -> {};
    private volatile boolean hasOverflowed;

    public HeldConfigs(
            StoreKnowledge store,
            SubjectMachine<HoldCommand, HoldView> recorded,
            ConfigValidator validator) {
        this.store = store;
        this.recorded = recorded;
        this.validator = validator;
    }

    @Override
    public void offer(ConfigKey key, String md5, Application application) {
        if (!store.mayHaveLost(key, md5)
                || !MD5.matcher(md5).matches()
                || validator.key(key).isPresent()) {
            return;
        }
        Optional<Hold> known = find(key);
        if (known.isEmpty() && recorded().open() + unrecorded.size() >= HoldView.HOLDS_MAX) {
            hasOverflowed = true;
            return;
        }
        if (known.isEmpty() || known.get().accepts(md5)) {
            unrecorded.merge(key, Hold.of(key, md5), Hold::merge);
        }
        if (known.filter(Hold::isReleased).isEmpty()) {
            addOwner(key, application.hash());
            onBegun.accept(key);
        }
    }

    private void addOwner(ConfigKey key, long application) {
        if (isOwner(key, application)) {
            return;
        }
        if (recorded().ownerCount() + unrecordedOwnerCount.get() >= HoldView.OWNERS_MAX) {
            hasOverflowed = true;
            return;
        }
        unrecordedOwners.compute(
                key,
                (_, old) -> {
                    var own = new HoldOwners(key, Set.of(application));
                    if (old == null || !old.applications().contains(application)) {
                        unrecordedOwnerCount.incrementAndGet();
                    }
                    return old == null ? own : old.merge(own);
                });
    }

    private boolean isOwner(ConfigKey key, long application) {
        // Reads the unrecorded owners first, because they move from there to the Raft state.
        Predicate<HoldOwners> has = owners -> owners.applications().contains(application);
        return Optional.ofNullable(unrecordedOwners.get(key)).filter(has).isPresent()
                || recorded().owners().get(key).filter(has).isPresent();
    }

    /** Ends the hold of a configuration whose main version was published or deleted. */
    void end(ConfigKey key) {
        if (isInForce(key)) {
            unrecorded.put(key, Hold.released(key));
            onBegun.accept(key);
        }
    }

    @Override
    public boolean isHeld(ConfigKey key, String md5) {
        return isInForce(key) && !md5.isEmpty() && store.mayHaveLost(key, md5);
    }

    @Override
    public boolean isBypassedBy(Optional<SelectedVersion> selected) {
        return selected.flatMap(SelectedVersion::gray).filter(store::isNew).isPresent();
    }

    @Override
    public boolean isPossible(ConfigKey key) {
        return isInForce(key) || mayBeLost(key);
    }

    @Override
    public boolean protects(ConfigKey key, Supplier<Application> application) {
        return isInForce(key) && isOwner(key, application.get().hash());
    }

    @Override
    public CompletionStage<Boolean> protectsSnapshot(
            ConfigKey key,
            Application application,
            Supplier<CompletionStage<Optional<String>>> snapshot) {
        boolean isOwner = protects(key, () -> application);
        if (!isOwner && !mayBeLost(key)) {
            return CompletableFuture.completedStage(false);
        }
        return snapshot.get()
                .thenApply(text -> text.map(one -> holds(key, one, application)).orElse(isOwner));
    }

    private boolean holds(ConfigKey key, String snapshot, Application application) {
        String md5 = snapshot.isEmpty() ? "" : ConfigContent.of(snapshot, "", "").md5();
        offer(key, md5, application);
        return isHeld(key, md5);
    }

    @Override
    public CompletionStage<Boolean> protectsPending(ConfigKey key, Application application) {
        boolean isOwner = protects(key, () -> application);
        if (isOwner || !mayBeLost(key)) {
            return CompletableFuture.completedStage(isOwner);
        }
        Predicate<PendingListener> isOwn =
                one -> one.isGone() && Application.of(one.client()).equals(application);
        return pendingListeners().thenApply(all -> all.stream().anyMatch(isOwn));
    }

    /** Returns whether the store lacks the configuration, and would hold a content of it. */
    private boolean mayBeLost(ConfigKey key) {
        return store.isYoung()
                && !store.hasMainVersion(key)
                && store.mayHaveLost(key, ConfigContent.NO_MD5)
                && find(key).filter(Hold::isReleased).isEmpty();
    }

    public StoreKnowledge store() {
        return store;
    }

    /**
     * Returns the holds that are in force, ordered by key. Each hold has only the checksums that
     * the store still does not know.
     */
    List<Hold> inForce() {
        Set<ConfigKey> keys = new TreeSet<>(unrecorded.keySet());
        recorded().holds().values().forEach(hold -> keys.add(hold.key()));
        return keys.stream()
                .flatMap(key -> find(key).stream())
                .map(this::withUnknownContents)
                .filter(hold -> !hold.md5s().isEmpty())
                .toList();
    }

    boolean isInForce(ConfigKey key) {
        return store.isYoung()
                && find(key)
                        .filter(hold -> !withUnknownContents(hold).md5s().isEmpty())
                        .isPresent();
    }

    /** Returns whether this node has refused a hold or an owner because of the limits. */
    boolean hasOverflowed() {
        return hasOverflowed;
    }

    HoldView recorded() {
        return recorded.view();
    }

    Collection<Hold> unrecorded() {
        return Collections.unmodifiableCollection(unrecorded.values());
    }

    /** Forgets a hold that is recorded or has ended, unless it has got another checksum. */
    void forget(Hold hold) {
        unrecorded.remove(hold.key(), hold);
    }

    Collection<HoldOwners> unrecordedOwners() {
        return Collections.unmodifiableCollection(unrecordedOwners.values());
    }

    void forgetOwners(HoldOwners owners) {
        if (unrecordedOwners.remove(owners.key(), owners)) {
            unrecordedOwnerCount.addAndGet(-owners.applications().size());
        }
    }

    /** Sets the source of the pending listeners of all nodes. */
    public void setPendingListeners(Supplier<CompletionStage<List<PendingListener>>> source) {
        pending = source;
    }

    /** Returns the pending listeners that could still cause a hold. */
    CompletionStage<List<PendingListener>> pendingListeners() {
        return store.isYoung() ? pending.get() : CompletableFuture.completedStage(List.of());
    }

    /** Sets the action that runs after a hold has begun or changed. The action must not block. */
    void setBeginListener(Consumer<ConfigKey> listener) {
        onBegun = listener;
    }

    private Optional<Hold> find(ConfigKey key) {
        // Reads "unrecorded" first, because a hold moves from there to the Raft state.
        Hold local = unrecorded.get(key);
        Optional<Hold> shared = recorded().holds().get(key);
        return local == null
                ? shared
                : shared.map(one -> one.merge(local)).or(() -> Optional.of(local));
    }

    private Hold withUnknownContents(Hold hold) {
        Set<String> unknown = new TreeSet<>(hold.md5s());
        unknown.removeIf(md5 -> !store.mayHaveLost(hold.key(), md5));
        return new Hold(hold.key(), unknown, hold.isReleased());
    }
}
