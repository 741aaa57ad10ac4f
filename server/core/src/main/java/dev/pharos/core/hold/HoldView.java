package dev.pharos.core.hold;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;

/**
 * An immutable view of all holds, including the released holds.
 *
 * @param open the number of holds that are not released
 */
public record HoldView(ImmutableTreeMap<ConfigKey, Hold> holds, int open) {
    public static final HoldView EMPTY = new HoldView(ImmutableTreeMap.empty(), 0);

    /** The maximum number of open holds, because any client that may read can create them. */
    public static final int HOLDS_MAX = 20_000;

    /** Merges a hold into this view. A new open hold is dropped if the view is full. */
    public HoldView with(Hold hold) {
        Hold merged = holds.get(hold.key()).map(old -> old.merge(hold)).orElse(hold);
        int count = openWithout(hold.key()) + (merged.isReleased() ? 0 : 1);
        return count > HOLDS_MAX ? this : new HoldView(holds.with(hold.key(), merged), count);
    }

    HoldView without(ConfigKey key) {
        return new HoldView(holds.without(key), openWithout(key));
    }

    private int openWithout(ConfigKey key) {
        return holds.get(key).filter(hold -> !hold.isReleased()).isPresent() ? open - 1 : open;
    }
}
