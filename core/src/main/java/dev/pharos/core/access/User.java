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

    public User {
        roles = List.copyOf(roles);
    }

    public boolean isAdmin() {
        return roles.contains(ADMIN_ROLE);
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
