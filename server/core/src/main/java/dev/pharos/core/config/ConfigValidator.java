package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;

/**
 * Validates the names, sizes and metadata of configurations in the same way for all APIs.
 *
 * <p>The rules for sizes and metadata follow Nacos 2.5.1. The rules for names follow Nacos 1.1.3
 * and the Java clients, which accept more names than Nacos 2.5.1.
 *
 * @param contentMaxBytes the maximum size of a configuration's text, in bytes of UTF-8
 * @param messageMaxBytes the maximum size of a gRPC message that clients accept
 */
public record ConfigValidator(int contentMaxBytes, int messageMaxBytes) {
    /** The smallest limit for a gRPC message to a client, which is the default of Java clients. */
    public static final int CLIENTS_TAKE_BYTES = 10 << 20;

    /** The most bytes that one character takes in JSON. */
    public static final int JSON_BYTES_MAX = 6;

    /** The size of a gRPC response with a configuration, without its text and its data key. */
    public static final int ENVELOPE_BYTES = 400;

    private static final int DATA_ID_MAX = 256;
    private static final int GROUP_MAX = 128;
    private static final int TENANT_MAX = 128;
    private static final int GRAYS_MAX = 10;
    private static final int TAG_MAX = 16;
    private static final int LABELS_MAX = 5;
    private static final int LABEL_MAX = 64;
    private static final int DESC_MAX = 128;
    private static final int SHORT_MAX = 32;
    private static final int SCHEMA_MAX = 32_768;

    /** Creates a validator for clients with the default limit for a gRPC message. */
    public ConfigValidator(int contentMaxBytes) {
        this(contentMaxBytes, CLIENTS_TAKE_BYTES);
    }

    public Optional<Fault> key(ConfigKey key) {
        return name("dataId", key.dataId(), DATA_ID_MAX, AllowedCharacters.LETTERS)
                .or(() -> name("group", key.group(), GROUP_MAX, AllowedCharacters.LETTERS))
                .or(() -> tenant(key.namespace()));
    }

    public Optional<Fault> capacity(Capacity.Scope scope) {
        return switch (scope.kind()) {
            case NAMESPACE -> tenant(new Namespace(scope.name()));
            case GROUP ->
                    scope.name().isEmpty()
                            ? Optional.empty()
                            : name("group", scope.name(), GROUP_MAX, AllowedCharacters.LETTERS);
        };
    }

    public Optional<Fault> content(String text) {
        return text.isBlank()
                ? Optional.of(
                        new Fault.Invalid("content", text, new Phrase("a text that is not blank")))
                : contentSize(text);
    }

    /** Checks only the size of a configuration's text. A blank text passes this check. */
    public Optional<Fault> contentSize(String text) {
        // A char takes at most three bytes in UTF-8, so a short text cannot exceed the limit.
        long bytes = 3L * text.length() <= contentMaxBytes ? 0 : MemorySize.utf8(text);
        return bytes <= contentMaxBytes
                ? message(text, "")
                : Optional.of(
                        new Fault.TooLarge(new Phrase("content in bytes"), bytes, contentMaxBytes));
    }

    /**
     * Checks that gRPC clients can read a content. Their message contains the text as JSON, in
     * which quotes, line breaks and some other characters take more bytes.
     */
    public Optional<Fault> message(String text, String encryptedKey) {
        long length = (long) text.length() + encryptedKey.length();
        if (ENVELOPE_BYTES + length * JSON_BYTES_MAX <= messageMaxBytes) {
            return Optional.empty();
        }
        long bytes = ENVELOPE_BYTES + jsonBytes(text) + jsonBytes(encryptedKey);
        return bytes <= messageMaxBytes
                ? Optional.empty()
                : Optional.of(
                        new Fault.TooLarge(
                                new Phrase(
                                        "bytes of the gRPC message in which clients would read"
                                                + " the content"),
                                bytes,
                                messageMaxBytes));
    }

    private static long jsonBytes(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes +=
                    switch (c) {
                        case '"', '\\', '\b', '\t', '\n', '\f', '\r' -> 2;
                        default ->
                                c < ' ' || Character.isSurrogate(c) ? JSON_BYTES_MAX : utf8Bytes(c);
                    };
        }
        return bytes;
    }

    private static int utf8Bytes(char c) {
        return c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
    }

    /**
     * Checks that a new gray release would not exceed the maximum number of gray releases per
     * configuration. The maximum is the same as in Nacos 2.5. An existing gray release can always
     * be changed.
     */
    public Optional<Fault> grayLimit(ConfigView config, GrayRelease.Rule rule) {
        int grays = config.grays().size();
        return grays < GRAYS_MAX || config.gray(rule.name()).isPresent()
                ? Optional.empty()
                : Optional.of(
                        new Fault.TooLarge(new Phrase("gray versions"), grays + 1L, GRAYS_MAX));
    }

    public Optional<Fault> tag(String tag) {
        return name("tag", tag, TAG_MAX, AllowedCharacters.LETTERS);
    }

    public Optional<Fault> metadata(ConfigMetadata metadata) {
        return labels(metadata.tags().orElse(List.of()))
                .or(() -> length("desc", metadata.desc(), DESC_MAX))
                .or(() -> length("use", metadata.use(), SHORT_MAX))
                .or(() -> length("effect", metadata.effect(), SHORT_MAX))
                .or(() -> length("schema", metadata.schema(), SCHEMA_MAX));
    }

    private static Optional<Fault> labels(List<String> labels) {
        if (labels.size() > LABELS_MAX) {
            return Optional.of(new Fault.TooLarge("config_tags", labels.size(), LABELS_MAX));
        }
        return labels.stream()
                .flatMap(label -> length("config_tags", Optional.of(label), LABEL_MAX).stream())
                .findFirst();
    }

    private static Optional<Fault> length(String field, Optional<String> value, int max) {
        return value.filter(text -> text.length() > max)
                .map(text -> new Fault.TooLarge(field, text.length(), max));
    }

    /** Returns whether configurations can be published in a namespace. */
    public static boolean allows(Namespace namespace) {
        return tenant(namespace).isEmpty();
    }

    private static Optional<Fault> tenant(Namespace namespace) {
        return namespace
                .expected(TENANT_MAX)
                .map(expected -> new Fault.Invalid("tenant", namespace.id(), expected));
    }

    private static Optional<Fault> name(
            String field, String value, int max, AllowedCharacters allowed) {
        return allowed.expected(value, max)
                .map(expected -> new Fault.Invalid(field, value, expected));
    }
}
