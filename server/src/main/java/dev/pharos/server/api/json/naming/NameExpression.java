package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.FaultException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Search expression for names, as in Nacos: a regular expression that matches anywhere in the name.
 *
 * <p>Fails: {@link FaultException} with {@code Invalid} when the expression is malformed, and in
 * {@link #test} when it reads more than {@value #READS_MAX} characters for one name. Source: Nacos
 * 2.5.1.
 */
public final class NameExpression implements Predicate<String> {
    private static final int READS_MAX = 50_000;
    private static final int LENGTH_MAX = 512;
    private static final Pattern LITERAL = Pattern.compile("[\\w@:-]*");

    private final String field;
    private final String expression;
    private final boolean isLiteral;
    private final Pattern pattern;

    /** {@code field} is the parameter that the expression came in, for error messages. */
    public NameExpression(String field, String expression) {
        this.field = field;
        this.expression = expression;
        this.isLiteral = LITERAL.matcher(expression).matches();
        if (expression.length() > LENGTH_MAX) {
            throw FaultException.tooLarge(field, expression.length(), LENGTH_MAX);
        }
        try {
            this.pattern = Pattern.compile(isLiteral ? "" : expression);
        } catch (PatternSyntaxException broken) {
            throw refused("a regular expression; " + broken.getDescription());
        }
    }

    @Override
    public boolean test(String name) {
        return isLiteral
                ? name.contains(expression)
                : pattern.matcher(new CountedText(name, new int[1])).find();
    }

    private FaultException refused(String expected) {
        return FaultException.invalid(field, expression, expected);
    }

    /**
     * Text that counts how often the matcher reads a character, and stops it at a limit:
     * backtracking can take exponential time.
     */
    private final class CountedText implements CharSequence {
        private final CharSequence name;
        private final int[] reads;

        CountedText(CharSequence name, int[] reads) {
            this.name = name;
            this.reads = reads;
        }

        @Override
        public char charAt(int index) {
            if (++reads[0] > READS_MAX) {
                throw refused("an expression that is quick to test");
            }
            return name.charAt(index);
        }

        @Override
        public int length() {
            return name.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new CountedText(name.subSequence(start, end), reads);
        }

        @Override
        public String toString() {
            return name.toString();
        }
    }
}
