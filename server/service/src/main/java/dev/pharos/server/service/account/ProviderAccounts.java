package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.login.IdentityProvider.Identity;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Creates and updates the accounts of people and programs that log in through the identity
 * provider.
 *
 * <p>These accounts are ordinary users, so that older nodes and Nacos' tables can store them. The
 * field for the password hash holds a digest of the issuer and the subject. This digest alone
 * identifies the account. It has the form of a bcrypt hash, but matches no password.
 *
 * <p>The class is thread-safe. Its methods may block.
 */
public record ProviderAccounts(AccountLog accounts) {
    private static final String PREFIX = "OIDC_";
    private static final String HASH_PREFIX = "$2a$10$OIDC.";
    private static final int SUBJECT_DIGITS = 40;

    /**
     * The random part of the hash keeps old sessions invalid if an account is removed and created
     * again.
     */
    private static final int RANDOM_DIGITS = 7;

    /**
     * The last character of the hash says whether the account has ever signed in with a browser.
     */
    private static final String PERSON = "P";

    private static final String PROGRAM = ".";

    /** With the prefix and a number, a name must fit into the 50 characters of Nacos' table. */
    private static final int NAME_MAX = 40;

    /** Returns whether an account belongs to the identity provider. */
    static boolean owns(User user) {
        return user.name().startsWith(PREFIX) && user.passwordHash().startsWith(HASH_PREFIX);
    }

    Optional<User> find(Identity identity) {
        String start = hashStart(identity);
        return accounts.view().users().values().stream()
                .filter(user -> user.passwordHash().startsWith(start) && owns(user))
                .findFirst();
    }

    /** Returns whether the account has only sent JWTs, and therefore has no sessions. */
    static boolean isProgram(User user) {
        return user.passwordHash().endsWith(PROGRAM);
    }

    /** Returns the account for a JWT, and creates it if necessary. */
    User forToken(Identity identity) {
        return findOrCreate(identity, PROGRAM);
    }

    /**
     * Returns the account for a browser login. Creates the account, or marks it as a person's
     * account, if necessary.
     */
    User forPerson(Identity identity) {
        String name = findOrCreate(identity, PERSON).name();
        accounts.ensure(
                () -> find(identity).filter(ProviderAccounts::isProgram).isEmpty(),
                new AccessCommand.ChangePassword(
                        name, newHash(identity, PERSON), AccountLog.NODE, accounts.millis()));
        return find(identity).orElseThrow(() -> FaultException.notFound(new Phrase("user"), name));
    }

    private static String newHash(Identity identity, String kind) {
        return hashStart(identity) + Secrets.random().substring(0, RANDOM_DIGITS) + kind;
    }

    private User findOrCreate(Identity identity, String kind) {
        Optional<User> found = find(identity);
        if (found.isPresent()) {
            return found.get();
        }
        // A node that is behind could give one person a second account.
        StageFailures.await(accounts.barrier());
        String name = freeName(identity.name());
        String hash = newHash(identity, kind);
        accounts.ensure(
                () -> find(identity).isPresent(),
                new AccessCommand.CreateUser(name, hash, AccountLog.NODE, accounts.millis()));
        return find(identity).orElseThrow(() -> FaultException.notFound(new Phrase("user"), name));
    }

    /** Gives the account exactly these roles, and returns the account. */
    User setRoles(User user, List<String> roles) {
        Author by = AccountLog.NODE;
        for (String role : user.roles()) {
            if (!roles.contains(role)) {
                accounts.ensure(
                        () -> current(user).filter(now -> now.roles().contains(role)).isEmpty(),
                        new AccessCommand.RevokeRole(
                                role, Optional.of(user.name()), by, accounts.millis()));
            }
        }
        for (String role : roles) {
            accounts.ensure(
                    () -> current(user).filter(now -> !now.roles().contains(role)).isEmpty(),
                    new AccessCommand.GrantRole(role, user.name(), by, accounts.millis()));
        }
        return current(user)
                .orElseThrow(() -> FaultException.notFound(new Phrase("user"), user.name()));
    }

    /** Returns the current state of an account, or empty if it has been removed. */
    Optional<User> current(User user) {
        return accounts.user(user.name())
                .filter(now -> now.passwordHash().equals(user.passwordHash()));
    }

    private static String hashStart(Identity identity) {
        return HASH_PREFIX
                + Secrets.hash(identity.issuer() + " " + identity.subject())
                        .substring(0, SUBJECT_DIGITS);
    }

    /**
     * Returns an unused account name. MySQL treats names as equal if they differ only in case or
     * accents, and would mix the roles of such accounts. So the name keeps only ASCII and common
     * Chinese characters, and case is ignored.
     */
    private String freeName(String wanted) {
        String plain =
                Normalizer.normalize(wanted, Normalizer.Form.NFKD)
                        .replaceAll("\\p{M}", "")
                        .replaceAll("[^\\w.@+\\x{4E00}-\\x{9FFF}-]", "_");
        String base = PREFIX + plain.substring(0, Math.min(plain.length(), NAME_MAX));
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        accounts.view().users().values().forEach(user -> taken.add(user.name()));
        String name = base;
        for (int number = 2; taken.contains(name); number++) {
            name = base + "~" + number;
        }
        return name;
    }
}
