package dev.pharos.testkit.runner;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Selects tests by the patterns that Surefire also understands. */
final class Selection {
    private Selection() {}

    /**
     * Returns whether a class belongs to a part. Each line of the part's file is a pattern of class
     * files. A pattern that starts with {@code !} excludes classes.
     */
    static Predicate<Path> ofPart(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return path ->
                lines.stream().anyMatch(line -> matches(line, path))
                        && lines.stream()
                                .noneMatch(
                                        line ->
                                                line.startsWith("!")
                                                        && matches(line.substring(1), path));
    }

    /** Returns whether a list such as {@code ATest,B*Test#reads} names a class. */
    static boolean namesClass(String list, String simpleName) {
        return methods(list, simpleName).findAny().isPresent();
    }

    static boolean namesMethod(String list, String simpleName, String method) {
        return methods(list, simpleName).anyMatch(pattern -> matches(pattern, Path.of(method)));
    }

    private static Stream<String> methods(String list, String simpleName) {
        return Stream.of(list.split(",", -1))
                .map(one -> (one + "#*").split("#", -1))
                .filter(parts -> matches(parts[0], Path.of(simpleName)))
                .flatMap(parts -> Stream.of(parts[1].split("\\+", -1)));
    }

    /** Returns the simple name of the top-level class. */
    static String simpleName(String className) {
        return className.replaceAll(".*\\.|\\$.*", "");
    }

    private static boolean matches(String pattern, Path path) {
        return FileSystems.getDefault().getPathMatcher("glob:" + pattern).matches(path);
    }
}
