package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand.LogOut;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.Logouts;
import dev.pharos.core.access.User;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.TokenSigner;
import dev.pharos.server.auth.TokenSigner.Claims;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Recognizes a caller by the token in its request. This is the token from a login, the secret of an
 * API token, or a JWT from the identity provider.
 *
 * <p>Verified tokens are cached, so that most requests need no signature check. An invalid token
 * fails with {@code Unauthenticated}. The class is thread-safe and never blocks.
 */
public final class TokenVerifier {
    /** The cache is emptied at this size, which is enough for about 10,000 JWTs. */
    private static final long CACHE_BYTES_MAX = 16 << 20;

    private static final int ENTRY_BYTES = 400;

    /**
     * How long the token from a login is still accepted after it expires, because the clocks of
     * nodes may differ.
     */
    private static final long SKEW_MILLIS = 30_000;

    private final AccountLog accounts;
    private final SessionTokens sessions;
    private final ApiTokenLogins apiTokens;
    private final Map<String, VerifiedToken> verified = new ConcurrentHashMap<>();
    private final AtomicLong cacheBytes = new AtomicLong();
    private volatile Optional<ProviderLogins> provider = Optional.empty();

    public TokenVerifier(AccountLog accounts, SessionTokens sessions, ApiTokenLogins apiTokens) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.apiTokens = apiTokens;
    }

    /** Also accepts the JWTs of an identity provider. */
    public void useProvider(ProviderLogins logins) {
        provider = Optional.of(logins);
    }

    /** Returns whether single sign-on is on. */
    public boolean hasProvider() {
        return provider.isPresent();
    }

    /** Returns the principal of a token. A fault is either thrown or fails the stage. */
    public CompletionStage<Principal> verify(String token, String ip) {
        Optional<Principal> known = cached(token, ip);
        if (known.isPresent()) {
            return CompletableFuture.completedFuture(known.get());
        }
        if (provider.isEmpty() || !TokenSigner.isForeign(token)) {
            return CompletableFuture.completedFuture(verifyOwn(token, ip));
        }
        return provider.get()
                .verify(token)
                .thenApply(checked -> remember(token, checked, ip).orElseThrow(this::expired));
    }

    /**
     * Works like {@link #verify}, but accepts a provider's JWT only if {@link #verify} has accepted
     * it before.
     */
    public Principal verifyNow(String token, String ip) {
        return cached(token, ip).orElseGet(() -> verifyOwn(token, ip));
    }

    /**
     * Ends the token from a login on all nodes. The token itself proves the right to end it.
     * Succeeds if the token has already expired or ended.
     */
    public CompletionStage<Void> logOut(Caller caller, String token) {
        Claims claims = claimsOf(token);
        Logouts.Token session = sessionOf(token, claims);
        if (session.expiresMillis() + SKEW_MILLIS < accounts.millis()
                || accounts.view().isLoggedOut(claims.user(), session)) {
            return CompletableFuture.completedStage(null);
        }
        Caller owner = caller.with(new Principal.Account(claims.user()));
        return accounts.append(
                owner,
                new LogOut(claims.user(), session, AccountLog.author(owner), accounts.millis()));
    }

    private Claims claimsOf(String token) {
        return sessions.read(token)
                .orElseThrow(() -> invalid(new Phrase("the token is invalid; log in again")));
    }

    private static Logouts.Token sessionOf(String token, Claims claims) {
        return new Logouts.Token(TokenSigner.idOf(token), claims.expiresSeconds() * 1000);
    }

    private Optional<Principal> cached(String token, String ip) {
        VerifiedToken known = verified.get(token);
        return known == null ? Optional.empty() : known.use(ip);
    }

    private Principal verifyOwn(String token, String ip) {
        if (token.startsWith(ApiTokenLogins.PREFIX)) {
            return useApiToken(token, apiTokens.findBySecret(token), UnaryOperator.identity(), ip);
        }
        Claims claims = claimsOf(token);
        long untilMillis = claims.expiresSeconds() * 1000 + SKEW_MILLIS;
        if (untilMillis < accounts.millis()) {
            throw expired();
        }
        Logouts.Token session = sessionOf(token, claims);
        AccessView view = accounts.view();
        if (view.isLoggedOut(claims.user(), session)) {
            throw FaultException.unauthenticated(
                    new Phrase("a logout has ended the token; log in again"));
        }
        UnaryOperator<VerifiedToken> whileValid =
                checked ->
                        from ->
                                untilMillis < accounts.millis()
                                                || accounts.view()
                                                        .isLoggedOut(claims.user(), session)
                                        ? Optional.empty()
                                        : checked.use(from);
        Optional<User> user = view.users().get(claims.user());
        if (user.isEmpty() && claims.user().startsWith(ApiToken.USER_PREFIX)) {
            Optional<ApiToken> found =
                    view.tokenOfUser(claims.user()).filter(one -> isMarkedWith(claims, one.hash()));
            return useApiToken(token, found, whileValid, ip);
        }
        return user.filter(
                        one -> claims.mark().isEmpty() || isMarkedWith(claims, one.passwordHash()))
                .flatMap(one -> remember(token, whileValid.apply(verified(one)), ip))
                .orElseThrow(
                        () ->
                                invalid(
                                        new Phrase(
                                                "the user of the token was removed or has a new"
                                                        + " password; log in again")));
    }

    private Principal useApiToken(
            String token, Optional<ApiToken> found, UnaryOperator<VerifiedToken> limit, String ip) {
        return found.flatMap(one -> remember(token, limit.apply(apiTokens.verified(one)), ip))
                .orElseThrow(() -> apiTokens.refusal(found));
    }

    private VerifiedToken verified(User user) {
        Principal principal = new Principal.Account(user.name());
        return _ ->
                accounts.user(user.name())
                        .filter(now -> now.passwordHash().equals(user.passwordHash()))
                        .map(_ -> principal);
    }

    private Optional<Principal> remember(String token, VerifiedToken checked, String ip) {
        if (cacheBytes.get() >= CACHE_BYTES_MAX) {
            cacheBytes.set(0);
            verified.clear();
        }
        if (verified.put(token, checked) == null) {
            cacheBytes.addAndGet(token.length() + (long) ENTRY_BYTES);
        }
        return checked.use(ip);
    }

    private FaultException expired() {
        return invalid(new Phrase("the token has expired; log in again"));
    }

    /**
     * Returns the error for an invalid token. If this node has not caught up with the cluster,
     * throws a "not caught up" error instead, because the token may belong to an account that this
     * node does not know yet.
     */
    private FaultException invalid(Phrase reason) {
        accounts.requireCaughtUp();
        return FaultException.unauthenticated(reason);
    }

    private static boolean isMarkedWith(Claims claims, String hash) {
        return claims.mark().equals(Optional.of(SessionTokens.mark(hash)));
    }
}
