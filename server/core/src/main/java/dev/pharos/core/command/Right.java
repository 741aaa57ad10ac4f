package dev.pharos.core.command;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import java.util.List;

/** The right that a caller needs in order to run a command. */
public sealed interface Right {
    /** The permission to write a resource. */
    record Write(Resource resource) implements Right {}

    /** The permission to write each of these configurations. */
    record WriteAll(List<ConfigKey> keys) implements Right {}

    /**
     * The caller must be an administrator. The error message is <i>no permission to administer</i>,
     * followed by {@code subject}.
     */
    record Admin(Phrase subject) implements Right {}

    /** The caller must be logged in as this user or as an administrator. */
    record Owner(String user) implements Right {}

    /** Any caller may run the command. */
    record Anyone() implements Right {}
}
