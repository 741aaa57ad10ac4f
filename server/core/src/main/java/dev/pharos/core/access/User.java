package dev.pharos.core.access;

import java.util.List;
import java.util.stream.Stream;

/**
 * The account of a person or a program.
 *
 * @param passwordHash the bcrypt hash of the password, as Nacos stores it
 * @param roles the user's roles in alphabetical order. A role exists as long as at least one user
 *     has it.
 */
public record User(String name, String passwordHash, List<String> roles) {
    /** The role that may do everything. */
    public static final String ADMIN_ROLE = "ROLE_ADMIN";

    /** The name of the first administrator, as in Nacos. */
    public static final String FIRST_ADMIN = "nacos";

    /** The prefix of the users whose passwords are kept in an LDAP directory. */
    public static final String DIRECTORY_PREFIX = "LDAP_";

    public User {
        roles = List.copyOf(roles);
    }

    public boolean isAdmin() {
        return roles.contains(ADMIN_ROLE);
    }

    /** Returns whether a text has the form of a bcrypt hash. */
    public static boolean isHash(String text) {
        return text.matches("\\$2[aby]\\$\\d\\d\\$[./0-9A-Za-z]{53}");
    }

    /** Returns whether this user has the given hash. The hash of an LDAP user is never used. */
    public boolean hasPassword(String hash) {
        return passwordHash.equals(hash) || isOfDirectory();
    }

    public boolean isOfDirectory() {
        return name.startsWith(DIRECTORY_PREFIX);
    }

    User withPassword(String hash) {
        return new User(name, hash, roles);
    }

    User with(String role) {
        return roles.contains(role)
                ? this
                : new User(
                        name,
                        passwordHash,
                        Stream.concat(roles.stream(), Stream.of(role)).sorted().toList());
    }

    User without(String role) {
        return new User(
                name, passwordHash, roles.stream().filter(one -> !one.equals(role)).toList());
    }

    /** Leaves out the password hash, because this text may be written to the log file. */
    @Override
    public String toString() {
        return name + roles;
    }
}
