package dev.pharos.server.service.recovery;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.edit.ConfigTypes;
import java.util.Optional;
import java.util.regex.Pattern;

/** Judges a content that a client has returned. Thread-safe. It may block while it parses. */
record ContentCheck(ConfigValidator validator) {
    /** The characters of Base64 and hex, and the usual separators between the parts of a cipher. */
    private static final Pattern ENCODED = Pattern.compile("[\\w+/=:.$|()\\r\\n-]{22,}");

    /** Matches a property such as {@code password=abc}. Base64 has that sign only at its end. */
    private static final Pattern PROPERTY = Pattern.compile("=\\w");

    /** Returns why the node would refuse the content, such as its size. */
    Optional<Phrase> refusal(ConfigKey key, String text) {
        return validator
                .key(key)
                .or(() -> validator.contentSize(text))
                .map(fault -> new FaultException(fault).phrase());
    }

    /**
     * Returns whether a plugin of the client has probably encrypted the content. Clients do not say
     * so, and never return the data key, so only the stored version, the name and the form of the
     * text can tell.
     */
    static boolean looksEncrypted(ConfigKey key, String text, Optional<ConfigContent> stored) {
        return stored.filter(content -> !content.encryptedKey().isEmpty()).isPresent()
                || (key.dataId().startsWith(ConfigKey.CIPHER)
                        && ENCODED.matcher(text).matches()
                        && !PROPERTY.matcher(text).find());
    }

    /** Returns what the operator should know before the content is published. */
    static Optional<Phrase> warning(ConfigKey key, String text, Optional<ConfigContent> stored) {
        if (looksEncrypted(key, text, stored)) {
            return Optional.of(
                    new Phrase(
                            "a plugin of the client seems to have encrypted this"
                                    + " content, and clients do not return the data key; choose"
                                    + " it only if it is not encrypted"));
        }
        return ConfigTypes.check(
                        key, ConfigContent.of(text, stored.map(ConfigContent::type).orElse(""), ""))
                .map(_ -> new Phrase("the content has a syntax error, and is recovered unchanged"));
    }
}
