package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import org.jspecify.annotations.Nullable;

/** Parses the names of services as clients send them: {@code group@@service}, or two fields. */
public final class GroupedNames {
    private static final String FIELD = "serviceName";
    private static final String EXPECTED = "a name, or groupName@@serviceName";

    private GroupedNames() {}

    /**
     * Returns the service that a request names. A group inside the name overrides {@code group};
     * without either, it is the default group. For Nacos 1.1.3, group and name are one string, so
     * group {@code a@@b} with name {@code c} is the same service as group {@code a} with name
     * {@code b@@c}.
     *
     * <p>Fails: {@code Invalid} when there is no name. Source: golden 11-naming-v1-bad-input.
     */
    public static ServiceName service(
            Namespace namespace, @Nullable String group, @Nullable String serviceName) {
        String name = serviceName == null ? "" : serviceName.strip();
        if (name.isEmpty() || name.equals(ServiceName.SEPARATOR)) {
            throw FaultException.invalid(FIELD, name, EXPECTED);
        }
        if (name.contains(ServiceName.SEPARATOR)) {
            return ServiceName.parse(namespace, name);
        }
        String groupOrDefault =
                group == null || group.isBlank() ? ServiceName.DEFAULT_GROUP : group.strip();
        return groupOrDefault.indexOf('@') < 0
                ? new ServiceName(namespace, groupOrDefault, name)
                : ServiceName.parse(namespace, groupOrDefault + ServiceName.SEPARATOR + name);
    }
}
