package dev.pharos.server.api.transfer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.core.model.Phrase;

/** A remark about one file of an imported zip, or about one id in a clone request. */
public record FileRemark(
        @JsonIgnore Kind kind, @JsonProperty("itemName") String name, Phrase reason) {
    /** What happened to the file. */
    enum Kind {
        /** The file may be a configuration, but it could not be imported. */
        UNRECOGNIZED,
        /** The file was skipped, because an operating system or an editor created it. */
        IGNORED,
        /**
         * The file was accepted with a change. Its text was converted to UTF-8, its byte-order mark
         * was removed, or its unknown type was treated as text.
         */
        CONVERTED
    }
}
