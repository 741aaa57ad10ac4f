package dev.pharos.testkit.machine;

import static org.awaitility.Awaitility.await;

import java.time.Duration;

/** The clock of tests with real processes, which cannot use a virtual clock. */
public final class RealTime {
    private RealTime() {}

    /** Lets time pass, such as the duration of a fault. Never use this to wait for a result. */
    public static void pass(Duration time) {
        await().pollDelay(time).forever().until(() -> true);
    }
}
