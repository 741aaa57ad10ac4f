package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.log.CommandLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Recognizes API tokens, and records their last use in the replicated log. The use of a token is
 * recorded at most once a minute, so that requests cause almost no writes.
 *
 * <p>The class is thread-safe and never blocks.
 */
public final class ApiTokenLogins {
    /** The prefix of all secrets. It lets secret scanners recognize a leaked token. */
    static final String PREFIX = "pharos_";

    private static final Pattern SECRET = Pattern.compile(PREFIX + "[0-9a-f]{48}");
    private static final long USE_PRECISION_MILLIS = 60_000;
    private static final Duration BATCH_WINDOW = Duration.ofMillis(500);

    private final NodeRuntime runtime;
    private final AccountLog accounts;
    private final CommandLog log;
    private final Map<String, AccessCommand.TokenUse> unrecorded = new ConcurrentHashMap<>();
    private final AtomicBoolean isRecording = new AtomicBoolean();

    public ApiTokenLogins(NodeRuntime runtime, AccountLog accounts, CommandLog log) {
        this.runtime = runtime;
        this.accounts = accounts;
        this.log = log;
    }

    /** Returns whether a text has the form of a token's secret. */
    static boolean isSecret(String text) {
        return SECRET.matcher(text).matches();
    }

    /** Returns the token if a client has sent a valid token as its user name and password. */
    Optional<ApiToken> login(String ip, String name, String password) {
        AccessView view = accounts.view();
        return view.tokens()
                .get(name)
                .or(() -> view.tokenOfUser(name))
                .filter(token -> token.hash().equals(Secrets.hash(password)) && accept(token, ip));
    }

    Optional<ApiToken> findBySecret(String secret) {
        String hash = Secrets.hash(secret);
        return accounts.view().tokens().values().stream()
                .filter(token -> token.hash().equals(hash))
                .findFirst();
    }

    /** Returns the error for a secret that was not accepted. */
    FaultException refusal(String secret) {
        Optional<ApiToken> token = findBySecret(secret);
        if (token.isPresent() && !token.get().isExpired(runtime.millis())) {
            return FaultException.unauthenticated(
                    new Phrase("the user name must be the name of the API token: {name}")
                            .with("name", token.get().name()));
        }
        return refusal(token);
    }

    /** Returns the error for a token that has expired or does not exist. */
    FaultException refusal(Optional<ApiToken> token) {
        try {
            accounts.requireCaughtUp();
        } catch (FaultException behind) {
            return behind;
        }
        Phrase reason =
                token.isEmpty()
                        ? new Phrase("the API token is wrong or has been revoked")
                        : new Phrase("the API token {name} expired at {time}")
                                .with("name", token.get().name())
                                .with("time", token.get().expiry());
        return FaultException.unauthenticated(
                new Phrase("{reason}; log in with a valid token").with("reason", reason));
    }

    VerifiedToken verified(ApiToken token) {
        Principal principal = principal(token);
        return ip ->
                current(token)
                        .filter(now -> now.roles().equals(token.roles()) && accept(now, ip))
                        .map(_ -> principal);
    }

    Principal principal(ApiToken token) {
        return new Principal.Bearer(
                token.user(),
                token.roles(),
                () -> token.isExpired(runtime.millis()) || current(token).isEmpty());
    }

    private Optional<ApiToken> current(ApiToken token) {
        return accounts.view()
                .tokens()
                .get(token.name())
                .filter(now -> now.hash().equals(token.hash()));
    }

    /** Records a use of the token. Returns false instead if the token has expired. */
    private boolean accept(ApiToken token, String ip) {
        long now = runtime.millis();
        if (token.isExpired(now)) {
            return false;
        }
        if (Math.abs(now - token.lastUse().atMillis()) >= USE_PRECISION_MILLIS) {
            unrecorded.put(
                    token.name(),
                    new AccessCommand.TokenUse(
                            token.name(), token.hash(), new ApiToken.Use(now, ip)));
            scheduleRecording();
        }
        return true;
    }

    private void scheduleRecording() {
        if (!unrecorded.isEmpty() && isRecording.compareAndSet(false, true)) {
            runtime.after(BATCH_WINDOW, runtime.tasks(), this::recordUses);
        }
    }

    /**
     * Appends the collected uses. After a failure, the uses stay collected for the next attempt.
     */
    private void recordUses() {
        List<AccessCommand.TokenUse> uses = List.copyOf(unrecorded.values());
        var _ =
                log.append(
                                new AccessCommand.RecordTokenUses(
                                        uses, AccountLog.NODE, runtime.millis()))
                        .whenComplete(
                                (_, failure) -> {
                                    if (failure == null) {
                                        uses.forEach(use -> unrecorded.remove(use.name(), use));
                                    }
                                    isRecording.set(false);
                                    scheduleRecording();
                                });
    }
}
