package dev.pharos.server.service.link.instances;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.Backoff;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.NodeRuntime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Remembers which copies of a service a server has refused, so that they are not sent again with
 * every change. Not thread-safe.
 */
public final class Refusals {
    private final NodeRuntime runtime;
    private final Map<Instance, Phrase> refused = new HashMap<>();
    private final Backoff backoff = new Backoff();

    public Refusals(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /** Returns the wanted copies, without those that the server has refused a short time ago. */
    public List<Instance> toTry(List<Instance> wanted) {
        if (refused.isEmpty()) {
            backoff.reset();
            return wanted;
        }
        refused.keySet()
                .retainAll(backoff.isDue(runtime.steadyMillis()) ? Set.of() : Set.copyOf(wanted));
        return wanted.stream().filter(one -> !refused.containsKey(one)).toList();
    }

    public void add(Instance copy, RefusedException refusal) {
        refused.put(copy, Phrase.messageOf(refusal));
        backoff.failed(runtime.steadyMillis());
    }

    /** Returns the reason for each refused copy. */
    public Map<Instance.Address, Phrase> reasons() {
        Map<Instance.Address, Phrase> reasons = new TreeMap<>();
        refused.forEach((copy, reason) -> reasons.put(copy.address(), reason));
        return reasons;
    }
}
