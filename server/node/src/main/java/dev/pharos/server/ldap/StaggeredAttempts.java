package dev.pharos.server.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Connects to the first of several servers that answers, using the method of RFC 8305.
 *
 * <p>The next attempt starts when the previous attempt has failed or is slow. Slow attempts keep
 * running. So a server that hangs delays a login only briefly, and not for a whole timeout.
 */
final class StaggeredAttempts {
    /**
     * How long to wait for one server before also trying the next server. The delay is short,
     * because Java clients wait only three seconds for a login.
     */
    private static final Duration HEAD_START = Duration.ofMillis(300);

    /** An open connection, and the server that has answered. */
    record Winner<S>(S server, LDAPConnection connection) {}

    private StaggeredAttempts() {}

    /**
     * Returns the first connection that opens, or empty if all attempts fail. Connections that open
     * later are closed. Blocks the caller.
     *
     * @param attempt connects to one server within a limited time, and returns empty if it fails
     */
    static <S> Optional<Winner<S>> connect(
            List<S> servers, Function<S, Optional<LDAPConnection>> attempt) {
        CompletableFuture<Optional<Winner<S>>> first = new CompletableFuture<>();
        Stream.Builder<CompletableFuture<Void>> started = Stream.builder();
        for (S server : servers) {
            if (first.isDone()) {
                break;
            }
            Runnable connect =
                    () -> attempt.apply(server).ifPresent(open -> offer(first, server, open));
            CompletableFuture<Void> ended =
                    CompletableFuture.runAsync(
                            connect, Thread.ofVirtual().name("ldap-connect")::start);
            started.add(ended);
            CompletableFuture.anyOf(first, ended)
                    .completeOnTimeout(first, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        CompletableFuture<Void> all =
                CompletableFuture.allOf(started.build().toArray(CompletableFuture<?>[]::new));
        CompletableFuture.anyOf(first, all).join();
        return first.getNow(Optional.empty());
    }

    private static <S> void offer(
            CompletableFuture<Optional<Winner<S>>> first, S server, LDAPConnection connection) {
        if (!first.complete(Optional.of(new Winner<>(server, connection)))) {
            connection.close();
        }
    }
}
