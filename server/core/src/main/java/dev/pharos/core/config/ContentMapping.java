package dev.pharos.core.config;

import dev.pharos.core.model.ConfigKey;

/** Converts contents, for example by encrypting or decrypting them. */
@FunctionalInterface
public interface ContentMapping {
    /** Returns the converted content, or {@code content} itself if it needs no conversion. */
    ConfigContent apply(ConfigKey key, ConfigContent content);
}
