package dev.pharos.server.service;

import dev.pharos.core.access.Action;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import java.util.function.Predicate;

/** Receives the rights that callers lack in the report-only mode. Thread-safe. */
public interface MissingRights {
    /** Records nothing. */
    MissingRights NONE = (_, _, _) -> {};

    /**
     * A right that a request needs.
     *
     * @param action {@code r}, {@code w} or {@code admin}. It is empty if the request needs only a
     *     login.
     * @param isHeldBy tests whether a principal has the right now
     */
    record Needed(String action, String resource, Predicate<Principal> isHeldBy) {
        /** Returns the need of a request that was refused before its permissions were checked. */
        public static Needed of(Action action, Resource resource) {
            return new Needed(word(action), resource.toString(), _ -> false);
        }

        /** Returns the need of a request that names no resource, such as a search. */
        public static Needed login(String request) {
            return new Needed("", request, _ -> false);
        }

        static String word(Action action) {
            return action == Action.READ ? "r" : "w";
        }
    }

    /** Records that the caller lacks a right. */
    void add(Caller caller, Principal.Observed login, Needed right);
}
