package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The weight, enabled state and metadata that an operator has set for an instance. These values
 * take precedence over the values that the client registers. They are also kept after the instance
 * is deregistered, so a disabled instance stays disabled when it registers again.
 *
 * @param metadata the entries that replace the client's metadata entries with the same keys
 * @param shortLived whether the instance was disabled through Nacos' API. Rollout scripts do that
 *     before they stop a pod, so the override must expire before another pod gets the address.
 */
public record InstanceOverride(
        Optional<Boolean> enabled,
        Optional<Double> weight,
        NavigableMap<String, String> metadata,
        boolean shortLived) {
    public static final InstanceOverride NONE =
            new InstanceOverride(Optional.empty(), Optional.empty(), new TreeMap<>());

    /**
     * How long an override is kept after its instance has been removed.
     *
     * @param idleMillis the long retention time, for overrides that disable an instance
     * @param graceMillis the short retention time, for all other overrides. It is short so that an
     *     unrelated instance at the same address does not inherit the override.
     * @param idleMax the maximum number of overrides per service that get the long retention time.
     *     If there are more, the overrides of the instances that were removed first get the short
     *     time.
     * @param shortLivedMillis replaces {@code idleMillis} for short-lived overrides
     */
    public record Retention(long idleMillis, long graceMillis, int idleMax, long shortLivedMillis) {
        /** The grace is long enough for missing instances to register again after a start. */
        public static final Retention STANDARD =
                new Retention(
                        Duration.ofDays(30).toMillis(),
                        Duration.ofMinutes(15).toMillis(),
                        1000,
                        Duration.ofMinutes(1).toMillis());

        public long millisFor(InstanceOverride override, boolean isSurplus) {
            if (!override.disables()) {
                return graceMillis;
            }
            long millis = override.shortLived() ? shortLivedMillis : idleMillis;
            return isSurplus ? Math.min(millis, graceMillis) : millis;
        }
    }

    public InstanceOverride {
        metadata = Collections.unmodifiableNavigableMap(new TreeMap<>(metadata));
        shortLived = shortLived && !enabled.orElse(true);
    }

    public InstanceOverride(
            Optional<Boolean> enabled,
            Optional<Double> weight,
            NavigableMap<String, String> metadata) {
        this(enabled, weight, metadata, false);
    }

    /** Returns the instance as clients get it. A link's copy follows only its original. */
    public Instance applyTo(Instance registered) {
        if (CopyMark.isOfLink(registered)) {
            return registered;
        }
        Instance changed = registered;
        if (enabled.isPresent() && enabled.get() != registered.enabled()) {
            changed = changed.withEnabled(enabled.get());
        }
        if (weight.isPresent() && weight.get() != registered.weight()) {
            changed = changed.withWeight(weight.get());
        }
        if (!metadata.isEmpty()) {
            NavigableMap<String, String> merged = new TreeMap<>(registered.metadata());
            merged.putAll(CopyMark.withoutLinkMark(metadata));
            changed = changed.withMetadata(merged);
        }
        return changed;
    }

    /** Returns whether the override disables the instance. */
    public boolean disables() {
        return !enabled.orElse(true);
    }

    /** Returns the memory that the override and its address use. */
    public long bytes() {
        return 4 * MemorySize.NODE + MemorySize.of(metadata);
    }

    public InstanceOverride withMetadata(NavigableMap<String, String> metadata) {
        return new InstanceOverride(enabled, weight, metadata, shortLived);
    }

    public InstanceOverride withoutWeightAndMetadata() {
        return new InstanceOverride(enabled, Optional.empty(), new TreeMap<>(), shortLived);
    }

    public InstanceOverride changeMetadata(Consumer<Map<String, String>> change) {
        NavigableMap<String, String> changed = new TreeMap<>(metadata);
        change.accept(changed);
        return withMetadata(changed);
    }
}
