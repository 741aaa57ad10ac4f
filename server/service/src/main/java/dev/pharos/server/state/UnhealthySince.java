package dev.pharos.server.state;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers when health checks marked persistent instances as unhealthy. The Raft log does not
 * store these times, so a node knows only the changes that happened while it was running.
 * Thread-safe.
 */
final class UnhealthySince {
    private final Map<InstanceKey, Long> times = new ConcurrentHashMap<>();

    private record InstanceKey(ServiceName service, String ip, int port) {
        InstanceKey(ServiceName service, Instance.Address address) {
            this(service, address.ip(), address.port());
        }
    }

    /** Updates the times after a command has been applied. */
    void record(PersistentCommand command, long nowMillis) {
        if (command instanceof PersistentCommand.MarkHealth mark) {
            times.compute(
                    new InstanceKey(mark.service(), mark.target()),
                    (_, since) ->
                            mark.healthy() ? null : Objects.requireNonNullElse(since, nowMillis));
        } else if (command instanceof PersistentCommand.Persist persist) {
            times.remove(new InstanceKey(persist.service(), persist.instance().address()));
        } else if (command instanceof PersistentCommand.Unpersist gone) {
            times.remove(new InstanceKey(gone.service(), gone.ip(), gone.port()));
        }
    }

    void clear() {
        times.clear();
    }

    Optional<Long> find(ServiceName service, Instance.Address address) {
        return Optional.ofNullable(times.get(new InstanceKey(service, address)));
    }
}
