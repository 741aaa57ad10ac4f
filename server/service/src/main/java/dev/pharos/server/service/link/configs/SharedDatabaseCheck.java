package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.Survey;
import java.io.IOException;
import java.time.Duration;

/**
 * Finds out whether both sides of a link use one database. It creates an empty namespace in this
 * cluster, looks whether the other side lists it, and removes it again. Comparing the data would
 * not be enough, because a copy of a database has the same data.
 */
final class SharedDatabaseCheck {

    /**
     * The time that another Pharos needs to notice a change in its database. Nacos reads its
     * namespaces from the database for every request.
     */
    private static final Duration NOTICE = Duration.ofSeconds(2);

    private SharedDatabaseCheck() {}

    /** Runs the check. Blocks. */
    static boolean isShared(LocalConfigs local, OtherSide other) throws IOException {
        if (!local.here().hasDatabase()) {
            return false;
        }
        Namespace probe = new Namespace(Survey.PROBE_PREFIX + local.link().id());
        // The namespace exists already if a node was killed during an earlier check.
        if (!local.hasNamespace(probe)) {
            local.createNamespace(
                    new NamespaceDefinition(
                            probe,
                            probe.id(),
                            "Pharos removes this namespace after a few seconds.",
                            0,
                            0));
        }
        try {
            if (other.pharosId().isPresent()) {
                Pace.sleep(local.here().runtime(), NOTICE);
            }
            return other.configs().hasNamespace(probe);
        } finally {
            local.removeNamespace(probe);
        }
    }
}
