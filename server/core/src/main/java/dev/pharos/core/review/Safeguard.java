package dev.pharos.core.review;

import dev.pharos.core.model.Namespace;

/** A rule that restricts the changes of configurations in one namespace. */
public record Safeguard(Kind kind, Namespace namespace) {
    /** The kind of restriction. Kinds are stored by name, so do not rename them. */
    public enum Kind {
        /** Configurations can be changed only through an approved change request. */
        PROTECTION,
        /**
         * Contents must be syntactically valid, even when they are published through the Nacos
         * APIs.
         */
        SYNTAX_CHECK
    }
}
