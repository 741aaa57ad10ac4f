package dev.pharos.core.hold;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;

/**
 * An immutable view of all holds, including the released holds.
 *
 * @param open the number of holds that are not released
 * @param owners the owners of the open holds
 * @param ownerCount the number of applications in all {@code owners}
 */
public record HoldView(
        ImmutableTreeMap<ConfigKey, Hold> holds,
        int open,
        ImmutableTreeMap<ConfigKey, HoldOwners> owners,
        int ownerCount) {
    public static final HoldView EMPTY =
            new HoldView(ImmutableTreeMap.empty(), 0, ImmutableTreeMap.empty(), 0);

    /** The maximum number of open holds, because any client that may read can create them. */
    public static final int HOLDS_MAX = 20_000;

    public static final int OWNERS_MAX = 200_000;

    /** Merges a hold into this view. A new open hold is dropped if the view is full. */
    public HoldView with(Hold hold) {
        Hold merged = holds.get(hold.key()).map(old -> old.merge(hold)).orElse(hold);
        int count = openWithout(hold.key()) + (merged.isReleased() ? 0 : 1);
        if (count > HOLDS_MAX) {
            return this;
        }
        HoldView rest = merged.isReleased() ? without(hold.key()) : this;
        return new HoldView(holds.with(hold.key(), merged), count, rest.owners, rest.ownerCount);
    }

    /** Adds owners to an open hold. They are dropped if the view is full. */
    public HoldView withOwners(HoldOwners more) {
        HoldOwners merged = owners.get(more.key()).map(more::merge).orElse(more);
        int count = ownersWithout(more.key()) + merged.applications().size();
        return isOpen(more.key()) && count <= OWNERS_MAX
                ? new HoldView(holds, open, owners.with(more.key(), merged), count)
                : this;
    }

    HoldView without(ConfigKey key) {
        return new HoldView(
                holds.without(key), openWithout(key), owners.without(key), ownersWithout(key));
    }

    public boolean isOpen(ConfigKey key) {
        return holds.get(key).filter(hold -> !hold.isReleased()).isPresent();
    }

    private int openWithout(ConfigKey key) {
        return isOpen(key) ? open - 1 : open;
    }

    private int ownersWithout(ConfigKey key) {
        return ownerCount - owners.get(key).map(one -> one.applications().size()).orElse(0);
    }
}
