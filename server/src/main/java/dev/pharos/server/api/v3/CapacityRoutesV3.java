package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.Capacity.Kind;
import dev.pharos.core.config.Capacity.Subject;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.config.CapacityService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code cs/capacity}: limits of groups and namespaces. */
final class CapacityRoutesV3 {
    private static final String SUBJECT = "groupName or namespaceId*";

    private final CapacityService capacities;

    CapacityRoutesV3(CapacityService capacities) {
        this.capacities = capacities;
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/capacity", this::read).taking(SUBJECT),
                prompt("POST", base + "/capacity", this::limit)
                        .taking(SUBJECT + ", quota, maxSize, maxAggrCount, maxAggrSize"));
    }

    private CompletionStage<HttpResponse> read(HttpCall call) {
        Subject subject = subject(new RequestFields(call));
        return completedStage(Results.object(json -> write(json, subject)));
    }

    private CompletionStage<HttpResponse> limit(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Subject subject = subject(fields);
        Capacity.Update update =
                new Capacity.Update(
                        number(fields, "quota"),
                        number(fields, "maxSize"),
                        number(fields, "maxAggrCount"),
                        number(fields, "maxAggrSize"));
        if (update.isEmpty()) {
            throw new FaultException(
                    new Fault.Invalid(
                            "quota, maxSize, maxAggrCount, maxAggrSize", "", "one of them"));
        }
        return capacities
                .limit(fields.caller(), subject, update)
                .thenApply(_ -> Results.flag(true));
    }

    private static Optional<Integer> number(RequestFields fields, String name) {
        return fields.text(name).map(_ -> fields.values().requiredInteger(name));
    }

    /** A namespace takes precedence over a group. */
    private static Subject subject(RequestFields fields) {
        return fields.text("namespaceId")
                .map(id -> new Subject(Kind.NAMESPACE, Namespace.of(id).id()))
                .or(() -> fields.text(ConfigV3.GROUP).map(name -> new Subject(Kind.GROUP, name)))
                .orElseThrow(
                        () ->
                                new FaultException(
                                        new Fault.Invalid(
                                                "groupName, namespaceId", "", "one of them")));
    }

    private void write(JsonWriter json, Subject subject) {
        ConfigJson.capacity(json, capacities.capacity(subject), capacities.usage(subject));
        json.text(subject.kind() == Kind.GROUP ? ConfigV3.GROUP : "namespaceId", subject.name());
    }
}
