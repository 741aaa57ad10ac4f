package dev.pharos.testkit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the messages in Java sources that lack a Chinese text. The sources are parsed but not
 * compiled, so the rules recognize types and methods only by their names.
 */
final class PhraseRules {
    private static final String CLI = "dev.pharos.server.cli.";
    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}");
    private static final Pattern LETTER = Pattern.compile("[A-Za-z]");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");

    /** Matches two words in a row, or one word that a space separates from an inserted value. */
    private static final Pattern PROSE =
            Pattern.compile(
                    "(?<![-\\w%])[A-Za-z]+[,:;]? [a-z]{2,}\\b|^[,:;]? \\(?[a-z]{2,}\\b"
                            + "|^[A-Za-z][a-z]+:? $");

    /** Matches a command that a message suggests. Commands are never translated. */
    private static final Pattern COMMAND =
            Pattern.compile(
                    "\\s*pharos[ :][-a-z ]*|(config|encryption|namespace|request|service|token) "
                            + "((approve|create|find|gray|list|promote|publish|reject|revise"
                            + "|rollback|show|status|stop|sync|withdraw)( (--\\S+|%s|[A-Z]+))*"
                            + " ?)?");

    /** Matches the calls whose texts are for log files, for programmers or for a parser. */
    private static final Pattern NOT_FOR_USERS =
            Pattern.compile(
                    "(LOG|LoggerFactory)\\..*|(Objects\\.)?requireNonNull|Pattern\\.compile"
                            + "|.*\\.(contains|matches|startsWith|endsWith)|AssertionError"
                            + "|(IllegalArgument|IllegalState|UnsupportedOperation)Exception");

    enum Rule {
        /** Both texts of a phrase have the same placeholders. */
        SAME_PLACEHOLDERS,
        /** The second text of a phrase is Chinese, unless that text has no words. */
        CHINESE_TEXT,
        /** A call of {@code with} on a new phrase has one value for each placeholder. */
        ONE_VALUE_EACH,
        /** {@code Phrase.of} gets no English prose, because it does not translate. */
        NO_PROSE_IN_OF,
        /** The command line has no English prose outside of phrases. */
        NO_PROSE_IN_CLI
    }

    record Violation(Rule rule, String file, long line, String text) {
        @Override
        public String toString() {
            return "%n%s:%d: %s: \"%s\"".formatted(file, line, rule, text);
        }
    }

    private PhraseRules() {}

    static List<Violation> check(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<Violation> violations = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var units = files.getJavaFileObjectsFromPaths(sources);
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(null, files, null, List.of("-proc:none"), null, units);
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (CompilationUnitTree unit : task.parse()) {
                new Scanner(unit, positions, violations).scan(unit, null);
            }
        }
        return violations;
    }

    /** Returns the value of a string literal, or of a concatenation of string literals. */
    private static Optional<String> literal(Tree tree) {
        if (tree instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
            return literal(sum.getLeftOperand())
                    .flatMap(left -> literal(sum.getRightOperand()).map(right -> left + right));
        }
        return tree instanceof LiteralTree one && one.getValue() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    /** Returns the phrase that an expression creates from two literals. */
    private static Optional<Phrase> phrase(Tree tree) {
        if (tree instanceof NewClassTree creation && callee(creation).equals("Phrase")) {
            List<? extends ExpressionTree> texts = creation.getArguments();
            return literal(texts.getFirst())
                    .flatMap(en -> literal(texts.getLast()).map(zh -> new Phrase(en, zh)));
        }
        return Optional.empty();
    }

    /** Returns the name of the class or method that an expression calls, or an empty string. */
    private static String callee(Tree tree) {
        if (tree instanceof NewClassTree creation) {
            return creation.getIdentifier().toString();
        }
        return tree instanceof MethodInvocationTree call ? call.getMethodSelect().toString() : "";
    }

    private static Set<String> placeholders(String text) {
        return Set.copyOf(Phrase.of(text).placeholders());
    }

    private static final class Scanner extends TreePathScanner<Void, Void> {
        private final CompilationUnitTree unit;
        private final SourcePositions positions;
        private final List<Violation> violations;
        private final boolean isCli;

        Scanner(CompilationUnitTree unit, SourcePositions positions, List<Violation> violations) {
            this.unit = unit;
            this.positions = positions;
            this.violations = violations;
            this.isCli = (unit.getPackageName() + ".").startsWith(CLI);
        }

        @Override
        public Void visitNewClass(NewClassTree creation, Void unused) {
            phrase(creation).ifPresent(this::checkTexts);
            return super.visitNewClass(creation, null);
        }

        private void checkTexts(Phrase phrase) {
            if (!placeholders(phrase.english()).equals(placeholders(phrase.chinese()))) {
                report(Rule.SAME_PLACEHOLDERS, phrase.english());
            }
            // An empty translation is only right if the English text has no words either.
            String text = phrase.chinese().isEmpty() ? phrase.english() : phrase.chinese();
            String words = PLACEHOLDER.matcher(text).replaceAll("");
            if (LETTER.matcher(words).find() && !CHINESE.matcher(words).find()) {
                report(Rule.CHINESE_TEXT, phrase.chinese());
            }
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
            if (call.getMethodSelect() instanceof MemberSelectTree method
                    && method.getIdentifier().contentEquals("with")) {
                phrase(method.getExpression())
                        .filter(one -> one.placeholders().size() != call.getArguments().size())
                        .ifPresent(one -> report(Rule.ONE_VALUE_EACH, one.english()));
            }
            return super.visitMethodInvocation(call, null);
        }

        @Override
        public Void visitLiteral(LiteralTree literal, Void unused) {
            if (literal.getValue() instanceof String text
                    && PROSE.matcher(text).find()
                    && !CHINESE.matcher(text).find()
                    && !COMMAND.matcher(text).matches()) {
                checkProse(text);
            }
            return null;
        }

        /** Reports English prose, unless it is in a phrase or is not written for users. */
        private void checkProse(String text) {
            for (TreePath path = getCurrentPath(); path != null; path = path.getParentPath()) {
                String callee = callee(path.getLeaf());
                if (callee.equals("Phrase.of")) {
                    report(Rule.NO_PROSE_IN_OF, text);
                    return;
                }
                if (callee.equals("Phrase")
                        || NOT_FOR_USERS.matcher(callee).matches()
                        || path.getLeaf() instanceof AnnotationTree) {
                    return;
                }
            }
            if (isCli) {
                report(Rule.NO_PROSE_IN_CLI, text);
            }
        }

        private void report(Rule rule, String text) {
            long start = positions.getStartPosition(unit, getCurrentPath().getLeaf());
            String file = Path.of(unit.getSourceFile().toUri()).getFileName().toString();
            violations.add(new Violation(rule, file, unit.getLineMap().getLineNumber(start), text));
        }
    }
}
