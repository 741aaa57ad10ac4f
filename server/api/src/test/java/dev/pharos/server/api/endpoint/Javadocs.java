package dev.pharos.server.api.endpoint;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Reads the descriptions of records and of their components from the source files. */
final class Javadocs {
    private static final Pattern TAG = Pattern.compile("\\{@(?:code|link) #?([^}]*)}");

    /** The comment of each type, by its canonical name. */
    private final Map<String, String> comments = new HashMap<>();

    /** Returns the first paragraph of a type's comment. */
    Optional<String> of(Class<?> type) {
        return plain(comment(type).split("<p>|@param", -1)[0]);
    }

    /** Returns the description of a component as a sentence. */
    Optional<String> of(Class<?> type, String component) {
        return Stream.of(comment(type).split("@param ", -1))
                .skip(1)
                .filter(one -> one.matches("(?s)" + component + "\\s.*"))
                .findFirst()
                .flatMap(one -> plain(one.substring(component.length())))
                .map(text -> Character.toUpperCase(text.charAt(0)) + text.substring(1))
                .map(text -> text.endsWith(".") ? text : text + ".");
    }

    private static Optional<String> plain(String javadoc) {
        return Optional.of(TAG.matcher(javadoc.replaceAll("\\s+", " ")).replaceAll("$1").strip())
                .filter(text -> !text.isEmpty());
    }

    private String comment(Class<?> type) {
        if (!comments.containsKey(type.getCanonicalName())) {
            read(type.getNestHost());
        }
        return comments.getOrDefault(type.getCanonicalName(), "");
    }

    private void read(Class<?> top) {
        String sourceSet = top == WrittenByHand.class ? "test" : "main";
        String file = "src/" + sourceSet + "/java/" + top.getName().replace('.', '/') + ".java";
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Stream<Path> modules = Files.list(Path.of(".."));
                var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var sources =
                    files.getJavaFileObjectsFromPaths(
                            modules.map(one -> one.resolve(file)).filter(Files::exists).toList());
            var task = (JavacTask) compiler.getTask(null, files, null, null, null, sources);
            for (CompilationUnitTree unit : task.parse()) {
                new TreePathScanner<Void, String>() {
                    @Override
                    public Void visitClass(ClassTree tree, String outer) {
                        String name = outer + "." + tree.getSimpleName();
                        String comment = Trees.instance(task).getDocComment(getCurrentPath());
                        comments.put(name, comment == null ? "" : comment);
                        return super.visitClass(tree, name);
                    }
                }.scan(unit, top.getPackageName());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
