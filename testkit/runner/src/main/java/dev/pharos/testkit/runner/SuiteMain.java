package dev.pharos.testkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the tests of the module in the working folder, and exits with 1 if a test fails.
 *
 * <p>The arguments are the name of the suite, the folder for results, a JUnit tag expression, and
 * the flags that repeat this kind of run. {@code -Dtest} selects tests by name. {@code
 * -Dtests.part} selects a file of the folder {@code parts}, and a leading {@code !} selects all
 * other classes. The classes in the file {@code -Dtests.slow} start first.
 */
public final class SuiteMain {
    private static final Path CLASSES = Path.of("target", "test-classes");
    private static final Pattern TEST_CLASS =
            Pattern.compile("[^$]*(Test|Laws|Contract|Sim|Golden|IT)\\.class");

    private SuiteMain() {}

    public static void main(String[] arguments) throws IOException {
        Path results = Path.of(arguments[1]);
        String suite = arguments[0];
        String wanted = System.getProperty("test", "*");
        PostDiscoveryFilter methods =
                test ->
                        FilterResult.includedIf(
                                !(test.getSource().orElse(null) instanceof MethodSource method)
                                        || Selection.namesMethod(
                                                wanted,
                                                Selection.simpleName(method.getClassName()),
                                                method.getMethodName()));
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClassesByName(classes(wanted)))
                        .filters(methods, TagFilter.includeTags(arguments[2]))
                        .build();
        // The caller sends standard error to a log file, and the output of the tests belongs there
        // too.
        var terminal = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        var report = new Report(suite, arguments[3], terminal, System.err);
        int whenBusy =
                request.getConfigurationParameters()
                        .get("pharos.classes-on-busy-machine", Integer::valueOf)
                        .orElse(Integer.MAX_VALUE);
        var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        LauncherFactory.create()
                .execute(request, new LoadLimit(whenBusy, machine::getCpuLoad), report);
        Files.writeString(results.resolve(suite + ".counts"), report.counts() + "\n");
        Files.write(results.resolve(suite + ".times"), report.classTimes());
        System.exit(report.hasFailures() ? 1 : 0);
    }

    private static List<String> classes(String wanted) throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.map(CLASSES::relativize)
                    .filter(file -> TEST_CLASS.matcher(file.toString()).matches())
                    .filter(part(System.getProperty("tests.part", "")))
                    .map(
                            file ->
                                    file.toString()
                                            .replace(".class", "")
                                            .replace(File.separatorChar, '.'))
                    .filter(name -> Selection.namesClass(wanted, Selection.simpleName(name)))
                    .sorted(slowestFirst())
                    .toList();
        }
    }

    /** Starts the slow classes first, so that they do not run alone at the end. */
    private static Comparator<String> slowestFirst() throws IOException {
        List<String> fastestFirst =
                Files.readAllLines(Path.of(System.getProperty("tests.slow"))).reversed();
        return Comparator.<String>comparingInt(
                        name -> fastestFirst.indexOf(Selection.simpleName(name)))
                .reversed()
                .thenComparing(Comparator.naturalOrder());
    }

    private static Predicate<Path> part(String name) throws IOException {
        if (name.isEmpty()) {
            return _ -> true;
        }
        return name.startsWith("!")
                ? part(name.substring(1)).negate()
                : Selection.ofPart(Path.of("parts", name + ".txt"));
    }
}
