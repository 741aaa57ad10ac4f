package dev.pharos.server.service.account;

import dev.pharos.core.access.User;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.PasswordHasher;
import java.util.List;
import java.util.Optional;

/** Tells which users in Nacos' tables a node does not import, so that they cannot log in. */
public final class RefusedAccounts {
    /**
     * A user that is not imported.
     *
     * @param reason the reason, and what to do
     */
    public record Refused(String user, Phrase reason) {}

    private RefusedAccounts() {}

    /** Returns the users that {@link AccountSync} leaves out. Blocks to compare passwords. */
    public static List<Refused> among(List<User> users) {
        PasswordHasher hasher = new PasswordHasher();
        return users.stream()
                .filter(user -> !isOfDirectory(user))
                .flatMap(
                        user ->
                                whyInvalid(user).or(() -> whyOpen(user, hasher)).stream()
                                        .map(reason -> new Refused(user.name(), reason)))
                .toList();
    }

    /** Returns whether the user logs in through LDAP, so that the stored password is ignored. */
    static boolean isOfDirectory(User user) {
        return DirectoryAccounts.owns(user.name()) && AccountService.isName(user.name());
    }

    static Optional<Phrase> whyInvalid(User user) {
        if (!AccountService.isName(user.name())) {
            return Optional.of(
                    new Phrase(
                            "Pharos does not allow this user name. Create an account"
                                    + " with another name"));
        }
        return User.isHash(user.passwordHash())
                ? Optional.empty()
                : Optional.of(
                        new Phrase(
                                "the stored password is not a bcrypt hash. Set a new"
                                        + " password in Nacos"));
    }

    private static Optional<Phrase> whyOpen(User user, PasswordHasher hasher) {
        return user.isAdmin() && hasher.matches(DefaultPasswords.WELL_KNOWN, user.passwordHash())
                ? Optional.of(
                        new Phrase(
                                "this administrator still has the default password of"
                                        + " Nacos. Set a new password in Nacos, and give it to the"
                                        + " applications that use this account"))
                : Optional.empty();
    }
}
