package dev.pharos.core.contact;

import dev.pharos.core.model.ServiceName;
import java.util.List;

/**
 * The question of a node that has lost clients: which providers of these services, and on these
 * paths, are in contact? Each node answers with a {@link Witness} for each such provider that it
 * owns.
 */
public record RollCall(List<ServiceName> services, List<String> paths) {
    public static final RollCall NONE = new RollCall(List.of(), List.of());

    public RollCall {
        services = List.copyOf(services);
        paths = List.copyOf(paths);
    }

    public boolean isEmpty() {
        return services.isEmpty();
    }
}
