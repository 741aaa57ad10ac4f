package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigView.SelectedVersion;
import dev.pharos.core.model.ConfigKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Tells which applications must not get the stored content, because they may have the last copy of
 * a configuration. Thread-safe and non-blocking.
 */
public interface Holds {
    /** Holds nothing. */
    Holds NONE = new Holds() {};

    /**
     * Begins or joins a hold if the store may have lost the content that an application has. Call
     * this only when this node has caught up, and only for a caller that may read the
     * configuration.
     */
    default void offer(ConfigKey key, String md5, Application application) {}

    /** Returns whether this configuration is held, or the store may have lost it completely. */
    default boolean isPossible(ConfigKey key) {
        return false;
    }

    /**
     * Returns whether a reader gets a gray release that was published after the loss. That change
     * ends the hold for the readers that it selects.
     */
    default boolean isBypassedBy(Optional<SelectedVersion> selected) {
        return false;
    }

    /** Returns whether a listener with this content must be told nothing. */
    default boolean isHeld(ConfigKey key, String md5) {
        return false;
    }

    /**
     * Returns whether the application has announced a held content. Its reads are refused, so that
     * its SDK uses its snapshot.
     */
    default boolean protects(ConfigKey key, Supplier<Application> application) {
        return false;
    }

    /**
     * Like {@link #protects}, for a client that can show its snapshot. The snapshot decides, and
     * may begin a hold.
     *
     * @param snapshot asks for the snapshot, as {@code ClientCache.snapshot} does
     */
    default CompletionStage<Boolean> protectsSnapshot(
            ConfigKey key,
            Application application,
            Supplier<CompletionStage<Optional<String>>> snapshot) {
        return CompletableFuture.completedStage(false);
    }

    /**
     * Like {@link #protects}, for an SDK that listens late after a reconnect. The application may
     * have restarted before it could announce its contents.
     */
    default CompletionStage<Boolean> protectsPending(ConfigKey key, Application application) {
        return CompletableFuture.completedStage(false);
    }
}
