package dev.pharos.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A language in which Pharos writes texts for people. Thread-safe. */
public final class Language {
    public static final Language ENGLISH = new Language("en");
    public static final Language CHINESE = new Language("zh");

    private static final String MESSAGES = "messages";

    private final String code;

    /** Read at the first use, so that a command in English never pays for it. */
    private volatile @Nullable Catalogue messages;

    private Language(String code) {
        this.code = code;
    }

    /** Reads the files {@code LINGUAS} at the first use. They list the languages, as in gettext. */
    private static final class Listed {
        static final List<Language> ALL =
                Catalogue.languages().stream()
                        .map(code -> code.equals(CHINESE.code) ? CHINESE : new Language(code))
                        .toList();
    }

    /** Returns all languages except English. */
    public static List<Language> translations() {
        return Listed.ALL;
    }

    /** Returns the language with an ISO 639 code, or English if that language has no catalogue. */
    public static Language of(String code) {
        return code.equals(ENGLISH.code)
                ? ENGLISH
                : translations().stream()
                        .filter(one -> one.code.equals(code))
                        .findFirst()
                        .orElse(ENGLISH);
    }

    /**
     * Returns the name of the field that holds a text in this language, such as {@code reasonZh}
     * for {@code reason}.
     */
    public String field(String name) {
        return isEnglish()
                ? name
                : name + Character.toUpperCase(code.charAt(0)) + code.substring(1);
    }

    public boolean isEnglish() {
        return this == ENGLISH;
    }

    /** Returns a phrase in this language. */
    public String text(Phrase phrase) {
        return phrase.in(this);
    }

    /** Reads one of the catalogues of this language. */
    public Catalogue catalogue(String name) {
        return Catalogue.load(code, name);
    }

    String translate(Catalogue.Key key) {
        if (isEnglish()) {
            return key.english();
        }
        Catalogue known = messages;
        if (known == null) {
            known = catalogue(MESSAGES);
            messages = known;
        }
        return known.translate(key);
    }

    @Override
    public String toString() {
        return code;
    }
}
