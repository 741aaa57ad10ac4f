package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The applications in {@code examples/}. */
enum Example {
    SPRING_CLOUD("spring-cloud", "provider"),
    DUBBO("dubbo", "dubbo-provider"),
    PYTHON("python", "python-example"),
    GO("go", "go-example");

    private static final Pattern STEP =
            Pattern.compile("^ {4}(\\S.*)$|prints `([^`]+)`", Pattern.MULTILINE);

    private final String folder;
    private final String service;

    /** A step of a README: a command, or the output that it promises. */
    sealed interface Step {
        /** A command to type. */
        record Command(String line) implements Step {}

        /** A text that the example prints then. */
        record Output(String text) implements Step {}
    }

    Example(String folder, String service) {
        this.folder = folder;
        this.service = service;
    }

    String title() {
        return "examples/" + folder;
    }

    Path folder() {
        return Repository.top().resolve(title());
    }

    /** Returns the service that it registers. */
    String service() {
        return service;
    }

    boolean isJava() {
        return this == SPRING_CLOUD || this == DUBBO;
    }

    /** Returns the steps of its README; the first one starts it. */
    List<Step> steps() throws IOException {
        return STEP.matcher(Files.readString(folder().resolve("README.md")))
                .results()
                .<Step>map(
                        step ->
                                step.group(1) != null
                                        ? new Step.Command(step.group(1))
                                        : new Step.Output(step.group(2)))
                .toList();
    }

    /** Returns why this machine cannot run it, in one line; empty when it can. */
    Optional<String> missing() {
        return switch (this) {
            case SPRING_CLOUD, DUBBO ->
                    Tools.has("mvn") ? Optional.empty() : Optional.of("needs mvn");
            case PYTHON -> SdkBuild.pythonAsync().missing();
            case GO -> SdkBuild.go().missing();
        };
    }

    /**
     * Downloads the libraries of the example and builds it, so that it can run offline. The output
     * goes to a file in the given folder.
     */
    void build(Path logs) throws IOException {
        Path log = Files.createDirectories(logs).resolve(this + ".log");
        Process build =
                new ProcessBuilder("sh", "-c", buildCommand())
                        .directory(folder().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        int status = build.onExit().join().exitValue();
        assertThat(status).as(Files.readString(log)).isZero();
    }

    private String buildCommand() {
        return switch (this) {
            case SPRING_CLOUD, DUBBO -> "mvn --batch-mode --quiet package";
            case PYTHON -> "python3 -m venv .venv && .venv/bin/pip install -r requirements.txt";
            case GO -> "go build -o /dev/null .";
        };
    }
}
