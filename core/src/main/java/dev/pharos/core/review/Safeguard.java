package dev.pharos.core.review;

import dev.pharos.core.model.Namespace;

/** A rule that restricts the changes of configurations in one namespace. */
public record Safeguard(Kind kind, Namespace namespace) {
    /** Kind of a safeguard. Stored by name. */
    public enum Kind {
        /** Changes need an approved request. */
        PROTECTION,
        /** Contents must parse, also when they come through the APIs of Nacos. */
        SYNTAX_CHECK
    }
}
