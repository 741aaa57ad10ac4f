package dev.pharos.testkit.repository;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Shows on small classes what each rule refuses and allows. */
final class CodeRulesTest {
    private static final String PACKAGE = "dev.pharos.core.sample";

    static final List<String> NOT_DETERMINISTIC =
            methods(
                    "java.time.Year.now().getValue()",
                    "java.time.LocalDate.now()",
                    "java.time.chrono.JapaneseDate.now()",
                    "java.util.Optional.<Object>empty().orElseGet(java.time.YearMonth::now)",
                    "new java.util.Date()",
                    "java.time.ZoneId.systemDefault()",
                    "java.util.Locale.getDefault()",
                    "System.nanoTime()",
                    "new java.util.HashMap<String, String>()",
                    "java.nio.file.Path.of(\"a\")",
                    "Thread.currentThread()",
                    "java.util.Set.of(1, 2)",
                    "java.util.stream.Stream.of(1).collect("
                            + "java.util.stream.Collectors.groupingBy(i -> i))",
                    "java.util.stream.Stream.of(1).parallel().count()",
                    "java.util.stream.IntStream.of(1).parallel().sum()",
                    "java.util.List.of(1).parallelStream().count()",
                    "new java.util.TreeSet<Integer>().parallelStream()");

    static final List<String> DETERMINISTIC =
            methods(
                    "new java.util.TreeMap<String, String>()",
                    "java.util.List.of(1, 2)",
                    "java.time.Instant.ofEpochMilli(1)",
                    "java.util.stream.Stream.of(1).collect(java.util.stream.Collectors.groupingBy("
                            + "i -> i, java.util.TreeMap::new,"
                            + " java.util.stream.Collectors.counting()))");

    static final List<String> MUTABLE =
            finalFields(
                    "java.util.Set<String> S = java.util.concurrent.ConcurrentHashMap.newKeySet()",
                    "java.util.List<String> S = new java.util.ArrayList<>()",
                    "java.util.List<String> S = java.util.Arrays.asList(\"a\")",
                    "java.util.List<String> S ="
                            + " java.util.Collections.synchronizedList(java.util.List.of())",
                    "java.util.Map<Integer, Integer> S = java.util.stream.Stream.of(1)"
                            + ".collect(java.util.stream.Collectors.toMap(i -> i, i -> i))",
                    "java.util.concurrent.atomic.AtomicLong S ="
                            + " new java.util.concurrent.atomic.AtomicLong()",
                    "StringBuilder S = new StringBuilder()",
                    "java.nio.ByteBuffer S = java.nio.ByteBuffer.allocate(1)",
                    "java.util.BitSet S = new java.util.BitSet()",
                    "java.util.Random S = new java.util.Random(1)",
                    "ThreadLocal<String> S = new ThreadLocal<>()",
                    "int[] S = {1}");

    static final List<String> CONSTANT =
            finalFields(
                    "java.util.Set<String> S = java.util.Set.of(\"a\")",
                    "java.util.List<String> S = java.util.stream.Stream.of(\"a\").toList()",
                    "java.util.Map<String, String> S = java.util.Map.of()",
                    "String S = \"a\"",
                    "int S = 1; private static final int[] TABLE = {1}");
    private static final String NOT_FINAL = "static int count;";

    /** The one member of each sample class; its place is in the name of the class. */
    private static final List<String> MEMBERS =
            Stream.of(NOT_DETERMINISTIC, DETERMINISTIC, MUTABLE, CONSTANT, List.of(NOT_FINAL))
                    .flatMap(List::stream)
                    .toList();

    private static JavaClasses samples;

    /** Compiles and imports all samples together, since each run reads the JDK's classes anew. */
    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        StringBuilder source = new StringBuilder("package " + PACKAGE + ";\n");
        for (String member : MEMBERS) {
            source.append("class %s {%s}%n".formatted(className(member), member));
        }
        Path file = Files.writeString(folder.resolve("Samples.java"), source);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        assertThat(
                        compiler.run(
                                null,
                                null,
                                null,
                                "-d",
                                folder.toString(),
                                "-proc:none",
                                "-Xlint:none",
                                file.toString()))
                .isZero();
        samples = new ClassFileImporter().importPath(folder);
    }

    @ParameterizedTest
    @FieldSource("NOT_DETERMINISTIC")
    void refusesWhatIsNotDeterministic(String method) {
        assertThat(isDeterministic(method)).isFalse();
    }

    @ParameterizedTest
    @FieldSource("DETERMINISTIC")
    void allowsWhatIsDeterministic(String method) {
        assertThat(isDeterministic(method)).isTrue();
    }

    @ParameterizedTest
    @FieldSource("MUTABLE")
    void refusesMutableStaticFields(String field) {
        assertThat(hasConstantFields(field)).isFalse();
    }

    @ParameterizedTest
    @FieldSource("CONSTANT")
    void allowsConstants(String field) {
        assertThat(hasConstantFields(field)).isTrue();
    }

    @Test
    void refusesStaticFieldsThatAreNotFinal() {
        assertThat(hasConstantFields(NOT_FINAL)).isFalse();
    }

    private static List<String> methods(String... expressions) {
        return Stream.of(expressions).map(one -> "Object o() { return " + one + "; }").toList();
    }

    private static List<String> finalFields(String... fields) {
        return Stream.of(fields).map(one -> "static final " + one + ";").toList();
    }

    private static boolean isDeterministic(String member) {
        return isKept(CodeRules.deterministic(PACKAGE), member);
    }

    private static boolean hasConstantFields(String member) {
        return isKept(CodeRules.constantStaticFields(), member);
    }

    private static boolean isKept(ArchRule rule, String member) {
        return !rule.evaluate(samples.that(simpleName(className(member)))).hasViolation();
    }

    private static String className(String member) {
        return "Sample" + MEMBERS.indexOf(member);
    }
}
