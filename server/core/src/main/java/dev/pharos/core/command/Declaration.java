package dev.pharos.core.command;

import java.util.function.Supplier;

/**
 * Declares what a command requires and how it is logged.
 *
 * @param level the feature level that every cluster member must support before the command is
 *     appended to the Raft log
 * @param right the right that the caller must have
 * @param line a description of the change, without secrets. The description is built only when it
 *     is logged. It is a {@code Phrase} if the audit trail shows it, and may be a string otherwise.
 */
public record Declaration(FeatureLevel level, Right right, Audit audit, Supplier<?> line) {
    /**
     * The place where a successful command is recorded. Refused commands are always recorded in the
     * log file.
     */
    public enum Audit {
        /** The log file of the node that received the request. */
        LOG_FILE,
        /**
         * The log file of the node that received the request, and the audit trail of the cluster.
         */
        TRAIL,
        /**
         * The configuration history and the log file. Every node writes both when it applies the
         * command.
         */
        HISTORY
    }
}
