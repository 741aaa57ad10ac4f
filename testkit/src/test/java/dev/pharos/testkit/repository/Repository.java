package dev.pharos.testkit.repository;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Locates the repository and its documents. */
public final class Repository {
    /** Folders that a build or a running node writes. */
    private static final Set<String> GENERATED = Set.of("target", "node_modules", "data", "logs");

    private Repository() {}

    /** The folder that holds the module in whose folder the tests run. */
    public static Path top() {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve("CONTRIBUTING.md"))) {
                return folder;
            }
        }
        throw new IllegalStateException("no folder above " + start + " has a CONTRIBUTING.md");
    }

    /** Returns the folders with the Java code of the product, one for each module. */
    static List<Path> productSources() throws IOException {
        try (Stream<Path> modules = Files.list(top().resolve("server"))) {
            return modules.map(one -> one.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
        }
    }

    /** All Markdown files, except those in hidden and generated folders. */
    static List<Path> documents() throws IOException {
        List<Path> documents = new ArrayList<>();
        Files.walkFileTree(
                top(),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes at) {
                        String name = folder.getFileName().toString();
                        return name.startsWith(".") || GENERATED.contains(name)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes at) {
                        if (file.toString().endsWith(".md")) {
                            documents.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return documents;
    }
}
