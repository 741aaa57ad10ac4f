package dev.pharos.server.service;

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
    record Needed(String action, String resource, Predicate<Principal> isHeldBy) {}

    /** Records that the caller lacks a right. */
    void add(Caller caller, Principal.Observed login, Needed right);
}
