package dev.pharos.server.service.hold;

import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldCommand;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Gatherers;

/** Lets an administrator list and release holds. Thread-safe and non-blocking. */
public record HoldService(HeldConfigs held, CommandWriter writer) {
    /** The maximum number of holds in one command. */
    static final int BATCH_MAX = 500;

    /** Returns the holds of the whole cluster, ordered by key. */
    public List<Hold> holds(Caller caller) {
        requireAdmin(caller);
        return held.inForce();
    }

    /** Returns how many connected clients may still announce contents that are not held yet. */
    public CompletionStage<Long> pendingClients() {
        return held.pendingListeners()
                .thenApply(all -> all.stream().filter(one -> !one.isGone()).count());
    }

    /** Returns whether this node has left a content unprotected because of the limits. */
    public boolean hasOverflowed() {
        return held.hasOverflowed();
    }

    /**
     * Ends the holds of these configurations, so that their listeners follow the store.
     * Configurations without a hold are ignored.
     */
    public CompletionStage<Void> release(Caller caller, List<ConfigKey> keys) {
        requireAdmin(caller);
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (List<ConfigKey> batch :
                keys.stream()
                        .filter(held::isInForce)
                        .gather(Gatherers.windowFixed(BATCH_MAX))
                        .toList()) {
            done =
                    done.thenCompose(_ -> writer.append(caller, new HoldCommand.Discard(batch)))
                            .thenAccept(_ -> {});
        }
        return done;
    }

    private void requireAdmin(Caller caller) {
        writer.access().requireAdmin(caller, new Phrase("held configurations"));
    }
}
