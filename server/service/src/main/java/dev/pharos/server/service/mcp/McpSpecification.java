package dev.pharos.server.service.mcp;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.versioned.VersionEndpoints;
import java.util.Optional;

/**
 * One version of an MCP server.
 *
 * @param isRemote whether clients reach the server over the network, instead of starting it
 *     themselves
 * @param endpoints the service where its addresses are registered, or empty for a local server
 * @param toolsId the data id of the configuration that holds its tools
 * @param resourcesId the data id of the configuration that holds its resources
 * @param description a JSON object with all fields that its publisher sent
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
     * A service whose instances are the addresses of an MCP server.
     *
     * @param transport {@code http}, {@code https}, or an empty string if not specified
     */
    public record Endpoints(ServiceName service, String transport) {

        /**
         * Returns the default service under which the addresses of an MCP server version are
         * registered. A version can name another service instead.
         */
        public static Endpoints own(
                Namespace namespace, String name, String version, String transport) {
            return new Endpoints(
                    new ServiceName(namespace, VersionEndpoints.MCP_GROUP, name + "::" + version),
                    transport);
        }
    }

    public String number() {
        return version.number();
    }

    /**
     * Returns the default service for the addresses of this version. Returns empty if the version
     * uses another service or has no addresses.
     */
    Optional<ServiceName> ownService(Namespace namespace) {
        ServiceName own = Endpoints.own(namespace, name, number(), "").service();
        return endpoints.map(Endpoints::service).filter(own::equals);
    }

    /** Returns the version number and the server name, for use in messages. */
    String title() {
        return number() + " of " + name;
    }
}
