package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.raw;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.service.naming.UnconfirmedService;
import dev.pharos.server.service.naming.UnconfirmedService.RemovalReport;
import dev.pharos.server.service.naming.UnconfirmedService.Unconfirmed;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;

/**
 * Lists and removes the instances that stay listed although the contact with their clients is lost.
 */
public record UnconfirmedEndpoints(UnconfirmedService instances) implements Endpoints {
    private static final String PATH = "/instance/unconfirmed";

    /**
     * An empty name is refused, so that an unset variable in a script does not select all services.
     */
    private static final Param<Optional<String>> NAME =
            raw("serviceName")
                    .about(
                            "a name, or groupName@@serviceName. Omit all parameters to"
                                    + " select all services")
                    .optional();

    private static final Param<Optional<String>> GROUP = raw("groupName").optional();

    /**
     * A service that has unconfirmed instances.
     *
     * @param unconfirmedCount the number of instances that are listed as healthy although the
     *     contact with their clients is lost
     */
    public record UnconfirmedCount(@JsonUnwrapped ServiceName service, long unconfirmedCount) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Lists the unconfirmed instances of a service")
                        .atOps(PATH)
                        .takes(ServiceHistoryEndpoints.SERVICE)
                        .answersList(Unconfirmed.class, this::list),
                get(USER, "Lists the services of a namespace that have unconfirmed instances")
                        .atOps("/service/unconfirmed")
                        .takes(NAMESPACE)
                        .answersList(UnconfirmedCount.class, this::count),
                delete(
                                USER,
                                "Removes the unconfirmed instances of a service on all"
                                        + " nodes. An administrator can select all services")
                        .atOps(PATH)
                        .takes(NAME, GROUP, NAMESPACE)
                        .answers(RemovalReport.class, this::remove));
    }

    private List<Unconfirmed> list(Request request) {
        return instances.list(request.caller(), request.get(ServiceHistoryEndpoints.SERVICE));
    }

    private List<UnconfirmedCount> count(Request request) {
        return instances.counts(request.caller(), request.get(NAMESPACE)).entrySet().stream()
                .map(one -> new UnconfirmedCount(one.getKey(), one.getValue()))
                .toList();
    }

    private RemovalReport remove(Request request) {
        return StageFailures.await(instances.remove(request.caller(), selected(request)));
    }

    /**
     * Refuses a group or a namespace without a name, because the caller does not mean all services.
     */
    private static Optional<ServiceName> selected(Request request) {
        Optional<String> name = request.get(NAME);
        Optional<String> group = request.get(GROUP);
        if (name.isEmpty()
                && group.isEmpty()
                && request.call().parameter("namespaceId").isEmpty()
                && request.get(NAMESPACE).equals(Namespace.PUBLIC)) {
            return Optional.empty();
        }
        return Optional.of(
                GroupedNames.service(request.get(NAMESPACE), group.orElse(""), name.orElse("")));
    }
}
