package dev.pharos.core.hold;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import java.util.Optional;

/** An immutable view of all holds, including the released holds. */
public record HoldView(ImmutableTreeMap<ConfigKey, Hold> holds) {
    public static final HoldView EMPTY = new HoldView(ImmutableTreeMap.empty());

    /** The maximum number of holds, because any client that may read can create them. */
    public static final int HOLDS_MAX = 20_000;

    /** Merges a hold into this view. A new hold is dropped if the view is full. */
    public HoldView with(Hold hold) {
        Optional<Hold> before = holds.get(hold.key());
        return before.isEmpty() && holds.size() >= HOLDS_MAX
                ? this
                : new HoldView(
                        holds.with(hold.key(), before.map(old -> old.merge(hold)).orElse(hold)));
    }

    HoldView without(ConfigKey key) {
        return new HoldView(holds.without(key));
    }

    /** Returns whether some hold has not been released. */
    public boolean hasOpenHolds() {
        return holds.values().stream().anyMatch(hold -> !hold.isReleased());
    }
}
