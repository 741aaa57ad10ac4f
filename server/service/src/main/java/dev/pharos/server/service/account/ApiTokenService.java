package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.User;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** Lets administrators create, list and revoke API tokens. Thread-safe. Never blocks. */
public record ApiTokenService(AccountLog accounts, AccessControl access) {
    /**
     * Allows only characters that need no escaping, because old clients put the user name into a
     * URL as it is.
     */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /**
     * A new token.
     *
     * @param expiresMillis the time at which the token expires, or 0 if it never expires
     * @param emptyRoles the roles of the token that have no permissions
     */
    public record Created(String secret, long expiresMillis, List<String> emptyRoles) {}

    /** Creates a token. The token never expires if {@code life} is empty. */
    public CompletionStage<Created> create(
            Caller caller, String name, List<String> roles, Optional<Duration> life) {
        access.requireAdmin(caller, new Phrase("API tokens"));
        if (!NAME.matcher(name).matches()) {
            throw FaultException.invalid(
                    "name",
                    name,
                    new Phrase("1 to 64 of A-Z a-z 0-9 . _ -, beginning with a letter or digit"));
        }
        if (roles.isEmpty() || !roles.stream().allMatch(AccountService::isName)) {
            throw FaultException.invalid(
                    "roles",
                    String.join(",", roles),
                    new Phrase("one or more role names of at most 128 printable characters"));
        }
        if (roles.contains(User.ADMIN_ROLE) && !caller.user().equals(Caller.OPERATOR)) {
            throw FaultException.failedPrecondition(
                    new Phrase("role"),
                    User.ADMIN_ROLE,
                    new Phrase(
                            "it cannot be granted through this API; run `pharos token create` on"
                                    + " the machine of a node"));
        }
        String secret = ApiTokenLogins.PREFIX + Secrets.random();
        long now = accounts.millis();
        long expires = life.map(one -> now + one.toMillis()).orElse(0L);
        List<String> sorted = roles.stream().distinct().sorted().toList();
        return accounts.append(
                        caller,
                        new AccessCommand.CreateToken(
                                name,
                                Secrets.hash(secret),
                                sorted,
                                expires,
                                AccountLog.author(caller),
                                now))
                .thenApply(
                        _ ->
                                new Created(
                                        secret,
                                        expires,
                                        sorted.stream().filter(this::isEmptyRole).toList()));
    }

    private boolean isEmptyRole(String role) {
        return !role.equals(User.ADMIN_ROLE) && accounts.view().permissions(role).isEmpty();
    }

    /** Returns all tokens, sorted by name. */
    public List<ApiToken> list(Caller caller) {
        access.requireAdmin(caller, new Phrase("API tokens"));
        return accounts.view().tokens().values();
    }

    public boolean isExpired(ApiToken token) {
        return token.isExpired(accounts.millis());
    }

    /** Removes a token. Fails with {@code NotFound} if it does not exist. */
    public CompletionStage<Void> revoke(Caller caller, String name) {
        return accounts.append(
                caller,
                new AccessCommand.RevokeToken(name, AccountLog.author(caller), accounts.millis()));
    }
}
