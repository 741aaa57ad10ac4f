package dev.pharos.core.access;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The access tokens of one user that a logout has ended, and that have not expired yet.
 *
 * <p>The list holds at most {@value #TOKENS_MAX} tokens. Beyond that, the token that expires first
 * leaves the list, and raises {@code allUntilMillis}. So an ended token never works again, and no
 * user can affect the tokens of another user.
 *
 * @param allUntilMillis all tokens of the user that expire at or before this time are ended
 * @param tokens the ended tokens that expire later, in the order of their expiry
 */
public record Logouts(String user, long allUntilMillis, List<Token> tokens) {
    static final int TOKENS_MAX = 100;

    /**
     * An access token.
     *
     * @param id a digest of the token
     */
    public record Token(String id, long expiresMillis) {}

    public Logouts {
        tokens = List.copyOf(tokens);
    }

    /** Returns whether a logout has ended this token. */
    public boolean ends(Token token) {
        return token.expiresMillis() <= allUntilMillis || tokens.contains(token);
    }

    /** Returns the tokens that are ended here or in {@code other}. */
    Logouts and(Logouts other) {
        long until = Math.max(allUntilMillis, other.allUntilMillis);
        List<Token> all =
                Stream.concat(tokens.stream(), other.tokens.stream())
                        .filter(token -> token.expiresMillis() > until)
                        .distinct()
                        .sorted(Comparator.comparingLong(Token::expiresMillis))
                        .toList();
        int excess = all.size() - TOKENS_MAX;
        return excess > 0
                ? new Logouts(
                        user, all.get(excess - 1).expiresMillis(), all.subList(excess, all.size()))
                : new Logouts(user, until, all);
    }

    /** Forgets the tokens that expired before this time. */
    Logouts since(long millis) {
        return new Logouts(
                user,
                allUntilMillis < millis ? 0 : allUntilMillis,
                tokens.stream().filter(token -> token.expiresMillis() >= millis).toList());
    }

    boolean isEmpty() {
        return allUntilMillis == 0 && tokens.isEmpty();
    }
}
