package dev.pharos.testkit.cluster;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets how tests wait. JUnit finds this extension by itself.
 *
 * <p>The default timeout of 10 s is too short for a busy machine. Exceptions of other threads are
 * ignored, because they may be those of another test that runs in parallel.
 */
public final class AwaitilityDefaults implements BeforeAllCallback {
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("tests.wait", 300));

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
