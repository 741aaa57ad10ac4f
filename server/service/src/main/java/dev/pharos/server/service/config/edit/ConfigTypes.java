package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.text.SyntaxCheck;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Determines content types from type names and file extensions. */
public final class ConfigTypes {
    private static final Map<String, String> OTHER_WORDS =
            Map.of("yml", "yaml", "htm", "html", "txt", "text");

    private ConfigTypes() {}

    /**
     * Returns the type for a word such as {@code YML}, or empty if the word is not a known type.
     */
    public static Optional<String> ofWord(String word) {
        String lower = word.strip().toLowerCase(Locale.ROOT);
        return Optional.of(OTHER_WORDS.getOrDefault(lower, lower))
                .filter(ConfigContent.TYPES::contains);
    }

    /**
     * Returns the type for the file extension of a data id, or empty if there is no known
     * extension.
     */
    public static Optional<String> ofName(String dataId) {
        int dot = dataId.lastIndexOf('.');
        return dot < 0 ? Optional.empty() : ofWord(dataId.substring(dot + 1));
    }

    /**
     * Returns the syntax error in a content, if there is one.
     *
     * <p>If the type is {@code text} or {@code unset}, the file extension decides the syntax. For
     * example, {@code app.yaml} is checked as YAML, because clients parse it as YAML. The files of
     * skills and prompts are not checked, because no application loads them as its configuration.
     */
    public static Optional<SyntaxProblem> check(ConfigKey key, ConfigContent content) {
        boolean isUntyped =
                content.type().equals(ConfigContent.DEFAULT_TYPE) || content.type().equals("unset");
        boolean isEncrypted = !content.encryptedKey().isEmpty() && key.isCipher();
        String type = isUntyped ? ofName(key.dataId()).orElse("") : content.type();
        return isEncrypted || !Layouts.hasSyntaxCheck(key)
                ? Optional.empty()
                : SyntaxCheck.check(type, content.text());
    }
}
