package dev.pharos.testkit.cluster;

import java.util.List;

/** Flags for the hundreds of JVMs that tests start, most of which end within seconds. */
public final class ShortLivedJvm {
    /** They compile little, late and once, and do not verify classes that javac has written. */
    public static final List<String> FLAGS =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:CompileThresholdScaling=5",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTReplayTraining",
                    "-XX:-BytecodeVerificationRemote");

    private ShortLivedJvm() {}
}
