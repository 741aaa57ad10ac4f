package dev.pharos.testkit.client;

import static java.util.stream.Collectors.toUnmodifiableMap;

import dev.pharos.testkit.machine.AotCache;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The official clients that Pharos is tested with: one of each generation still in use. */
public enum ClientRelease {
    /** Java, HTTP v1 and UDP push; fastjson, no login. */
    NACOS_1_1("nacos-client (Java)", "nacos-1.1/pom.xml", "<nacos.version>"),
    /** Java, HTTP v1 and UDP push; the last of the 1.x line. */
    NACOS_1_4("nacos-client (Java)", "nacos-1.4/pom.xml", "<nacos.version>"),
    /** Java, gRPC. */
    NACOS_2_5("nacos-client (Java)", "nacos-2.5/pom.xml", "<nacos.version>"),
    /** Java, gRPC; the abilities of the 3.x line. */
    NACOS_3_1("nacos-client (Java)", "nacos-3.1/pom.xml", "<nacos.version>"),
    /** JavaScript, HTTP v1 and UDP push. */
    NPM("nacos (npm)", "npm/package.json", "\"nacos\": \""),
    /** Python, HTTP v1; asks for lists instead of being pushed them. */
    PYTHON_2_0("nacos-sdk-python", "python/nacos-2.0/requirements.txt", "sdk-python=="),
    /** Python, gRPC and asyncio. */
    PYTHON_3_2("nacos-sdk-python", "python/nacos-3.2/requirements.txt", "sdk-python=="),
    /** Go, HTTP v1 and UDP push. */
    GO_1_1("nacos-sdk-go", "go/go.mod", "nacos-sdk-go v"),
    /** Go, gRPC; does not check whether a read was refused. */
    GO_2_2("nacos-sdk-go", "go/sdk22.mod", "nacos-sdk-go/v2 v"),
    /** Go, gRPC. */
    GO_2_3("nacos-sdk-go", "go/go.mod", "nacos-sdk-go/v2 v"),
    /** Rust, gRPC. */
    RUST("nacos-sdk-rust", "rust/Cargo.toml", "nacos-sdk = \"="),
    /** Java, gRPC; adds prompts and skills. */
    NACOS_3_2("nacos-client (Java)", "nacos-3.2/pom.xml", "<nacos.version>"),
    /** Java, the admin API; for operators' tools, so it has none of the others' functions. */
    MAINTAINER("maintainer client", "maintainer-3.2/pom.xml", "<nacos.version>");

    private static final String MAIN = "dev.pharos.client.driver.Driver";

    private static final Map<ClientRelease, AotCache> CLASSES =
            Stream.of(NACOS_1_1, NACOS_1_4, NACOS_2_5, NACOS_3_1)
                    .collect(
                            toUnmodifiableMap(
                                    release -> release,
                                    release ->
                                            new AotCache(
                                                    release.name(),
                                                    () ->
                                                            List.of(
                                                                    release.driver(),
                                                                    release.libraries()),
                                                    new TypicalClientRun(release))));

    private final String client;
    private final String file;
    private final String before;

    /**
     * Defines a client.
     *
     * @param client its name, as its users know it
     * @param file below {@code testkit/clients}, where its version is pinned
     * @param before text before the version there
     */
    ClientRelease(String client, String file, String before) {
        this.client = client;
        this.file = file;
        this.before = before;
    }

    /** Returns its name and version, as its users know them. */
    public String title() {
        try {
            String text = Files.readString(ClientWorkspace.clients().resolve(file));
            Matcher version = Pattern.compile(Pattern.quote(before) + "([\\w.]+)").matcher(text);
            if (!version.find()) {
                throw new IllegalStateException("no " + before + " in " + file);
            }
            return client + " " + version.group(1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Returns why this machine cannot run the client, in one line; empty when it can. Clients that
     * are not in Java are installed first.
     */
    public Optional<String> missing() {
        return switch (this) {
            case NACOS_1_1, NACOS_1_4, NACOS_2_5, NACOS_3_1, NACOS_3_2, MAINTAINER ->
                    Optional.empty();
            case NPM -> NpmClient.possible() ? Optional.empty() : Optional.of("needs node and npm");
            default -> sdk().missing();
        };
    }

    /** Returns whether this machine can run the client. */
    public boolean possible() {
        return missing().isEmpty();
    }

    /** Returns whether most or all of its tests run only with {@code --clients}. */
    public boolean isOptional() {
        return compareTo(NPM) > 0;
    }

    /** Returns whether it keeps a connection, with which its instances end. */
    public boolean grpc() {
        return switch (this) {
            case NACOS_2_5, NACOS_3_1, NACOS_3_2, PYTHON_3_2, GO_2_2, GO_2_3, RUST -> true;
            case NACOS_1_1, NACOS_1_4, NPM, PYTHON_2_0, GO_1_1, MAINTAINER -> false;
        };
    }

    /**
     * Returns the text that its log contains when the server has pushed the instances of a service.
     */
    public String pushedLog() {
        return switch (this) {
            case NACOS_1_1, NACOS_1_4, NPM -> "received push data";
            case NACOS_2_5, NACOS_3_1, NACOS_3_2, RUST -> "NotifySubscriberRequest";
            case PYTHON_2_0 -> "[list-naming-instance]"; // it receives no pushes
            case PYTHON_3_2 -> "received naming push service info";
            case GO_1_1 -> "receive push";
            case GO_2_2, GO_2_3 -> "naming push response success";
            case MAINTAINER -> throw new IllegalStateException(this + " does not subscribe");
        };
    }

    /**
     * Returns whether it notifies subscribers when the last instance has gone; the npm client
     * ignores empty lists.
     */
    public boolean notifiesOfEmptyLists() {
        return this != NPM;
    }

    /** Returns whether it notifies listeners when a configuration was removed. */
    public boolean notifiesOfRemovals() {
        return this != RUST;
    }

    /**
     * Returns whether it reconnects when the server asks for that without naming another server.
     */
    public boolean obeysResets() {
        return this == NACOS_2_5 || this == NACOS_3_1 || this == NACOS_3_2;
    }

    /**
     * Returns the time in which it must have notified a listener of a changed configuration. For
     * HTTP clients that is shorter than a long poll, whose end would hide a lost notification. The
     * Rust SDK ignores the response to its first listen request, and repeats it after a minute.
     */
    Duration notifiesWithin() {
        return switch (this) {
            case NACOS_1_1, NACOS_1_4, NPM, PYTHON_2_0, GO_1_1, MAINTAINER ->
                    Duration.ofSeconds(25);
            case NACOS_2_5, NACOS_3_1, NACOS_3_2, PYTHON_3_2, GO_2_2, GO_2_3 ->
                    Duration.ofMinutes(1);
            case RUST -> Duration.ofSeconds(90);
        };
    }

    /**
     * Returns the command that starts its driver. Fails: when the client is not installed.
     *
     * @param home folder for the files of the client
     * @param flags further JVM flags of a Java client
     */
    List<String> command(Path home, List<String> flags) {
        return switch (this) {
            case NACOS_1_1, NACOS_1_4, NACOS_2_5, NACOS_3_1, NACOS_3_2, MAINTAINER ->
                    java(home, flags);
            case NPM -> List.of("node", NpmClient.prepared().resolve("driver.js").toString());
            case PYTHON_2_0 -> python("nacos-2.0", "sync");
            case PYTHON_3_2 -> python("nacos-3.2", "async");
            case GO_1_1 -> List.of(sdk().file("target/sdk1"));
            case GO_2_2 -> List.of(sdk().file("target/sdk22"));
            case GO_2_3 -> List.of(sdk().file("target/sdk2"));
            case RUST -> List.of(sdk().file("target/debug/nacos-client"));
        };
    }

    /** Returns the JVM flags for its class cache, if it has one. Thread: may block. */
    List<String> cacheFlags() {
        return Optional.ofNullable(CLASSES.get(this)).map(AotCache::flags).orElse(List.of());
    }

    private SdkBuild sdk() {
        return switch (this) {
            case PYTHON_2_0 -> SdkBuild.pythonSync();
            case PYTHON_3_2 -> SdkBuild.pythonAsync();
            case GO_1_1, GO_2_3 -> SdkBuild.go();
            case GO_2_2 -> SdkBuild.go22();
            case RUST -> SdkBuild.rust();
            default -> throw new IllegalStateException(this + " is not an SDK of its own build");
        };
    }

    private List<String> python(String version, String kind) {
        String interpreter = sdk().file("target/" + version + "/bin/python");
        String compiled = "-Xpycache_prefix=" + sdk().file("target/compiled");
        return List.of(interpreter, compiled, sdk().file("driver.py"), kind);
    }

    private Path driver() {
        return libraries().resolveSibling(Path.of(file).getName(0) + "-0.jar");
    }

    private Path libraries() {
        return ClientWorkspace.clients().resolve(file).resolveSibling("target/lib");
    }

    private List<String> java(Path home, List<String> flags) {
        Path driver = driver();
        if (!Files.exists(driver)) {
            throw new IllegalStateException(
                    "no driver "
                            + driver
                            + " (expected: the modules below testkit/clients"
                            + " built before, as a build of the whole project does;"
                            + " the newest ones need -Pclients)");
        }
        List<String> command = new ArrayList<>(JvmFlags.java("64m"));
        command.addAll(flags);
        command.add("-Duser.home=" + home);
        command.add("-DJM.SNAPSHOT.PATH=" + home);
        command.add("-DJM.LOG.PATH=" + home.resolve("logs"));
        command.add("-Dcom.alibaba.nacos.client.naming.local.ip=127.0.0.1"); // receives UDP pushes
        command.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
        command.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
        command.addAll(List.of("-cp", driver + ":" + libraries() + "/*", MAIN));
        return command;
    }
}
