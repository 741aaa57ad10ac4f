package dev.pharos.core.model;

import java.util.Optional;

/**
 * The exception that services and their adapters throw to report a {@link Fault}. The state
 * machines in {@code core} return outcomes instead of throwing.
 */
public final class FaultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Fault fault;

    public FaultException(Fault fault) {
        super(fault.message(), null, false, false);
        this.fault = fault;
    }

    public Fault fault() {
        return fault;
    }

    public static FaultException invalid(String field, String value, String expected) {
        return new FaultException(new Fault.Invalid(field, value, expected));
    }

    public static FaultException unavailable(String cause, String remedy) {
        return new FaultException(new Fault.Unavailable(cause, remedy));
    }

    public static FaultException notFound(String kind, String name) {
        return new FaultException(new Fault.NotFound(kind, name));
    }

    public static FaultException notFound(Fault.Topic topic, String name) {
        return new FaultException(new Fault.NotFound(topic, name));
    }

    public static FaultException tooLarge(String field, long size, long limit) {
        return new FaultException(new Fault.TooLarge(field, size, limit));
    }

    public static FaultException failedPrecondition(String kind, String name, String reason) {
        return new FaultException(new Fault.FailedPrecondition(kind, name, reason));
    }

    public static FaultException denied(String action, String resource) {
        return new FaultException(new Fault.Denied(action, resource));
    }

    public static void throwIfPresent(Optional<Fault> fault) {
        if (fault.isPresent()) {
            throw new FaultException(fault.get());
        }
    }
}
