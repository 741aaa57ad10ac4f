package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.spi.Directory;
import dev.pharos.server.spi.Directory.Person;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates and updates the accounts of users who log in through an LDAP directory. The names of
 * these accounts have a prefix, which separates them from local accounts.
 *
 * <p>A stored password is never accepted for these accounts. In contrast, Nacos 2.5.1 stores the
 * hash of {@code nacos} for them, and accepts that password.
 *
 * <p>The class is thread-safe. Its methods may block.
 */
record DirectoryAccounts(AccountLog accounts, Directory directory) {
    static final String PREFIX = User.DIRECTORY_PREFIX;

    private static final String BCRYPT_DIGITS =
            "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final int BCRYPT_LENGTH = 53;

    /** Returns whether an account belongs to a directory user. */
    static boolean owns(String account) {
        return account.startsWith(PREFIX);
    }

    /**
     * Returns whether a name starts with the prefix of directory users. Case is ignored, because
     * MySQL ignores it too.
     */
    static boolean isReserved(String account) {
        return account.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }

    /**
     * Returns a random string that looks like a password hash but matches no known password. Nacos
     * and earlier Pharos releases treat the string as an ordinary hash.
     *
     * <p>The string must be random, because access tokens are tied to the user's hash. With a fixed
     * string, removing an account and creating it again would make its old tokens valid again.
     */
    static String unusableHash() {
        return "$2a$10$" + Secrets.randomText(BCRYPT_DIGITS, BCRYPT_LENGTH);
    }

    /**
     * Returns the account of a person. Creates the account if necessary, and updates its roles to
     * match the person's LDAP groups.
     *
     * @param typed the user name that the person entered at login
     * @param preferred the name to use if a new account is created, without {@link #PREFIX}
     */
    User update(Person person, String typed, String preferred) {
        String name = accountOf(person, typed, preferred);
        Author by = AccountLog.NODE;
        long now = accounts.millis();
        if (accounts.user(name).isEmpty()) {
            requireNoLocalTwin(name);
        }
        accounts.ensure(
                () -> accounts.user(name).isPresent(),
                new CreateUser(name, unusableHash(), by, now));
        for (String role : directory.roles()) {
            if (person.roles().contains(role)) {
                accounts.ensure(() -> hasRole(name, role), new GrantRole(role, name, by, now));
            } else {
                accounts.ensure(
                        () -> !hasRole(name, role),
                        new RevokeRole(role, Optional.of(name), by, now));
            }
        }
        return accounts.user(name)
                .orElseThrow(() -> FaultException.notFound(new Phrase("user"), name));
    }

    /**
     * Returns the account name of a person. All spellings of a name, such as {@code Bob} and {@code
     * bob}, get the same account. With two accounts, a person could approve their own change
     * request.
     *
     * <p>An existing account is preferred, so that the person keeps their roles. Nacos may have
     * created that account under any spelling. The LDAP directory decides whether two spellings
     * mean the same person.
     */
    private String accountOf(Person person, String typed, String preferred) {
        Stream<String> existing =
                accounts.view().users().values().stream()
                        .filter(user -> owns(user.name()))
                        .sorted(Comparator.comparing(user -> user.roles().isEmpty()))
                        .map(user -> user.name().substring(PREFIX.length()))
                        .filter(name -> person.names().stream().anyMatch(name::equalsIgnoreCase));
        return PREFIX
                + Stream.concat(existing, Stream.of(preferred))
                        .filter(name -> AccountService.isName(PREFIX + name))
                        .filter(name -> name.equals(typed) || directory.isNameOf(name, person))
                        .findFirst()
                        .orElse(typed);
    }

    /**
     * Refuses a name that differs only in case from the name of a local account. MySQL ignores
     * case, so it would store both accounts in the same row.
     */
    private void requireNoLocalTwin(String name) {
        for (User user : accounts.view().users().values()) {
            if (!owns(user.name()) && user.name().equalsIgnoreCase(name)) {
                throw FaultException.failedPrecondition(
                        new Phrase("user"),
                        name,
                        new Phrase("the local account {name} has the same name, ignoring case")
                                .with("name", user.name()));
            }
        }
    }

    private boolean hasRole(String name, String role) {
        return accounts.user(name).filter(user -> user.roles().contains(role)).isPresent();
    }
}
