package dev.pharos.server.api.console;

import dev.pharos.server.api.transfer.TransferOutcome;

/**
 * An event of an import. The last event is an ImportEnd. If the import fails, the last event has
 * the schema Error instead.
 */
sealed interface ImportEvent {
    /** The number of configurations that are stored so far. */
    record ImportProgress(int written, int total) implements ImportEvent {}

    /**
     * The result of an import.
     *
     * @param code it is not 0 if the whole file was refused
     */
    record ImportEnd(int code, String message, TransferOutcome.ImportResult data)
            implements ImportEvent {}
}
