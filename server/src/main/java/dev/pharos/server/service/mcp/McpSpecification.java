package dev.pharos.server.service.mcp;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.versioned.VersionEndpoints;
import java.util.Optional;

/**
 * One version of an MCP server.
 *
 * @param isRemote whether clients reach it over the network, instead of starting it themselves
 * @param endpoints where its addresses are registered; absent for a server that is not remote
 * @param toolsId data id of the configuration with its tools
 * @param resourcesId data id of the configuration with its resources
 * @param description JSON object with all members that its publisher sent
 */
public record McpSpecification(
        String name,
        McpServer.Version version,
        boolean isRemote,
        Optional<Endpoints> endpoints,
        Optional<String> toolsId,
        Optional<String> resourcesId,
        String description) {
    /**
     * Service whose instances are the addresses of an MCP server.
     *
     * @param transport {@code http} or {@code https}; empty if it is not named
     */
    public record Endpoints(ServiceName service, String transport) {

        /** Returns the service that is made for a version that names no other. */
        public static Endpoints own(
                Namespace namespace, String name, String version, String transport) {
            return new Endpoints(
                    new ServiceName(namespace, VersionEndpoints.MCP_GROUP, name + "::" + version),
                    transport);
        }
    }

    /** Returns the number of the version. */
    public String number() {
        return version.number();
    }

    /** Returns the service that was made for this version; empty if it uses another, or none. */
    Optional<ServiceName> ownService(Namespace namespace) {
        ServiceName own = Endpoints.own(namespace, name, number(), "").service();
        return endpoints.map(Endpoints::service).filter(own::equals);
    }

    /** Returns name and version, for messages. */
    String title() {
        return number() + " of " + name;
    }
}
