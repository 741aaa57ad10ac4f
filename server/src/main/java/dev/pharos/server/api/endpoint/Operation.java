package dev.pharos.server.api.endpoint;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One method on one path, with the endpoints that answer there; most have one. */
public final class Operation {
    private final String subject;
    private final Endpoint.Location location;
    private final Api api;
    private final Route.Mode mode;
    private final List<Variant> variants = new ArrayList<>();

    /** An endpoint at this path, with the steps that read its condition and its parameters. */
    public static final class Variant {
        private final Endpoint endpoint;
        private final List<Param.Step> condition;
        private final List<Param.Step> params;

        private Variant(Endpoint endpoint, Api api, List<Param<?>> common) {
            List<Param<?>> all = new ArrayList<>(endpoint.params());
            all.addAll(common);
            this.endpoint = endpoint;
            this.condition = Param.steps(api, List.copyOf(endpoint.selector().stream().toList()));
            this.params = Param.steps(api, all);
        }

        public Endpoint endpoint() {
            return endpoint;
        }

        /** Returns the fields that choose this endpoint; none for the last one of its path. */
        public List<FieldSpec> condition() {
            return fields(condition);
        }

        public List<FieldSpec> fields() {
            return fields(params);
        }

        private static List<FieldSpec> fields(List<Param.Step> steps) {
            return steps.stream().flatMap(step -> step.field().stream()).toList();
        }
    }

    private Operation(String subject, Endpoint.Location location, Route.Mode mode) {
        this.subject = subject;
        this.location = location;
        this.api = Api.of(location.path());
        this.mode = mode;
    }

    /**
     * Returns the operations of some classes of endpoints, in the order of their declarations.
     *
     * @param subject heading for documents
     * @throws IllegalArgumentException if endpoints at one method and path contradict each other
     */
    public static List<Operation> of(String subject, Endpoints... classes) {
        Map<List<String>, Operation> operations = new LinkedHashMap<>();
        for (Endpoints declared : classes) {
            for (Endpoint endpoint : declared.endpoints()) {
                for (Endpoint.Location at : endpoint.locations()) {
                    operations
                            .computeIfAbsent(
                                    List.of(at.method(), at.path()),
                                    _ -> new Operation(subject, at, endpoint.mode()))
                            .add(endpoint, at);
                }
            }
        }
        for (Operation operation : operations.values()) {
            operation.require(
                    operation.variants.getLast().condition.isEmpty(),
                    "one endpoint without a condition");
        }
        return List.copyOf(operations.values());
    }

    private void add(Endpoint endpoint, Endpoint.Location at) {
        boolean hasLast = !variants.isEmpty() && variants.getLast().condition.isEmpty();
        require(!hasLast || endpoint.selector().isPresent(), "one endpoint without a condition");
        require(
                at.access() == location.access() && endpoint.mode() == mode,
                "the same access and mode for all its endpoints");
        List<Param<?>> common =
                LinearizableReads.isOffered(api, method())
                        ? List.of(LinearizableReads.CONSISTENCY)
                        : List.of();
        variants.add(variants.size() - (hasLast ? 1 : 0), new Variant(endpoint, api, common));
    }

    private void require(boolean holds, String needed) {
        if (!holds) {
            throw new IllegalArgumentException(method() + " " + path() + " needs " + needed);
        }
    }

    public String subject() {
        return subject;
    }

    public String method() {
        return location.method();
    }

    /** Returns the path without the context path. */
    public String path() {
        return location.path();
    }

    public Access access() {
        return location.access();
    }

    public Api api() {
        return api;
    }

    /** Returns the endpoints in the order in which their conditions are tested. */
    public List<Variant> variants() {
        return List.copyOf(variants);
    }

    /** Returns the route below a context path, which is empty or has a slash in front. */
    public Route route(String context, Authenticator authenticator) {
        String whole = path().equals("/") && !context.isEmpty() ? context : context + path();
        return new Route(method(), whole, mode, authenticator, call -> serve(call, whole));
    }

    private CompletionStage<HttpResponse> serve(HttpCall call, String route) {
        if (access() == Access.LOCAL_ADMIN && !call.isFromThisMachine()) {
            throw new FaultException(
                    new Fault.Denied("call", route + " from elsewhere than this node's machine"));
        }
        Variant chosen = variants.getLast();
        for (Variant variant : variants) {
            Optional<Param<Boolean>> selector = variant.endpoint.selector();
            if (selector.isPresent()
                    && new Request(call, api, route, variant.condition).get(selector.get())) {
                chosen = variant;
                break;
            }
        }
        return chosen.endpoint.handler().apply(new Request(call, api, route, chosen.params));
    }
}
