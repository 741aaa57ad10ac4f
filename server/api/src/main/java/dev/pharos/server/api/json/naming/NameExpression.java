package dev.pharos.server.api.json.naming;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression for searching names. As in Nacos 2.5.1, it may match anywhere in a name.
 *
 * <p>The constructor throws a {@link FaultException} with {@code Invalid} if the expression is
 * malformed. {@link #test} throws this exception if the expression is too slow, which means that
 * the matcher reads more than {@value #READS_MAX} characters for one name.
 */
public final class NameExpression implements Predicate<String> {
    private static final int READS_MAX = 50_000;
    private static final int LENGTH_MAX = 512;
    private static final Pattern LITERAL = Pattern.compile("[\\w@:-]*");

    private final String field;
    private final String expression;
    private final boolean isLiteral;
    private final Pattern pattern;

    /**
     * Compiles an expression.
     *
     * @param field the name of the request parameter, for error messages
     */
    public NameExpression(String field, String expression) {
        this.field = field;
        this.expression = expression;
        this.isLiteral = LITERAL.matcher(expression).matches();
        FaultException.requireAtMost(field, expression.length(), LENGTH_MAX);
        try {
            this.pattern = Pattern.compile(isLiteral ? "" : expression);
        } catch (PatternSyntaxException broken) {
            throw refused(
                    new Phrase("a regular expression; {reason}")
                            .with("reason", broken.getDescription()));
        }
    }

    @Override
    public boolean test(String name) {
        return isLiteral
                ? name.contains(expression)
                : pattern.matcher(new CountedText(name)).find();
    }

    private FaultException refused(Phrase expected) {
        return FaultException.invalid(field, expression, expected);
    }

    /**
     * Wraps a name, and counts how many characters the regex matcher reads from it. Throws when the
     * count exceeds a limit, because backtracking could take exponential time.
     */
    private final class CountedText implements CharSequence {
        private final String name;
        private int reads;

        CountedText(String name) {
            this.name = name;
        }

        @Override
        public char charAt(int index) {
            if (++reads > READS_MAX) {
                throw refused(
                        new Phrase("a simpler expression, because this one is too slow to match"));
            }
            return name.charAt(index);
        }

        @Override
        public int length() {
            return name.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return name.subSequence(start, end);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
