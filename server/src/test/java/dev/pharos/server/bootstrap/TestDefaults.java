package dev.pharos.server.bootstrap;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Prepares the JVM for tests that run side by side. JUnit finds this extension by itself. */
public final class TestDefaults implements BeforeAllCallback {
    /** The default of 10 s is too short for a busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Starts the logging before any test, since other threads get substitutes while it starts. */
    public TestDefaults() {
        LoggerFactory.getILoggerFactory();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        // An exception of another thread may be that of a test that runs beside this one.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
