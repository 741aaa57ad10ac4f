package dev.pharos.testkit.cluster;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The classes that a node runs from.
 *
 * @param main the class that starts a node
 * @param limitsNetworks whether the build has the settings for allowed networks. Only the first two
 *     releases lack them, so tests of those releases must register only loopback addresses.
 */
public record ServerBuild(String classpath, String main, boolean limitsNetworks) {
    private static final Pattern OF_TESTS = Pattern.compile("testkit|test-classes|-tests\\.jar");

    public ServerBuild(String classpath, String main) {
        this(classpath, main, true);
    }

    /** Returns the build under test: this process's classpath without tests and the testkit. */
    public static ServerBuild current() {
        String own =
                Optional.ofNullable(System.getProperty("surefire.test.class.path"))
                        .orElseGet(() -> System.getProperty("java.class.path"));
        return new ServerBuild(
                Arrays.stream(own.split(File.pathSeparator))
                        .filter(entry -> !OF_TESTS.matcher(entry).find())
                        .collect(Collectors.joining(File.pathSeparator)),
                "dev.pharos.server.bootstrap.Main");
    }

    /** Returns the jars and folders of the classpath. */
    List<Path> entries() {
        return Arrays.stream(classpath.split(File.pathSeparator)).map(Path::of).toList();
    }
}
