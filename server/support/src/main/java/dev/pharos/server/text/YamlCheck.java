package dev.pharos.server.text;

import dev.pharos.core.config.SyntaxProblem;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Checks YAML with SnakeYAML, which Spring Boot also uses. The first pass parses the text and
 * measures its size. The second pass loads the text, but only if it is small enough for the node's
 * memory.
 */
final class YamlCheck {

    /** The maximum number of characters in a text that is checked. */
    private static final int LENGTH_MAX = 3_000_000;

    /**
     * The maximum number of characters in a line. SnakeYAML needs quadratic time for a long line.
     */
    private static final int LINE_MAX = 1 << 18;

    /** The maximum number of keys and values to load. Each takes about 300 bytes of memory. */
    private static final int LOADED_NODES_MAX = 100_000;

    private YamlCheck() {}

    static Optional<SyntaxProblem> check(String text) {
        if (text.length() > LENGTH_MAX) {
            return problem(
                    1,
                    1,
                    "the text is too long for the syntax check: it has more than "
                            + LENGTH_MAX
                            + " characters");
        }
        long shortLines = text.lines().takeWhile(line -> line.length() <= LINE_MAX).count();
        if (shortLines < text.lines().count()) {
            return problem(
                    (int) shortLines + 1,
                    1,
                    "this line is too long for the syntax check: it has more than "
                            + LINE_MAX
                            + " characters");
        }
        LoaderOptions options = SpringYamlLoader.options();
        try {
            if (YamlSize.of(parser(text, options), options) <= LOADED_NODES_MAX) {
                new SpringYamlLoader(options).load(parser(text, options));
            }
            return Optional.empty();
        } catch (MarkedYAMLException broken) {
            Mark at = broken.getProblemMark();
            return problem(at.getLine() + 1, at.getColumn() + 1, reason(broken));
        } catch (ReaderException broken) {
            return unprintable(text, broken.getCodePoint());
        } catch (YAMLException | IllegalArgumentException broken) {
            return problem(1, 1, String.valueOf(broken.getMessage()));
        }
    }

    private static Parser parser(String text, LoaderOptions options) {
        return new ParserImpl(new StreamReader(text), options);
    }

    /**
     * Returns the error message. SnakeYAML's messages for the two most common errors are replaced
     * with clearer ones.
     */
    private static String reason(MarkedYAMLException broken) {
        String reason = broken.getProblem();
        if (broken instanceof DuplicateKeyException) {
            return "the key " + reason.replaceFirst("found duplicate key ", "") + " appears twice";
        }
        return reason.startsWith("found character '\\t")
                ? "a tab is not allowed here; use spaces"
                : reason;
    }

    private static Optional<SyntaxProblem> unprintable(String text, int codePoint) {
        String before = text.substring(0, Math.max(0, text.indexOf(codePoint)));
        return problem(
                (int) before.chars().filter(c -> c == '\n').count() + 1,
                before.length() - before.lastIndexOf('\n'),
                "the character U+%04X is not allowed".formatted(codePoint));
    }

    private static Optional<SyntaxProblem> problem(int line, int column, String reason) {
        return Optional.of(new SyntaxProblem("YAML", line, column, reason.strip()));
    }
}
