package dev.pharos.server.service.config.edit;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides who may change a configuration without a change request. Implementations are thread-safe
 * and never block.
 */
public interface WriteGuard {

    /** Protects no namespace. */
    WriteGuard NONE = _ -> false;

    boolean isProtected(Namespace namespace);

    /**
     * Returns whether a namespace rejects contents with syntax errors when they are written without
     * a change request.
     */
    default boolean checksSyntax(Namespace namespace) {
        return false;
    }

    /**
     * Checks that the caller may write without a change request, and throws a {@code Denied} fault
     * otherwise. Returns the caller with its logged-in user filled in.
     */
    default Caller admit(Caller caller, ConfigKey key) {
        return caller;
    }

    /**
     * Completes when this node knows which namespaces are protected and which namespaces check the
     * syntax. The stage fails if this node cannot catch up.
     */
    default CompletionStage<Void> ready() {
        return CompletableFuture.completedStage(null);
    }
}
