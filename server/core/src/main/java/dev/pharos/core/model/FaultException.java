package dev.pharos.core.model;

import java.util.Optional;

/**
 * The exception that services and their adapters throw to report a {@link Fault}. A state machine
 * in {@code core} catches it, and returns the fault as the outcome of the command.
 */
public final class FaultException extends RuntimeException implements Phrase.Source {
    private static final long serialVersionUID = 1L;

    private final transient Fault fault;

    public FaultException(Fault fault) {
        super(null, null, false, false);
        this.fault = fault;
    }

    public Fault fault() {
        return fault;
    }

    @Override
    public Phrase phrase() {
        return fault.phrase();
    }

    /** Builds the message on demand, because a frequent fault such as "not found" may need none. */
    @Override
    public String getMessage() {
        return fault.message();
    }

    public static FaultException invalid(Object field, Object value, Phrase expected) {
        return new FaultException(new Fault.Invalid(field, value, expected));
    }

    public static FaultException unavailable(Phrase cause, Phrase remedy) {
        return new FaultException(new Fault.Unavailable(cause, remedy));
    }

    public static FaultException notFound(Phrase kind, Object name) {
        return new FaultException(new Fault.NotFound(kind, name));
    }

    public static FaultException notFound(Fault.Topic topic, Object name) {
        return new FaultException(new Fault.NotFound(topic, name));
    }

    public static FaultException notFound(ConfigKey key) {
        return notFound(new Phrase("configuration"), key);
    }

    public static FaultException tooLarge(Object field, long size, long limit) {
        return new FaultException(new Fault.TooLarge(field, size, limit));
    }

    public static FaultException failedPrecondition(Phrase kind, Object name, Phrase reason) {
        return new FaultException(new Fault.FailedPrecondition(kind, name, reason));
    }

    public static FaultException failedPrecondition(Fault.Topic topic, Object name, Phrase reason) {
        return new FaultException(new Fault.FailedPrecondition(topic, name, reason));
    }

    public static FaultException failedPrecondition(
            Fault.Topic topic, Phrase kind, Object name, Phrase reason) {
        return new FaultException(new Fault.FailedPrecondition(topic, kind, name, reason));
    }

    public static FaultException denied(Phrase action, Object resource) {
        return new FaultException(new Fault.Denied(action, Phrase.of(resource)));
    }

    public static void throwIfPresent(Optional<Fault> fault) {
        if (fault.isPresent()) {
            throw new FaultException(fault.get());
        }
    }

    /** Throws a {@code TooLarge} fault if a size exceeds its limit. */
    public static void requireAtMost(Object field, long size, long limit) {
        if (size > limit) {
            throw tooLarge(field, size, limit);
        }
    }

    public static FaultException unauthenticated(Phrase reason) {
        return new FaultException(new Fault.Unauthenticated(reason));
    }
}
