package dev.pharos.testkit.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.Tools;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assumptions;

/** Earlier releases, which are built from the history of this repository. */
public enum EarlierRelease {
    FIRST("aeb6649", "dev.pharos.server.boot.Main"),
    SECOND("9a5055dd", "dev.pharos.server.bootstrap.Main"),
    THIRD("9a4c9cf5", "dev.pharos.server.bootstrap.Main"),
    FOURTH("b69f7025", "dev.pharos.server.bootstrap.Main"),
    FIFTH("be9f0c9f", "dev.pharos.server.bootstrap.Main"),
    SIXTH("b649e3e9", "dev.pharos.server.bootstrap.Main"),
    LAST("d51e3ebe7", "dev.pharos.server.bootstrap.Main");

    /**
     * The modules of a node. The last module that a release has depends on all its other modules.
     * The first four releases have only {@code core} and {@code server}.
     */
    private static final List<String> MODULES =
            List.of(
                    "core", "spi", "support", "service", "cluster", "storage", "api", "remote",
                    "node", "cli", "server");

    private static final Map<EarlierRelease, ServerBuild> BUILDS = new HashMap<>();

    private final String commit;
    private final String main;

    EarlierRelease(String commit, String main) {
        this.commit = commit;
        this.main = main;
    }

    /**
     * Compiles it once, with the libraries that it was released with. A clone without the whole
     * history skips the test, unless tools are required.
     */
    public ServerBuild build() throws Exception {
        synchronized (BUILDS) { // test classes run side by side
            if (!BUILDS.containsKey(this)) {
                BUILDS.put(this, compile());
            }
            return Objects.requireNonNull(BUILDS.get(this));
        }
    }

    private ServerBuild compile() throws Exception {
        String problem = "this clone does not have the commit " + commit;
        boolean hasCommit = run("git", "cat-file", "-e", commit + "^{commit}") == 0;
        Assumptions.assumeTrue(Tools.found(hasCommit, problem), problem);
        Path sources = Path.of("target", "releases", commit).toAbsolutePath();
        Folders.emptied(sources);
        Path archive = sources.resolve("sources.tar");
        String[] git = {"git", "-C", "..", "archive", "-o", archive.toString(), commit};
        assertThat(run(git)).isZero();
        assertThat(run("tar", "-xf", archive.toString(), "-C", sources.toString())).isZero();

        // From the sixth release on, the modules are in the folder "server".
        String parent = compareTo(FIFTH) > 0 ? "server/" : "";
        List<String> modules =
                MODULES.stream()
                        .map(parent::concat)
                        .filter(one -> Files.isDirectory(sources.resolve(one)))
                        .toList();
        String libraries = libraries(sources, modules);
        Path classes = Files.createDirectories(sources.resolve("classes"));
        List<String> options = new ArrayList<>(List.of("-nowarn", "-proc:none", "-parameters"));
        options.addAll(List.of("-cp", libraries, "-d", classes.toString()));
        List<String> classpath = new ArrayList<>(List.of(classes.toString()));
        for (String module : modules) {
            classpath.add(sources.resolve(module).resolve("target/classes").toString());
            try (Stream<Path> files = Files.walk(sources.resolve(module).resolve("src/main"))) {
                files.map(Path::toString).filter(f -> f.endsWith(".java")).forEach(options::add);
            }
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int result =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, messages, messages, options.toArray(String[]::new));
        assertThat(result).as(messages.toString(UTF_8)).isZero();
        classpath.add(libraries);
        return new ServerBuild(
                String.join(File.pathSeparator, classpath), main, compareTo(THIRD) >= 0);
    }

    /**
     * Lets Maven fetch the libraries and copy the resources of the release, without compiling it.
     * Returns the classpath of the libraries.
     */
    private static String libraries(Path sources, List<String> modules)
            throws IOException, InterruptedException {
        for (String module : modules) {
            Files.createDirectories(sources.resolve(module).resolve("target/classes"));
        }
        assertThat(
                        run(
                                "../.mvn/run",
                                "-q",
                                "-f",
                                sources.resolve("pom.xml").toString(),
                                "-pl",
                                String.join(",", modules),
                                "-Dspotless.check.skip",
                                "-Dcheckstyle.skip",
                                "-Denforcer.skip",
                                "-Dmaven.main.skip",
                                "-Dmaven.test.skip",
                                "-DincludeScope=runtime",
                                "-Dmdep.outputFile=target/libraries",
                                "test-compile",
                                "dependency:build-classpath"))
                .isZero();
        return Files.readString(sources.resolve(modules.getLast()).resolve("target/libraries"))
                .strip();
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
