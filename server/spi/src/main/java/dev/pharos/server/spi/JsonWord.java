package dev.pharos.server.spi;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Makes an enum appear in JSON in lower case and with hyphens, such as {@code in-sync}. */
public interface JsonWord {
    String name();

    @JsonValue
    default String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
