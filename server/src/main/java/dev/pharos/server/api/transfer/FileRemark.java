package dev.pharos.server.api.transfer;

/** Remark of an import about a file of the zip, or of a clone about an id. */
record FileRemark(Kind kind, String name, String reason) {
    /** Outcome for the file. */
    enum Kind {
        /** It may be meant as a configuration, but was not stored. */
        UNRECOGNIZED,
        /** A system or an editor has added it. */
        IGNORED,
        /** Its text was converted to UTF-8 or lost a byte-order mark, or its type is unknown. */
        CONVERTED
    }
}
