package dev.pharos.testkit.client;

import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An SDK in another language with its driver, installed from its package registry and built in the
 * {@code target} folder of its module.
 *
 * <p>If the machine lacks the language or access to the registry, {@link Tools} decides whether the
 * tests of the SDK are skipped. A driver that does not compile is an error.
 *
 * <p>Thread: any; the first call blocks while the SDK is installed.
 */
final class SdkBuild {
    private static final Tool PYTHON =
            new Tool(
                    "Python 3.15 or newer",
                    "Python 3\\.(1[5-9]|[2-9]\\d)",
                    List.of("python3", "--version"));

    /** One pip and one setuptools for all environments: installing them takes longer than most. */
    private static final SdkBuild PIP =
            new SdkBuild(
                    new Installation("python", "pip"),
                    PYTHON,
                    Optional.empty(),
                    List.of(
                            List.of("python3", "-m", "venv", "--clear", "target/pip"),
                            List.of(
                                    "target/pip/bin/pip",
                                    "install",
                                    "--no-compile",
                                    "--disable-pip-version-check",
                                    "--retries=2",
                                    "--requirement=pip/requirements.txt")),
                    List.of());

    private static final SdkBuild PYTHON_SYNC = python("nacos-2.0");
    private static final SdkBuild PYTHON_ASYNC = python("nacos-3.2");
    private static final SdkBuild RUFF = python("ruff");
    private static final SdkBuild SCHEMATHESIS = python("schemathesis-4");
    private static final SdkBuild GO =
            new SdkBuild(
                    new Installation("go", "."),
                    new Tool(
                            "Go 1.27 or newer",
                            "go1\\.(2[7-9]|[3-9]\\d)",
                            List.of("go", "version")),
                    Optional.empty(),
                    List.of(List.of("./go.sh", "mod", "download")),
                    List.of(
                            List.of("./go.sh", "build", "-o", "target/", "./sdk1", "./sdk2"),
                            List.of("./go.sh", "vet", "./driver", "./sdk1", "./sdk2")));
    private static final SdkBuild GO_2_2 =
            new SdkBuild(
                    new Installation("go", ".", "sdk22"),
                    GO.tool,
                    Optional.empty(),
                    List.of(List.of("./go.sh", "mod", "download", "-modfile=sdk22.mod")),
                    List.of(
                            List.of(
                                    "./go.sh",
                                    "build",
                                    "-modfile=sdk22.mod",
                                    "-o",
                                    "target/sdk22",
                                    "./sdk2")));

    private static final SdkBuild RUST =
            new SdkBuild(
                    new Installation("rust", "."),
                    new Tool("Rust 1.100 or newer", "cargo 1\\.\\d{3}", List.of("cargo", "-V")),
                    Optional.empty(),
                    List.of(List.of("cargo", "fetch", "--locked")),
                    List.of(List.of("cargo", "build", "--locked", "--offline")));

    /**
     * A program that a build needs, and a pattern for its supported versions in the output of the
     * command.
     */
    private record Tool(String wanted, String versions, List<String> command) {
        boolean isHere() {
            return Installation.answer(command)
                    .filter(output -> Pattern.compile(versions).matcher(output).find())
                    .isPresent();
        }
    }

    private final Installation installation;
    private final Tool tool;
    private final Optional<SdkBuild> installer;
    private final List<List<String>> downloads;
    private final List<List<String>> builds;
    private boolean tried;

    /** Reason why it could not be installed; empty on success. */
    private String reason = "";

    private SdkBuild(
            Installation installation,
            Tool tool,
            Optional<SdkBuild> installer,
            List<List<String>> downloads,
            List<List<String>> builds) {
        this.installation = installation;
        this.tool = tool;
        this.installer = installer;
        this.downloads = downloads;
        this.builds = builds;
    }

    /**
     * Returns an environment of its own for a list of requirements. Nothing is compiled in advance:
     * Python compiles the few files that a driver imports, and keeps the result. Installed Python
     * scripts get the interpreter of pip's environment, so run them with {@code python -m}.
     */
    private static SdkBuild python(String version) {
        String environment = "target/" + version;
        return new SdkBuild(
                new Installation("python", version),
                PYTHON,
                Optional.of(PIP),
                List.of(
                        List.of("python3", "-m", "venv", "--clear", "--without-pip", environment),
                        List.of(
                                "target/pip/bin/pip",
                                "install",
                                "--prefix=" + environment,
                                "--ignore-installed",
                                "--no-build-isolation",
                                "--no-warn-script-location",
                                "--no-compile",
                                "--no-deps",
                                "--disable-pip-version-check",
                                "--retries=2",
                                "--requirement=" + version + "/requirements.txt")),
                List.of());
    }

    /** Returns the synchronous Python clients. */
    static SdkBuild pythonSync() {
        return PYTHON_SYNC;
    }

    /** Returns the Python clients for asyncio. */
    static SdkBuild pythonAsync() {
        return PYTHON_ASYNC;
    }

    /** Returns the linter of the Python drivers. */
    static SdkBuild ruff() {
        return RUFF;
    }

    /** Returns Schemathesis, which derives requests from an OpenAPI document. */
    static SdkBuild schemathesis() {
        return SCHEMATHESIS;
    }

    /** Returns both generations of the Go SDK. */
    static SdkBuild go() {
        return GO;
    }

    /** Returns the Go SDK 2.2, which uses the driver of the newest version. */
    static SdkBuild go22() {
        return GO_2_2;
    }

    /** Returns the Rust SDK. */
    static SdkBuild rust() {
        return RUST;
    }

    /** Returns why this machine cannot run it, in one line; empty when it is installed. */
    synchronized Optional<String> missing() {
        if (!tried) {
            reason =
                    tool.isHere()
                            ? installer.flatMap(SdkBuild::missing).or(this::install).orElse("")
                            : "needs " + tool.wanted();
            tried = true;
        }
        return Tools.found(reason.isEmpty(), reason) ? Optional.empty() : Optional.of(reason);
    }

    /** Returns a file in the folder of the module. */
    String file(String path) {
        return installation.folder().resolve(path).toString();
    }

    private Optional<String> install() {
        try {
            return installation.once(
                    () -> {
                        for (List<String> command : downloads) {
                            Optional<String> failure = installation.run(command);
                            if (failure.isPresent()) {
                                return failure;
                            }
                        }
                        for (List<String> command : builds) {
                            Optional<String> failure = installation.run(command);
                            if (failure.isPresent()) {
                                throw new IOException(failure.get());
                            }
                        }
                        return Optional.empty();
                    });
        } catch (IOException failure) {
            Path folder = installation.folder();
            throw new UncheckedIOException("driver in " + folder + " does not build", failure);
        }
    }
}
