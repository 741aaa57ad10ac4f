package dev.pharos.server.api.transfer;

/** What an import has to say about a file of the zip, or a clone about an id. */
record FileRemark(Kind kind, String name, String reason) {
    /** What became of the file. */
    enum Kind {
        /** It may be meant as a configuration, but was not stored. */
        UNRECOGNIZED,
        /** A system or an editor has added it. */
        IGNORED,
        /** Its text was converted to UTF-8 or lost a byte-order mark, or its type is unknown. */
        CONVERTED
    }
}
