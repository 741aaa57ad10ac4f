package dev.pharos.server.api.endpoint;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A typed value that an endpoint reads from a request. It is a single {@link Field}, or it combines
 * several fields. A handler gets the value with {@link Request#get}.
 */
public final class Param<T> {
    /** A function with three arguments. */
    @FunctionalInterface
    public interface Combiner<A, B, C, T> {
        T apply(A first, B second, C third);
    }

    /** A function with four arguments. */
    @FunctionalInterface
    public interface Combiner4<A, B, C, D, T> {
        T apply(A a, B b, C c, D d);
    }

    /**
     * One step in parsing a request: it reads one parameter. The step for a combined parameter runs
     * after the steps for its parts.
     */
    record Step(Param<?> param, Optional<FieldSpec> field, Function<Request, ?> reader) {}

    private final Optional<FieldSpec> field;
    private final List<Param<?>> parts;
    private final Function<Request, T> reader;
    private final Map<Api, Param<T>> variants = new EnumMap<>(Api.class);

    Param(Optional<FieldSpec> field, List<Param<?>> parts, Function<Request, T> reader) {
        this.field = field;
        this.parts = parts;
        this.reader = reader;
    }

    /**
     * Returns a parameter whose value is computed from other parameters.
     *
     * @param reader computes the value. It may call {@link Request#get} for each of the {@code
     *     parts}.
     */
    public static <T> Param<T> of(Function<Request, T> reader, Param<?>... parts) {
        return new Param<>(Optional.empty(), List.of(parts), reader);
    }

    public static <A, B, T> Param<T> of(Param<A> a, Param<B> b, BiFunction<A, B, T> combine) {
        return of(request -> combine.apply(request.get(a), request.get(b)), a, b);
    }

    public static <A, B, C, T> Param<T> of(
            Param<A> a, Param<B> b, Param<C> c, Combiner<A, B, C, T> combine) {
        return of(r -> combine.apply(r.get(a), r.get(b), r.get(c)), a, b, c);
    }

    public static <A, B, C, D, T> Param<T> of(
            Param<A> a, Param<B> b, Param<C> c, Param<D> d, Combiner4<A, B, C, D, T> combine) {
        return of(r -> combine.apply(r.get(a), r.get(b), r.get(c), r.get(d)), a, b, c, d);
    }

    public <R> Param<R> map(Function<T, R> convert) {
        return of(request -> convert.apply(request.get(this)), this);
    }

    /**
     * Returns a copy of this parameter that uses {@code variant} instead in one API. Use this, for
     * example, if the parameter has a different name in that API.
     */
    public Param<T> in(Api api, Param<T> variant) {
        Param<T> copy = new Param<>(field, parts, reader);
        copy.variants.putAll(variants);
        copy.variants.put(api, variant);
        return copy;
    }

    /**
     * Returns the steps that parse these parameters in an API, including the parameters that they
     * combine. A parameter that is needed several times is parsed only once.
     */
    static List<Step> steps(Api api, List<Param<?>> params) {
        Map<Param<?>, Step> steps = new LinkedHashMap<>();
        params.forEach(param -> param.addSteps(api, steps));
        return List.copyOf(steps.values());
    }

    private void addSteps(Api api, Map<Param<?>, Step> steps) {
        Param<T> actual = this;
        while (actual.variants.containsKey(api)) {
            actual = actual.variants.get(api);
        }
        for (Param<?> part : actual.parts) {
            part.addSteps(api, steps);
        }
        steps.putIfAbsent(this, new Step(this, actual.field, actual.reader));
    }
}
