package dev.pharos.server.service.asset;

import java.util.Optional;

/** Converts the records of skills and prompts to JSON and back. The methods may block. */
public interface AssetFormat {
    /** Returns empty if the text is not the JSON of such a record. */
    <T> Optional<T> read(String text, Class<T> type);

    String text(Record value);
}
