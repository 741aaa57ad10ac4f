package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import org.jspecify.annotations.Nullable;

/**
 * Parses the service names that clients send. The group is either a separate field, or part of the
 * name as in {@code group@@service}.
 */
public final class GroupedNames {
    private static final String FIELD = "serviceName";
    private static final Phrase EXPECTED = new Phrase("a name, or groupName@@serviceName");

    private GroupedNames() {}

    /**
     * Returns the service that a request names. A group in the name overrides the parameter {@code
     * group}. If neither is given, the default group is used.
     *
     * <p>As in Nacos 1.1.3, only the combined string matters. For example, {@code a@@b@@c} is one
     * service, whether the client sends {@code a} or {@code a@@b} as its group.
     *
     * <p>Fails with {@code Invalid} if the name is missing, as in Nacos.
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
