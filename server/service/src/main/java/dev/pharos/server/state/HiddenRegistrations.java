package dev.pharos.server.state;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.state.NamingState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers the instances that have registered at an address that was already disabled. Only the
 * state machine's writer may call this class.
 */
public final class HiddenRegistrations {
    /**
     * A rollout script gets this long to enable the instance that it has disabled and restarted.
     */
    private static final Duration ROLLOUT = Duration.ofMinutes(5);

    private final NamingState state;
    private final Map<Hidden, Long> sinceMillis =
            new TreeMap<>(Comparator.comparing(Hidden::service).thenComparing(Hidden::address));

    /** An instance that clients do not get. */
    public record Hidden(ServiceName service, Instance.Address address) {}

    HiddenRegistrations(NamingState state) {
        this.state = state;
    }

    /**
     * Records an instance that has appeared, unless this node has only caught up with its peers.
     */
    void add(ChangeSource source, ServiceName service, Instance.Address address, long nowMillis) {
        boolean isCatchingUp =
                source instanceof ChangeSource.Liveness
                        || (source instanceof ChangeSource.Replicated from && from.isWholeState());
        if (!isCatchingUp) {
            sinceMillis.put(new Hidden(service, address), nowMillis);
        }
    }

    /** Forgets an instance when an operator enables it, or disables it on purpose. */
    void committed(PersistentCommand command) {
        if (command instanceof PersistentCommand.AdjustOverride adjust
                && adjust.enabled().isPresent()) {
            sinceMillis.remove(new Hidden(adjust.service(), adjust.target()));
        }
    }

    /** Returns the instances to report, and forgets the instances that are gone or enabled. */
    List<Hidden> current(long nowMillis) {
        sinceMillis.keySet().removeIf(one -> !override(one).disables() || !isRegistered(one));
        return sinceMillis.entrySet().stream()
                .filter(
                        one ->
                                !override(one.getKey()).shortLived()
                                        || nowMillis - one.getValue() > ROLLOUT.toMillis())
                .map(Map.Entry::getKey)
                .toList();
    }

    private InstanceOverride override(Hidden hidden) {
        return state.findOverride(hidden.service(), hidden.address());
    }

    private boolean isRegistered(Hidden hidden) {
        return state.view(hidden.service())
                .flatMap(view -> view.find(hidden.address()))
                .isPresent();
    }
}
