package dev.pharos.server.api.v1.config;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.Capacity.Kind;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.config.CapacityService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * {@code /v1/cs/capacity}: limits of groups and namespaces. Source: golden
 * 22-config-v1-search-history/cap-*.
 */
final class CapacityRoutes {
    private static final String NO_SUBJECT = "group, tenant: missing (expected: one of them)";
    private static final String NO_LIMIT =
            "quota, maxSize, maxAggrCount, maxAggrSize: missing (expected: one of them)";

    private final CapacityService capacities;

    CapacityRoutes(CapacityService capacities) {
        this.capacities = capacities;
    }

    /** Returns the routes. {@code root} ends in {@code /v1/cs}. */
    List<Route> routes(String root) {
        return List.of(
                prompt("GET", root + "/capacity", this::read),
                prompt("POST", root + "/capacity", this::limit));
    }

    private CompletionStage<HttpResponse> read(HttpCall call) {
        Optional<Capacity.Subject> subject = subject(new ConfigParameters(call));
        return CompletableFuture.completedStage(
                subject.isEmpty()
                        ? refusal(NO_SUBJECT, json -> json.nullMember("data"))
                        : ConfigResponses.json(
                                ConfigJson.result(null, json -> write(json, subject.get()))));
    }

    private CompletionStage<HttpResponse> limit(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        Optional<Capacity.Subject> subject = subject(parameters);
        Capacity.Update update =
                new Capacity.Update(
                        parameters.integer("quota"),
                        parameters.integer("maxSize"),
                        parameters.integer("maxAggrCount"),
                        parameters.integer("maxAggrSize"));
        if (subject.isEmpty() || update.isEmpty()) {
            return CompletableFuture.completedStage(
                    refusal(
                            subject.isEmpty() ? NO_SUBJECT : NO_LIMIT,
                            json -> json.flag("data", false)));
        }
        String message =
                "successfully updated the capacity information configuration of "
                        + (subject.get().kind() == Kind.GROUP ? "group" : "tenant")
                        + " to "
                        + subject.get().name();
        return capacities
                .limit(parameters.caller(), subject.get(), update)
                .thenApply(_ -> ConfigResponses.json(ConfigJson.result(200, message, true)));
    }

    /** A namespace takes precedence over a group; a blank group stands for all configurations. */
    private static Optional<Capacity.Subject> subject(ConfigParameters parameters) {
        Optional<String> tenant = parameters.text("tenant").filter(text -> !text.isBlank());
        return tenant.isPresent()
                ? tenant.map(id -> new Capacity.Subject(Kind.NAMESPACE, Namespace.of(id).id()))
                : parameters
                        .text("group")
                        .map(group -> new Capacity.Subject(Kind.GROUP, group.strip()));
    }

    private void write(JsonWriter json, Capacity.Subject subject) {
        Capacity capacity = capacities.capacity(subject);
        ConfigJson.capacity(json, capacity, capacities.usage(subject))
                .text(subject.kind() == Kind.GROUP ? "group" : "tenant", subject.name());
    }

    private static HttpResponse refusal(String message, Consumer<JsonWriter> data) {
        return ConfigResponses.json(
                400,
                JsonWriter.object(
                        json -> {
                            json.number("code", 400).text("message", message);
                            data.accept(json);
                        }));
    }
}
