package dev.pharos.server.api.http;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Set;

/**
 * Turns errors into responses, in the format of one API. It may run on an event loop, so it must
 * not block.
 */
public interface ErrorResponder {
    /**
     * Returns the error response when an endpoint fails, or when the HTTP server itself refuses a
     * request for this API.
     *
     * <p>The HTTP server reports its refusals as a {@code FaultException}. The fault is {@code
     * Invalid} if the path, query or form cannot be decoded, {@code TooLarge} if the body is too
     * large, and {@code Busy} if a limit of the server is reached. Any other exception is a bug,
     * and the HTTP server logs it.
     *
     * @param failure the cause, already unwrapped from exceptions such as {@code
     *     CompletionException}
     */
    HttpResponse response(HttpCall call, Throwable failure);

    /** Returns the responder for a route that declares these rules. */
    default ErrorResponder with(Set<ErrorRule> rules) {
        return this;
    }

    /**
     * Returns the message for an error.
     *
     * <p>The server reads parameters from a body only if its content type is a form. So if a
     * parameter is missing and the body had another content type, the message adds that the body
     * was ignored.
     */
    static String message(HttpCall call, Fault fault) {
        return phrase(call, fault).english();
    }

    /** Returns the {@link #message} in both languages. */
    static Phrase phrase(HttpCall call, Fault fault) {
        return fault instanceof Fault.Invalid invalid && invalid.value().isEmpty()
                ? call.unreadBody()
                        .map(cause -> Phrase.clauses(List.of(fault.phrase(), cause)))
                        .orElseGet(fault::phrase)
                : fault.phrase();
    }

    /**
     * Returns the response for a path that has no route. An API may also register this method as
     * the handler of a wildcard route.
     */
    HttpResponse notFound(HttpCall call);

    /**
     * Returns the response when a path exists but does not support the HTTP method of the call.
     * {@code OPTIONS} is treated like any other HTTP method.
     *
     * @param allowed the methods that the path supports, in the order of the route table
     */
    HttpResponse methodNotAllowed(HttpCall call, Set<String> allowed);
}
