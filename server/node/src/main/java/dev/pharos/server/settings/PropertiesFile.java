package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.text.LookalikeCharacters;
import dev.pharos.server.text.TextLines;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Reads a properties file, and records the line number of each entry.
 *
 * <p>The format is the same as for {@link Properties}, but more tolerant of what editors and
 * Chinese input methods produce. The file is in UTF-8, or has a byte-order mark. The characters
 * {@code ：} and {@code ＝} are separators, and {@code ＃} starts a comment. All kinds of spaces
 * around keys and values are removed.
 */
public final class PropertiesFile {
    private static final String SEPARATORS = "=:：＝";
    private static final String COMMENTS = "#!＃";
    private static final Phrase WRONG_ESCAPE =
            new Phrase(
                    "\\u without hex digits (expected: \\u and four hex digits, as in \\u4e2d; in a"
                            + " path, use / or \\\\ as the separator)");

    private final Path path;
    private final List<SettingSource.Entry> entries = new ArrayList<>();

    private PropertiesFile(Path path) {
        this.path = path;
    }

    /**
     * Reads all entries of a file.
     *
     * @throws SettingException if an entry is invalid. The message names the file, the line and the
     *     key.
     */
    public static SettingSource read(Path path) throws SettingException {
        PropertiesFile file = new PropertiesFile(path);
        file.load(lines(path));
        return SettingSource.of(path, file.entries);
    }

    private static TextLines lines(Path path) throws SettingException {
        try {
            return TextLines.of(Files.readAllBytes(path));
        } catch (IOException e) {
            throw new SettingException(
                    new Phrase(
                                    "the settings file {file} cannot be read: {reason} (use --conf"
                                            + " to select another file)")
                            .with("file", path)
                            .with("reason", reason(e)));
        }
    }

    /** Returns a short reason why a file cannot be read. */
    public static Phrase reason(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> new Phrase("it does not exist");
            case AccessDeniedException _ -> new Phrase("permission denied");
            default -> Phrase.messageOf(e);
        };
    }

    private void load(TextLines text) throws SettingException {
        List<String> lines = text.lines();
        int next = 0;
        while (next < lines.size()) {
            int number = next + 1;
            String first = lines.get(next++);
            StringBuilder whole = new StringBuilder(first.substring(afterBlanks(first, 0)));
            if (whole.isEmpty() || COMMENTS.indexOf(whole.charAt(0)) >= 0) {
                continue;
            }
            while (continues(whole) && next < lines.size()) {
                whole.setLength(whole.length() - 1);
                whole.append(lines.get(next++).stripLeading());
            }
            entry(number, whole.toString());
        }
    }

    /**
     * Returns whether a line ends with an unescaped backslash, which continues it on the next line.
     */
    private static boolean continues(CharSequence line) {
        int backslashes = 0;
        while (backslashes < line.length()
                && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private void entry(int line, String text) throws SettingException {
        int end = 0;
        while (end < text.length() && !separates(text.charAt(end))) {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        end = Math.min(end, text.length());
        int start = afterBlanks(text, end);
        if (start < text.length() && SEPARATORS.indexOf(text.charAt(start)) >= 0) {
            start = afterBlanks(text, start + 1);
        }
        String name = text.substring(0, end);
        String value = text.substring(start);
        if (text.indexOf('\0') >= 0) {
            throw wrong(
                    line,
                    name.replace("\0", ""),
                    new Phrase(
                            "NUL characters in the line (expected: text). A crash may have damaged"
                                    + " the file, so check that it is complete"));
        }
        if (text.indexOf('\uFFFD') >= 0) {
            throw wrong(
                    line, name, new Phrase("bytes that are not UTF-8 (save the file as UTF-8)"));
        }
        if (text.indexOf('\\') < 0) {
            add(line, name, value);
            return;
        }
        Properties decoded = new Properties();
        try {
            decoded.load(new StringReader(name + "=" + value));
        } catch (IOException | IllegalArgumentException _) {
            throw wrong(line, name, WRONG_ESCAPE);
        }
        for (String key : decoded.stringPropertyNames()) {
            add(line, key, decoded.getProperty(key));
        }
    }

    private void add(int line, String name, String value) {
        entries.add(new SettingSource.Entry(name, LookalikeCharacters.strip(value), line));
    }

    private static boolean separates(char character) {
        return SEPARATORS.indexOf(character) >= 0 || LookalikeCharacters.isBlank(character);
    }

    private static int afterBlanks(String text, int from) {
        int next = from;
        while (next < text.length() && LookalikeCharacters.isBlank(text.charAt(next))) {
            next++;
        }
        return next;
    }

    private SettingException wrong(int line, String name, Phrase reason) {
        return new SettingException(
                new Phrase("{name}: {reason}; set in {file} line {line}")
                        .with("name", name)
                        .with("reason", reason)
                        .with("file", path)
                        .with("line", line));
    }
}
