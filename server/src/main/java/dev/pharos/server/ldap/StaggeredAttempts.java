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
 * Connects to the first of several servers that answers. The next attempt starts when the previous
 * one has failed or is slow, and slow attempts go on. So a server that hangs delays a login by a
 * moment instead of a whole timeout. Source of the method: RFC 8305.
 */
final class StaggeredAttempts {
    /** Short, because Java clients give a login three seconds in all. */
    private static final Duration HEAD_START = Duration.ofMillis(300);

    /** An open connection, and the server that has answered. */
    record Winner<S>(S server, LDAPConnection connection) {}

    private StaggeredAttempts() {}

    /**
     * Returns the first connection that opens, and closes later ones; empty if all attempts fail.
     * Blocks.
     *
     * @param attempt blocks for a limited time, and returns empty if it fails
     */
    static <S> Optional<Winner<S>> connect(
            List<S> servers, Function<S, Optional<LDAPConnection>> attempt) {
        CompletableFuture<Optional<Winner<S>>> first = new CompletableFuture<>();
        Stream.Builder<CompletableFuture<Void>> started = Stream.builder();
        for (S server : servers) {
            if (first.isDone()) {
                break;
            }
            CompletableFuture<Void> ended =
                    CompletableFuture.runAsync(
                            () ->
                                    attempt.apply(server)
                                            .ifPresent(open -> offer(first, server, open)),
                            Thread.ofVirtual().name("ldap-connect")::start);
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
