package dev.pharos.testkit.cluster;

/**
 * Number of times that a test repeats a fault: few in every run, more with {@code --all} and {@code
 * --faults}.
 */
public final class Repetitions {
    private Repetitions() {}

    /** Returns the number for this run. */
    public static int of(int few, int many) {
        return Boolean.getBoolean("tests.long") ? many : few;
    }
}
