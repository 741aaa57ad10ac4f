package dev.pharos.core.hold;

import dev.pharos.core.model.ConfigKey;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The applications that a hold protects, because they have announced its contents.
 *
 * @param applications a hash for each application
 */
public record HoldOwners(ConfigKey key, Set<Long> applications) {
    public HoldOwners {
        applications = Collections.unmodifiableSet(new TreeSet<>(applications));
    }

    public HoldOwners merge(HoldOwners other) {
        Set<Long> all = new TreeSet<>(applications);
        all.addAll(other.applications);
        return new HoldOwners(key, all);
    }
}
