package dev.pharos.core.command;

import java.util.function.Supplier;

/**
 * Facts about a command for the log, the check of rights and the audit trail.
 *
 * @param level the level that every member must have before the command is appended
 * @param right the right that the caller must have
 * @param line the change in words, without secrets; built only if it is written
 */
public record Declaration(FeatureLevel level, Right right, Audit audit, Supplier<String> line) {
    /** Place where a successful command is recorded. Refusals always go to the log file. */
    public enum Audit {
        /** The log file of the node that was asked. */
        LOG_FILE,
        /** The log file of the node that was asked, and the audit trail of the cluster. */
        TRAIL,
        /** The history, and the log file of every node, which writes both as it applies it. */
        HISTORY
    }
}
