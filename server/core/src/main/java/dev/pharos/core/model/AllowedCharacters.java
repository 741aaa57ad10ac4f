package dev.pharos.core.model;

import java.util.Optional;

/**
 * The characters that are allowed in each kind of name. The rules follow the parameter checks of
 * Nacos 2.5.1, unless a constant says otherwise.
 */
public enum AllowedCharacters {
    WORD(new Phrase("letters, digits, '-' and '_'")),

    /** For configuration names. Nacos 1.1.3 and the Java clients accept these characters. */
    LETTERS(new Phrase("letters of any language, digits, '-', '_', '.' and ':'")),

    PLAIN(new Phrase("letters, digits, '-', '_', '.' and ':'")),

    /** For service groups. Nacos 1.1.3 accepts these characters. */
    GROUP(new Phrase("letters, digits, '-', '_', '.', ':' and '@'")),

    /** For the cluster of an ephemeral instance that registers over HTTP. */
    CLUSTER(new Phrase("letters, digits and '-'")),

    /**
     * For addresses. Allows everything except white space and ASCII control characters, as Nacos
     * 1.1.3 does.
     */
    VISIBLE(new Phrase("no white space")),

    /** Like {@link #VISIBLE}, but without Chinese characters, which Nacos rejects. */
    NARROW(new Phrase("no white space and no Chinese characters")),

    /**
     * For namespace ids. Allows everything except control characters, as Nacos 1.1.3 does. Nacos
     * 2.5.1 allows fewer characters.
     */
    PRINTED(new Phrase("no control characters"));

    @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
    private final Phrase description;

    AllowedCharacters(Phrase description) {
        this.description = description;
    }

    public boolean allows(int c) {
        return switch (this) {
            case WORD -> isLetterOrDigit(c) || c == '-' || c == '_';
            case LETTERS -> PLAIN.allows(c) || Character.isLetterOrDigit(c);
            case PLAIN -> WORD.allows(c) || c == '.' || c == ':';
            case GROUP -> PLAIN.allows(c) || c == '@';
            case CLUSTER -> isLetterOrDigit(c) || c == '-';
            case VISIBLE -> c > ' ' && c != 0x7f && !Character.isWhitespace(c);
            case NARROW -> VISIBLE.allows(c) && !(c >= 0x4e00 && c <= 0x9fa5);
            case PRINTED -> !Character.isISOControl(c);
        };
    }

    /**
     * Validates a value. Returns empty if the value is valid, and otherwise a description of the
     * expected value for an error message.
     */
    public Optional<Phrase> expected(String value, int lengthMax) {
        if (value.isBlank()) {
            return Optional.of(new Phrase("a value"));
        }
        if (value.length() > lengthMax) {
            return Optional.of(new Phrase("at most {max} characters").with("max", lengthMax));
        }
        for (int i = 0; i < value.length(); i++) {
            if (!allows(value.charAt(i))) {
                return Optional.of(description);
            }
        }
        return Optional.empty();
    }

    private static boolean isLetterOrDigit(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
