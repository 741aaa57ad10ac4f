package dev.pharos.server.spi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A server that stores the passwords and groups of people, such as Active Directory.
 *
 * <p>Methods throw an {@code Unavailable} fault if the directory gives no usable response. They are
 * thread-safe, and block the caller unless stated otherwise.
 */
public interface Directory {
    /**
     * A person who has logged in with the correct password.
     *
     * @param id an id that is the same for all login names of the person
     * @param names the login names of the person, sorted and spelled as in the directory
     * @param roles the roles that the person gets through directory groups. They are a subset of
     *     {@link Directory#roles}.
     */
    record Person(String id, List<String> names, Set<String> roles) {}

    /** Returns the person with this name if the name is unique and the password is correct. */
    Optional<Person> authenticate(String name, String password);

    /** Returns whether a search for the name finds this person and nobody else. */
    boolean isNameOf(String name, Person person);

    /** Returns all roles that directory groups can grant. Never blocks. */
    Set<String> roles();

    /** Returns how long one request to the directory may take. Never blocks. */
    Duration timeout();
}
