package dev.pharos.server.spi;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The result of authenticating a request. It decides which rights the caller has. */
public sealed interface Principal {

    /** Returns the name for the audit trail, or an empty string if the API needs no login. */
    String user();

    /**
     * Returns whether the caller's API token has been revoked or has expired since the request was
     * authenticated.
     */
    default boolean isRevoked() {
        return false;
    }

    /** A user who has the current roles of the stored account. */
    record Account(String user) implements Principal {
        /** A caller of an API that needs no login. */
        public static final Account ANONYMOUS = new Account("");
    }

    /**
     * A program that has the roles of its API token, or the roles in its JWT from the identity
     * provider.
     */
    record Bearer(String user, List<String> roles, BooleanSupplier revoked) implements Principal {
        @Override
        public boolean isRevoked() {
            return revoked.getAsBoolean();
        }
    }

    /**
     * A caller in the report-only mode. It is served like an anonymous caller, but the rights that
     * it lacks are reported.
     *
     * @param enforced the principal that the caller would have if logins were required, or empty if
     *     its login would fail
     * @param failure the reason why the login would fail, or an empty phrase
     * @param connection the connection on which the request has arrived
     */
    record Observed(Optional<Principal> enforced, Phrase failure, Connection connection)
            implements Principal {
        /** The connection of a client. */
        public interface Connection {
            /** Stands for an HTTP connection, which keeps no login between requests. */
            Connection NONE = Optional::empty;

            /** Returns the login of the latest request, or empty if the connection is closed. */
            Optional<Observed> latestLogin();
        }

        /** Returns the principal for the outcome of a login. The returned stage never fails. */
        public static CompletionStage<Observed> of(Supplier<CompletionStage<Principal>> login) {
            return CompletableFuture.completedStage(login)
                    .thenCompose(Supplier::get)
                    .thenApply(
                            principal ->
                                    new Observed(
                                            Optional.of(principal), Phrase.EMPTY, Connection.NONE))
                    .exceptionally(
                            failure ->
                                    new Observed(
                                            Optional.empty(),
                                            StageFailures.fault(failure)
                                                    .map(Fault::phrase)
                                                    .orElse(new Phrase("the login has failed")),
                                            Connection.NONE));
        }

        @Override
        public String user() {
            return "";
        }
    }
}
