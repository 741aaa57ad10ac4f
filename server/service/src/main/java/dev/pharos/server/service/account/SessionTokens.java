package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand.SetSigningKey;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.User;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.auth.TokenKey;
import dev.pharos.server.auth.TokenSigner;
import dev.pharos.server.auth.TokenSigner.Claims;
import dev.pharos.server.files.Sha256;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Signs and reads the access tokens that a login returns. Thread-safe. Never blocks. */
public final class SessionTokens {
    private static final int MARK_BYTES = 9;

    private final AccountLog accounts;
    private final Settings settings;

    /**
     * The settings for tokens.
     *
     * @param key the key that signs tokens, or empty to let the cluster generate a key
     * @param secondKey a further key whose tokens are accepted while the signing key changes
     * @param acceptsGenerated whether the cluster's generated key is such a further key
     * @param life the time until a token expires
     */
    public record Settings(
            Optional<TokenKey> key,
            Optional<TokenKey> secondKey,
            boolean acceptsGenerated,
            Duration life) {}

    /** The result of a successful login. */
    public record Session(String user, String token, long seconds, boolean isAdmin) {}

    public SessionTokens(AccountLog accounts, Settings settings) {
        this.accounts = accounts;
        this.settings = settings;
    }

    CompletionStage<Session> issue(User user) {
        return issue(user.name(), user.passwordHash(), user.isAdmin());
    }

    CompletionStage<Session> issue(ApiToken token) {
        return issue(token.user(), token.hash(), token.roles().contains(User.ADMIN_ROLE));
    }

    private CompletionStage<Session> issue(String user, String hash, boolean isAdmin) {
        long seconds = settings.life().toSeconds();
        Claims claims =
                new Claims(user, accounts.millis() / 1000 + seconds, Optional.of(mark(hash)));
        return signer().thenApply(
                        signer -> new Session(user, signer.sign(claims), seconds, isAdmin));
    }

    /** Returns the content of a token if the signing key or the second key has signed it. */
    Optional<Claims> read(String token) {
        return verify(signingKey(), token).or(() -> verify(secondKey(), token));
    }

    boolean hasKey() {
        return signingKey().isPresent();
    }

    /**
     * Returns whether the second key is the generated key, and does not exist yet. All nodes must
     * know that key before the first node signs with it.
     */
    public boolean lacksSecondKey() {
        return settings.acceptsGenerated() && secondKey().isEmpty();
    }

    /** Generates the cluster's key. The stage fails if the cluster already has a key. */
    public CompletionStage<Void> generateKey() {
        String key = Base64.getEncoder().encodeToString(Secrets.randomBytes(TokenSigner.KEY_MIN));
        return accounts.append(
                Caller.NODE, new SetSigningKey(key, AccountLog.NODE, accounts.millis()));
    }

    /**
     * Returns the token signer. It uses the configured key, or else the cluster's key, which is
     * generated on first use.
     */
    private CompletionStage<TokenSigner> signer() {
        Optional<String> key = signingKey();
        if (key.isPresent()) {
            return CompletableFuture.completedStage(signerOf(key.get()));
        }
        return generateKey()
                .handle(
                        (_, failure) ->
                                signingKey().orElseThrow(() -> new CompletionException(failure)))
                .thenApply(SessionTokens::signerOf);
    }

    private Optional<String> signingKey() {
        return settings.key().map(TokenKey::base64).or(accounts.view()::signingKey);
    }

    private Optional<String> secondKey() {
        return settings.acceptsGenerated()
                ? accounts.view().signingKey()
                : settings.secondKey().map(TokenKey::base64);
    }

    private static Optional<Claims> verify(Optional<String> key, String token) {
        return key.flatMap(one -> signerOf(one).verify(token));
    }

    private static TokenSigner signerOf(String key) {
        return new TokenSigner(Base64.getDecoder().decode(key));
    }

    /**
     * Returns a short digest that changes whenever the password changes, but does not reveal the
     * password.
     */
    static String mark(String passwordHash) {
        return Base64.getUrlEncoder()
                .encodeToString(Arrays.copyOf(Sha256.of(passwordHash), MARK_BYTES));
    }
}
