package dev.pharos.core.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The translations of one gettext file, such as {@code translations/zh/messages.po}. It reads the
 * part of that format which Pharos uses: contexts, English texts and translations. Immutable.
 */
public final class Catalogue {
    /** Identifies a text. The context tells equal English texts with different meanings apart. */
    public record Key(String context, String english) {}

    private final Map<Key, String> translations = new LinkedHashMap<>();

    private Catalogue() {}

    /** Returns the codes in all files {@code translations/LINGUAS} on the class path. */
    static List<String> languages() {
        List<String> codes = new ArrayList<>();
        for (URL file :
                Catalogue.class.getClassLoader().resources("translations/LINGUAS").toList()) {
            read(file).lines().filter(line -> line.matches("[a-z]{2,3}")).forEach(codes::add);
        }
        return codes.stream().distinct().toList();
    }

    /** Reads a catalogue from the class path. A catalogue that does not exist is empty. */
    static Catalogue load(String language, String name) {
        URL file = Catalogue.class.getResource("/translations/" + language + "/" + name + ".po");
        return parse(file == null ? "" : read(file));
    }

    private static String read(URL file) {
        try (InputStream in = file.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses a file. Like gettext, it skips the entries that are empty or marked as fuzzy. */
    public static Catalogue parse(String text) {
        Catalogue catalogue = new Catalogue();
        Map<String, String> entry = new LinkedHashMap<>();
        String keyword = "";
        for (String line : (text + "\n\n").lines().map(String::strip).toList()) {
            int quote = line.indexOf('"');
            if (line.isEmpty()) {
                catalogue.add(entry);
                entry.clear();
            } else if (line.startsWith("#,") && line.contains("fuzzy")) {
                entry.put("fuzzy", "");
            } else if (!line.startsWith("#") && quote >= 0) {
                keyword = quote == 0 ? keyword : line.substring(0, quote).strip();
                entry.merge(
                        keyword,
                        line.substring(quote + 1, line.length() - 1).translateEscapes(),
                        String::concat);
            }
        }
        return catalogue;
    }

    private void add(Map<String, String> entry) {
        String english = entry.getOrDefault("msgid", "");
        String translation = entry.getOrDefault("msgstr", "");
        if (!english.isEmpty() && !translation.isEmpty() && !entry.containsKey("fuzzy")) {
            translations.put(new Key(entry.getOrDefault("msgctxt", ""), english), translation);
        }
    }

    /** Returns the translation of a text, or the English text if there is no translation. */
    public String translate(Key key) {
        return translations.getOrDefault(key, key.english());
    }

    public Map<Key, String> translations() {
        return Collections.unmodifiableMap(translations);
    }
}
