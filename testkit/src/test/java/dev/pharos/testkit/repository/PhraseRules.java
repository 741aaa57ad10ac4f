package dev.pharos.testkit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.pharos.core.model.Catalogue;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Collects the phrases in Java sources, and finds the messages that cannot be translated. The
 * sources are parsed but not compiled, so the rules recognize types and methods only by their
 * names.
 */
final class PhraseRules {
    private static final String CLI = "dev.pharos.server.cli.";
    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}");

    /** Matches two words in a row, or one word that a space separates from an inserted value. */
    private static final Pattern PROSE =
            Pattern.compile(
                    "(?<![-\\w%])[A-Za-z]+[,:;]? [a-z]{2,}\\b|^[,:;]? \\(?[a-z]{2,}\\b"
                            + "|^[A-Za-z][a-z]+:? $");

    /** Matches a command that a message suggests. Commands are never translated. */
    private static final Pattern COMMAND =
            Pattern.compile(
                    "\\s*pharos[ :][-a-z ]*|(config|encryption|namespace|request|service|token) "
                            + "((approve|create|find|gray|list|promote|publish|recover|reject"
                            + "|remove-unconfirmed|revise|rollback|show|start|status|stop|sync"
                            + "|withdraw)"
                            + "( (--\\S+|%s|[A-Z]+))*"
                            + " ?)?");

    /** Matches the calls whose texts are for log files, for programmers or for a parser. */
    private static final Pattern NOT_FOR_USERS =
            Pattern.compile(
                    "(LOG|LoggerFactory)\\..*|(Objects\\.)?requireNonNull|Pattern\\.compile"
                            + "|.*\\.(contains|matches|startsWith|endsWith)|AssertionError"
                            + "|(IllegalArgument|IllegalState|UnsupportedOperation)Exception");

    enum Rule {
        /** The English text of a phrase is a literal, and its translation is in the catalogues. */
        LITERAL_ENGLISH,
        /** The code contains no Chinese. */
        NO_CHINESE,
        /** The calls of {@code with} on a phrase or a finding name exactly its placeholders. */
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

    /**
     * What the sources contain.
     *
     * @param texts the English texts, each with the names of the files that use it
     */
    record Result(Map<Catalogue.Key, Set<String>> texts, List<Violation> violations) {}

    private PhraseRules() {}

    static Result check(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        Result result = new Result(new LinkedHashMap<>(), new ArrayList<>());
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var units = files.getJavaFileObjectsFromPaths(sources);
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(null, files, null, List.of("-proc:none"), null, units);
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (CompilationUnitTree unit : task.parse()) {
                new Scanner(unit, positions, result).scan(unit, null);
            }
        }
        return result;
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

    /** Returns the text of a phrase that an expression creates from literals. */
    private static Optional<Catalogue.Key> key(Tree tree) {
        if (tree instanceof NewClassTree creation
                && callee(creation).equals("Phrase")
                && creation.getArguments().size() == 1) {
            return literal(creation.getArguments().getFirst())
                    .map(text -> new Catalogue.Key("", text));
        }
        if (tree instanceof MethodInvocationTree call && callee(call).equals("Phrase.inContext")) {
            return literal(call.getArguments().getFirst())
                    .flatMap(
                            context ->
                                    literal(call.getArguments().getLast())
                                            .map(text -> new Catalogue.Key(context, text)));
        }
        return Optional.empty();
    }

    /** Returns the receiver of a call of {@code with}, or empty for any other expression. */
    private static Optional<Tree> receiverOfWith(Tree tree) {
        return tree instanceof MethodInvocationTree call
                        && call.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().contentEquals("with")
                        && call.getArguments().size() == 2
                ? Optional.of(method.getExpression())
                : Optional.empty();
    }

    /** Returns the name of the class or method that an expression calls, or an empty string. */
    private static String callee(Tree tree) {
        if (tree instanceof NewClassTree creation) {
            return creation.getIdentifier().toString();
        }
        return tree instanceof MethodInvocationTree call ? call.getMethodSelect().toString() : "";
    }

    static Set<String> placeholders(String text) {
        return Set.copyOf(Phrase.of(text).placeholders());
    }

    private static final class Scanner extends TreePathScanner<Void, Void> {
        private final CompilationUnitTree unit;
        private final SourcePositions positions;
        private final Result result;
        private final boolean isCli;

        /**
         * The last value that was assigned to each name, to find the template behind a constant.
         */
        private final Map<String, Tree> variables = new HashMap<>();

        Scanner(CompilationUnitTree unit, SourcePositions positions, Result result) {
            this.unit = unit;
            this.positions = positions;
            this.result = result;
            this.isCli = (unit.getPackageName() + ".").startsWith(CLI);
        }

        @Override
        public Void visitVariable(VariableTree variable, Void unused) {
            super.visitVariable(variable, null);
            variables.put(variable.getName().toString(), variable.getInitializer());
            return null;
        }

        @Override
        public Void visitNewClass(NewClassTree creation, Void unused) {
            List<? extends ExpressionTree> texts = creation.getArguments();
            boolean isPhrase = callee(creation).equals("Phrase");
            if (isPhrase && (texts.size() == 1) != literal(texts.getLast()).isPresent()) {
                report(Rule.LITERAL_ENGLISH, creation.toString());
            }
            collect(creation);
            if (callee(creation).equals("FindingKind")) {
                texts.subList(texts.size() - 2, texts.size()).forEach(this::collectStatement);
            }
            return super.visitNewClass(creation, null);
        }

        private void collect(Tree tree) {
            key(tree).ifPresent(this::collect);
        }

        private void collect(Catalogue.Key key) {
            result.texts().computeIfAbsent(key, _ -> new TreeSet<>()).add(file());
        }

        /** Collects the cause or the remedy of a finding, which is usually a plain string. */
        private void collectStatement(Tree tree) {
            Optional<String> text = literal(tree);
            if (text.isPresent()) {
                collect(new Catalogue.Key("", text.get()));
            } else if (key(tree).isEmpty()) {
                report(Rule.LITERAL_ENGLISH, tree.toString());
            }
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
            if (callee(call).equals("Phrase.inContext") && key(call).isEmpty()) {
                report(Rule.LITERAL_ENGLISH, call.toString());
            }
            collect(call);
            boolean isLastOfChain =
                    receiverOfWith(getCurrentPath().getParentPath().getParentPath().getLeaf())
                            .filter(call::equals)
                            .isEmpty();
            if (isLastOfChain
                    && (receiverOfWith(call).isPresent() || callee(call).endsWith(".at"))) {
                checkValues(call);
            }
            return super.visitMethodInvocation(call, null);
        }

        private void checkValues(MethodInvocationTree last) {
            Set<String> names = new HashSet<>();
            Tree root = last;
            while (receiverOfWith(root).isPresent()) {
                literal(((MethodInvocationTree) root).getArguments().getFirst())
                        .ifPresent(names::add);
                root = receiverOfWith(root).orElseThrow();
            }
            if (placeholdersOf(root).anyMatch(expected -> !expected.equals(names))) {
                report(Rule.ONE_VALUE_EACH, last.toString());
            }
        }

        /** Returns the placeholders of each template for which an expression is known to stand. */
        private Stream<Set<String>> placeholdersOf(Tree tree) {
            return switch (tree) {
                case null -> Stream.empty();
                case ParenthesizedTree inner -> placeholdersOf(inner.getExpression());
                case ConditionalExpressionTree choice ->
                        Stream.of(choice.getTrueExpression(), choice.getFalseExpression())
                                .flatMap(this::placeholdersOf);
                case MethodInvocationTree call
                        when call.getMethodSelect() instanceof MemberSelectTree method
                                && method.getIdentifier().contentEquals("at") ->
                        placeholdersOf(method.getExpression());
                case MemberSelectTree kind
                        when kind.getExpression().toString().equals("FindingKind") ->
                        Stream.of(
                                argumentsOf(FindingKind.valueOf(kind.getIdentifier().toString())));
                case IdentifierTree name -> placeholdersOf(variables.get(name.toString()));
                default -> key(tree).stream().map(key -> placeholders(key.english()));
            };
        }

        /** Returns the placeholders that remain after {@link FindingKind#at}. */
        private static Set<String> argumentsOf(FindingKind kind) {
            Set<String> names = new TreeSet<>(kind.cause().whole().placeholders());
            names.addAll(kind.remedy().whole().placeholders());
            names.remove("place");
            return names;
        }

        @Override
        public Void visitLiteral(LiteralTree literal, Void unused) {
            if (CHINESE.matcher(String.valueOf(literal.getValue())).find()) {
                report(Rule.NO_CHINESE, literal.toString());
            } else if (literal.getValue() instanceof String text
                    && PROSE.matcher(text).find()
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
                if (callee.matches("Phrase|Phrase.inContext")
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
            result.violations()
                    .add(new Violation(rule, file(), unit.getLineMap().getLineNumber(start), text));
        }

        private String file() {
            return Path.of(unit.getSourceFile().toUri()).getFileName().toString();
        }
    }
}
