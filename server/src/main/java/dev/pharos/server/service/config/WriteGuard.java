package dev.pharos.server.service.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides who may change a configuration without a change request. Thread: any; never blocks. */
public interface WriteGuard {

    /** Protects no namespace. */
    WriteGuard NONE = _ -> false;

    boolean isProtected(Namespace namespace);

    /** Returns whether direct writes in a namespace must have contents that parse. */
    default boolean checksSyntax(Namespace namespace) {
        return false;
    }

    /** Returns the caller, with the user that admits it. Fails: {@code Denied}, thrown. */
    default Caller admit(Caller caller, ConfigKey key) {
        return caller;
    }

    /**
     * Completes once this node knows the safeguards of all namespaces. Fails: as the log's barrier.
     */
    default CompletionStage<Void> ready() {
        return CompletableFuture.completedStage(null);
    }
}
