package dev.pharos.server.api.endpoint;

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
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP method and a path, together with the endpoints that serve them. Most operations have only
 * one endpoint.
 */
public final class Operation {
    private final String subject;
    private final Endpoint.Location location;
    private final Api api;
    private final boolean isOwn;
    private final Route.Mode mode;
    private final List<Variant> variants = new ArrayList<>();

    /**
     * One endpoint of this operation, with the steps that parse its condition and its parameters.
     */
    public final class Variant {
        private final Endpoint endpoint;
        private final Access access;

        /**
         * The steps that parse the condition and the parameters. They are created on first use,
         * because creating them for hundreds of paths would slow down the start of the node.
         */
        private volatile @Nullable Steps steps;

        private Variant(Endpoint endpoint, Access access) {
            this.access = access;
            this.endpoint = endpoint;
        }

        private Steps steps() {
            Steps known = steps;
            if (known == null) {
                List<Param<?>> all = new ArrayList<>(endpoint.params());
                if (LinearizableReads.isOffered(location.path(), method())) {
                    all.add(LinearizableReads.CONSISTENCY);
                }
                List<Param<?>> condition = List.copyOf(endpoint.selector().stream().toList());
                known = new Steps(Param.steps(api, condition), Param.steps(api, all));
                steps = known;
            }
            return known;
        }

        public Access access() {
            return access;
        }

        /** Parses the parameters of a call. Fails with {@code Invalid} as the handler would. */
        public Request request(HttpCall call, String route) {
            return new Request(call, api, route, steps().params(), Optional.empty());
        }

        public Endpoint endpoint() {
            return endpoint;
        }

        /**
         * Returns the request fields that decide whether this endpoint serves a call. The list is
         * empty if the endpoint has no condition.
         */
        public List<FieldSpec> condition() {
            return fields(steps().condition());
        }

        public List<FieldSpec> fields() {
            return fields(steps().params());
        }

        private List<FieldSpec> declared() {
            return Stream.concat(condition().stream(), fields().stream()).toList();
        }

        private static List<FieldSpec> fields(List<Param.Step> steps) {
            return steps.stream().flatMap(step -> step.field().stream()).toList();
        }
    }

    private record Steps(List<Param.Step> condition, List<Param.Step> params) {}

    private Operation(String subject, Endpoint.Location location, Route.Mode mode) {
        this.subject = subject;
        this.location = location;
        this.api = Api.of(location.path());
        this.isOwn = SentFields.appliesTo(location.path());
        this.mode = mode;
    }

    /**
     * Returns the operations of the given endpoint classes, in the order in which they are
     * declared.
     *
     * @param subject the heading of these operations in the API documentation
     * @throws IllegalArgumentException if endpoints with the same method and path contradict each
     *     other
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
                    operation.variants.getLast().endpoint.selector().isEmpty(),
                    "exactly one default endpoint (an endpoint without a condition)");
        }
        return List.copyOf(operations.values());
    }

    private void add(Endpoint endpoint, Endpoint.Location at) {
        boolean hasLast = !variants.isEmpty() && variants.getLast().endpoint.selector().isEmpty();
        require(
                !hasLast || endpoint.selector().isPresent(),
                "exactly one default endpoint (an endpoint without a condition)");
        require(
                endpoint.mode() == mode,
                "endpoints that all have the same Route.Mode (such as BLOCKING)");
        require(
                at.errorRules().equals(location.errorRules()),
                "endpoints that all have the same error rules");
        variants.add(variants.size() - (hasLast ? 1 : 0), new Variant(endpoint, at.access()));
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

    public Api api() {
        return api;
    }

    /** Returns the endpoints in the order in which their conditions are tested. */
    public List<Variant> variants() {
        return List.copyOf(variants);
    }

    /**
     * Returns the route of this operation. The context path must be empty or start with a slash.
     *
     * @param logins returns the login check of an endpoint
     */
    public Route route(String context, Function<Variant, Authenticator> logins) {
        String whole = path().equals("/") && !context.isEmpty() ? context : context + path();
        List<Authenticator> checks = variants.stream().map(logins).toList();
        return new Route(
                method(),
                whole,
                mode,
                call -> checks.get(choose(call, whole)).authenticate(call),
                location.errorRules(),
                call -> serve(call, whole));
    }

    /** Returns the index of the variant that serves a call. */
    private int choose(HttpCall call, String route) {
        int last = variants.size() - 1;
        for (int i = 0; i < last; i++) {
            Variant variant = variants.get(i);
            if (new Request(call, api, route, variant.steps().condition(), Optional.empty())
                    .get(variant.endpoint.selector().orElseThrow())) {
                return i;
            }
        }
        return last;
    }

    private CompletionStage<HttpResponse> serve(HttpCall call, String route) {
        Variant chosen = variants.get(choose(call, route));
        Optional<SentFields> own =
                isOwn ? Optional.of(new SentFields(call, chosen.declared())) : Optional.empty();
        CompletionStage<HttpResponse> answer =
                chosen.endpoint
                        .handler()
                        .apply(new Request(call, api, route, chosen.steps().params(), own));
        return own.isPresent() ? own.get().warnIn(answer) : answer;
    }
}
