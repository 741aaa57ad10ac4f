package dev.pharos.server.service.hold;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.hold.HoldView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.config.Holds;
import dev.pharos.server.state.SubjectMachine;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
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
    public void offer(ConfigKey key, String md5) {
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
            onBegun.accept(key);
        }
    }

    @Override
    public boolean isHeld(ConfigKey key, String md5) {
        return isInForce(key) && !md5.isEmpty() && store.mayHaveLost(key, md5);
    }

    @Override
    public boolean isLost(ConfigKey key) {
        return isInForce(key) && !store.hasMainVersion(key);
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

    /** Returns whether this node has refused a hold because of {@link HoldView#HOLDS_MAX}. */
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

    /** Sets the action that runs after a hold has begun. The action must not block. */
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
