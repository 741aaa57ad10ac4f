package dev.pharos.server.cli.migrate;

/** The result of importing one object. */
public enum ImportResult {
    ADDED,
    UPDATED,
    UNCHANGED,
    /**
     * The object differs but was not overwritten, because it was created or changed on this node.
     */
    KEPT,
    FAILED
}
