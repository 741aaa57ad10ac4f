package dev.pharos.server.api.http;

import dev.pharos.core.model.Fault;
import java.util.Set;

/**
 * Turns errors into responses, in the format of one API. It may run on an event loop, so it must
 * not block.
 */
public interface ErrorResponder {
    /**
     * Returns the error response when an endpoint fails, or when the HTTP engine refuses a request
     * for this API.
     *
     * <p>The engine reports its refusals as a {@code FaultException}. The fault is {@code Invalid}
     * if the path, query or form cannot be decoded, {@code TooLarge} if the body is too large, and
     * {@code Busy} if a limit of the server is reached. Any other exception is a bug in the server,
     * and the engine logs it.
     *
     * @param failure the cause, already unwrapped from exceptions such as {@code
     *     CompletionException}
     */
    HttpResponse response(HttpCall call, Throwable failure);

    /**
     * Returns the message for an error. A parameter may be missing because the body was ignored for
     * its content type. In that case, the message explains this too.
     */
    static String message(HttpCall call, Fault fault) {
        return fault instanceof Fault.Invalid invalid && invalid.value().isEmpty()
                ? call.unreadBody()
                        .map(cause -> fault.message() + "; " + cause)
                        .orElseGet(fault::message)
                : fault.message();
    }

    /**
     * Returns the response for a path that has no route. A section may also use this method as its
     * catch-all handler.
     */
    HttpResponse notFound(HttpCall call);

    /**
     * Returns the response when a path has no route for the method of the call. This also applies
     * to {@code OPTIONS}.
     *
     * @param allowed the methods that the path supports, in the order of the route table
     */
    HttpResponse methodNotAllowed(HttpCall call, Set<String> allowed);
}
