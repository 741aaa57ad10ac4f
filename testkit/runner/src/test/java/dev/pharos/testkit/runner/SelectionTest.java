package dev.pharos.testkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SelectionTest {
    @Test
    void putsEachClassOfTestkitIntoExactlyOnePart() throws IOException {
        List<Predicate<Path>> parts = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("../parts"))) {
            for (Path file : files.filter(one -> !one.endsWith("main.txt")).toList()) {
                parts.add(Selection.ofPart(file));
            }
        }
        try (Stream<Path> files = Files.walk(Path.of("../src/test/java"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allMatch(file -> parts.stream().filter(part -> part.test(file)).count() == 1);
        }
    }

    @Test
    void selectsClassesAndMethodsByName() {
        String list = "ATest,B*Test#reads+writes";
        assertThat(Selection.namesMethod(list, Selection.simpleName("p.ATest$Inner"), "any"))
                .isTrue();
        assertThat(Selection.namesMethod(list, "BigTest", "writes")).isTrue();
        assertThat(Selection.namesMethod(list, "BigTest", "closes")).isFalse();
        assertThat(Selection.namesClass(list, "CTest")).isFalse();
    }
}
