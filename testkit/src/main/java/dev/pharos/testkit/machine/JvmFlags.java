package dev.pharos.testkit.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Flags that save CPU time in the JVMs that tests start, which live for seconds. */
public final class JvmFlags {
    public static final List<String> SHORT_LIVED =
            List.of(
                    // Compiling costs more than it gains, except for the hottest methods.
                    "-XX:TieredStopAtLevel=1",
                    "-XX:CompileThresholdScaling=10",
                    // A class cache at its own address is mapped; at a random one it is copied.
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:ArchiveRelocationMode=0");

    private JvmFlags() {}

    /** Returns {@link #SHORT_LIVED} as the value of an environment variable. */
    public static String shortLived() {
        return String.join(" ", SHORT_LIVED);
    }

    /** Returns the command of this JDK's {@code java} with these flags, and a heap of this size. */
    public static List<String> java(String heap) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SHORT_LIVED);
        command.addAll(List.of("-Xmx" + heap, "-XX:+UseSerialGC", "-XX:-UsePerfData"));
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("--sun-misc-unsafe-memory-access=allow");

        return command;
    }
}
