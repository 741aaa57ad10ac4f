package dev.pharos.testkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Requires a test for each finding whose remedy contains a command. */
final class RemedyGuardTest {
    private static final Path CLASSES = Path.of("target", "test-classes");

    /** A command in backticks, or an SQL statement. */
    private static final Pattern COMMAND =
            Pattern.compile(
                    "`[^-`][^`]*`|\\b(DELETE FROM|INSERT INTO|UPDATE \\S+ SET|SET GLOBAL)\\b");

    @Test
    void aTestRunsTheCommandOfEachRemedy() throws IOException {
        Set<FindingKind> claimed = claimedKinds();

        assertThat(Stream.of(FindingKind.values()).filter(RemedyGuardTest::hasCommand))
                .isNotEmpty()
                .filteredOn(kind -> !claimed.contains(kind))
                .as("findings whose command no test runs; see @RunsRemedy and PrintedRemedy")
                .isEmpty();
    }

    private static boolean hasCommand(FindingKind kind) {
        return COMMAND.matcher(PrintedRemedy.template(kind)).find();
    }

    private static Set<FindingKind> claimedKinds() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.map(file -> CLASSES.relativize(file).toString())
                    .filter(name -> name.matches("[^$]*(Test|IT)\\.class"))
                    .flatMap(RemedyGuardTest::methods)
                    .filter(method -> AnnotationSupport.isAnnotated(method, Testable.class))
                    .flatMap(method -> Stream.ofNullable(method.getAnnotation(RunsRemedy.class)))
                    .flatMap(claim -> Stream.of(claim.value()))
                    .collect(Collectors.toSet());
        }
    }

    private static Stream<Method> methods(String file) {
        String name = file.replace(".class", "").replace(File.separatorChar, '.');
        try {
            ClassLoader loader = RemedyGuardTest.class.getClassLoader();
            return Stream.of(Class.forName(name, false, loader).getDeclaredMethods());
        } catch (ClassNotFoundException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
