package dev.pharos.server.service.config;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.JsonWord;

/** The state that the main version of a configuration had at a former time. */
public sealed interface PastState {

    /** The configuration has not changed since that time. */
    record Unchanged() implements PastState {}

    /** The configuration did not exist. */
    record Absent() implements PastState {}

    /** The configuration had the version that this history row holds. */
    record InRow(long number) implements PastState {}

    /** The history cannot tell the state. */
    record Unknown(Cause cause, Phrase reason) implements PastState {}

    /** The reason why a former state is unknown, or cannot be restored. */
    @JsonTypeName("RollbackCause")
    enum Cause implements JsonWord {
        RETENTION,
        DATA_LOSS,
        TRIMMED,
        SQL,
        OLD_TABLES,
        SAME_SECOND,
        CLOCK,
        GRAY,
        UNREADABLE,
        REFUSED
    }
}
