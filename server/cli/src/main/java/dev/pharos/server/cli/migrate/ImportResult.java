package dev.pharos.server.cli.migrate;

/** The result of importing one object. */
public enum ImportResult {
    ADDED,
    UPDATED,
    UNCHANGED,
    /**
     * The object differs between the two servers, but the import did not overwrite it, because
     * somebody created or changed it on this node.
     */
    KEPT,
    FAILED
}
