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
import org.jspecify.annotations.Nullable;

/** Signs and reads the access tokens that a login returns. Thread-safe. Never blocks. */
public final class SessionTokens {
    private static final int MARK_BYTES = 9;

    private final AccountLog accounts;
    private final Settings settings;
    private volatile @Nullable KeyedSigner signer;

    /**
     * The settings for tokens.
     *
     * @param key the key that signs tokens, or empty to let the cluster generate a key
     * @param life the time until a token expires
     */
    public record Settings(Optional<TokenKey> key, Duration life) {}

    /** The result of a successful login. */
    public record Session(String user, String token, long seconds, boolean isAdmin) {}

    private record KeyedSigner(String key, TokenSigner signer) {}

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
                        keyed -> new Session(user, keyed.signer().sign(claims), seconds, isAdmin));
    }

    /** Returns the content of a token if its signature is valid. */
    Optional<Claims> read(String token) {
        return currentSigner().flatMap(keyed -> keyed.signer().verify(token));
    }

    boolean hasKey() {
        return currentSigner().isPresent();
    }

    /**
     * Returns the token signer. It uses the configured key, or else the cluster's key, which is
     * generated on first use.
     */
    private CompletionStage<KeyedSigner> signer() {
        Optional<KeyedSigner> current = currentSigner();
        if (current.isPresent()) {
            return CompletableFuture.completedStage(current.get());
        }
        byte[] key = Secrets.randomBytes(TokenSigner.KEY_MIN);
        SetSigningKey command =
                new SetSigningKey(
                        Base64.getEncoder().encodeToString(key),
                        AccountLog.NODE,
                        accounts.millis());
        return accounts.append(Caller.NODE, command)
                .handle(
                        (_, failure) ->
                                currentSigner()
                                        .orElseThrow(() -> new CompletionException(failure)));
    }

    private Optional<KeyedSigner> currentSigner() {
        Optional<String> key = settings.key().map(TokenKey::base64).or(accounts.view()::signingKey);
        if (key.isEmpty()) {
            return Optional.empty();
        }
        KeyedSigner now = signer;
        if (now == null || !now.key().equals(key.get())) {
            now =
                    new KeyedSigner(
                            key.get(), new TokenSigner(Base64.getDecoder().decode(key.get())));
            signer = now;
        }
        return Optional.of(now);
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
