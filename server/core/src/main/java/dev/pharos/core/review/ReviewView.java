package dev.pharos.core.review;

import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An immutable view of the change requests, and of the protections and syntax checks of namespaces.
 *
 * @param requests the change requests by id
 * @param syntaxChecked the namespaces that check the syntax of all writes
 * @param publication the attempt to publish a change request that is in progress, if any
 */
public record ReviewView(
        ImmutableTreeMap<Long, ChangeRequest> requests,
        ImmutableTreeMap<Namespace, Protection> protections,
        ImmutableTreeMap<Namespace, Namespace> syntaxChecked,
        Counters counters,
        Optional<Publication> publication) {

    /** The state before the first command. */
    public static final ReviewView EMPTY =
            new ReviewView(
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    ImmutableTreeMap.empty(),
                    new Counters(0, 0),
                    Optional.empty());

    /**
     * The id of the last change request, and the number of the last attempt to publish a request.
     * Both only increase.
     */
    public record Counters(long request, long publication) {}

    /**
     * An attempt to publish a change request.
     *
     * @param before the status that the request returns to if the attempt fails
     */
    public record Publication(
            long number, long request, ChangeRequest.Status before, AuditStamp by) {}

    public ReviewView with(ChangeRequest request) {
        return with(requests.with(request.id(), request));
    }

    ReviewView with(ImmutableTreeMap<Long, ChangeRequest> others) {
        return new ReviewView(others, protections, syntaxChecked, counters, publication);
    }

    public ReviewView with(Protection protection) {
        return new ReviewView(
                requests,
                protections.with(protection.namespace(), protection),
                syntaxChecked,
                counters,
                publication);
    }

    public ReviewView with(Counters next, Optional<Publication> running) {
        return new ReviewView(requests, protections, syntaxChecked, next, running);
    }

    ReviewView unprotected(Namespace namespace) {
        return new ReviewView(
                requests, protections.without(namespace), syntaxChecked, counters, publication);
    }

    /** Returns a copy in which the syntax check of a namespace is on or off. */
    public ReviewView withSyntaxCheck(Namespace namespace, boolean isOn) {
        return new ReviewView(
                requests,
                protections,
                isOn ? syntaxChecked.with(namespace, namespace) : syntaxChecked.without(namespace),
                counters,
                publication);
    }

    public boolean checksSyntax(Namespace namespace) {
        return syntaxChecked.get(namespace).isPresent();
    }

    /** Returns the protections and the syntax checks of all namespaces. */
    public List<Safeguard> safeguards() {
        List<Safeguard> all = new ArrayList<>();
        for (Protection protection : protections.values()) {
            all.add(new Safeguard(Safeguard.Kind.PROTECTION, protection.namespace()));
        }
        syntaxChecked
                .values()
                .forEach(one -> all.add(new Safeguard(Safeguard.Kind.SYNTAX_CHECK, one)));
        return List.copyOf(all);
    }

    public boolean isProtected(Namespace namespace) {
        return protections.get(namespace).isPresent();
    }
}
