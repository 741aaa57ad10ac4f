package dev.pharos.core.contact;

import dev.pharos.core.model.ServiceName;
import java.util.Set;
import java.util.TreeSet;

/**
 * The facts that a node has learned about one lost provider. They last until the provider returns,
 * even if the other providers leave.
 */
public final class Absence {
    /** The services that were registered at the provider's endpoints before the loss. */
    final Set<ServiceName> earlierServices = new TreeSet<>();

    CloseDetails close = CloseDetails.UNKNOWN;
    boolean hasProxy;

    public void setClose(CloseDetails details) {
        close = details;
    }

    /** Returns whether providers of other hosts have used the same path. */
    public boolean hasProxy() {
        return hasProxy;
    }
}
