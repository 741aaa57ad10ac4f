package dev.pharos.server.bootstrap;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.EncodedValue;
import dev.pharos.server.spi.FindingKind;
import dev.pharos.server.spi.Findings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Phrase;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports configurations named {@code cipher-…} that have no data key. A Nacos with a plugin
 * encrypts them, so their owners believe that they are encrypted. It looks at the state, so that
 * all nodes report them, however they arrived, until they are gone.
 *
 * <p>Thread: one check at a time.
 */
final class ClearTextCheck {
    private static final String PREFIX = "cipher-";
    private static final Phrase EXAMPLE =
            new Phrase("{count}, such as {name}", "{count} 个，例如 {name}");
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final NodeRuntime runtime;
    private final ConfigStateMachine configs;
    private final Findings findings;
    private final boolean showsName;
    private long seenRevision = -1;
    private boolean wasChanging;

    /** {@code showsName}: whether anybody may read configurations, as anybody may read findings. */
    ClearTextCheck(
            NodeRuntime runtime, ConfigStateMachine configs, Findings findings, boolean showsName) {
        this.runtime = runtime;
        this.configs = configs;
        this.findings = findings;
        this.showsName = showsName;
    }

    void start() {
        runtime.after(INTERVAL, runtime.tasks(), this::check);
    }

    private void check() {
        long revision = configs.revision();
        boolean isChanging = revision != seenRevision;
        // A revision is published before its views, so the last one is looked at twice.
        if (isChanging || wasChanging) {
            report(
                    configs.configs().stream()
                            .map(EncodedValue::value)
                            .filter(ClearTextCheck::isInClear)
                            .map(ConfigView::key)
                            .toList());
        }
        seenRevision = revision;
        wasChanging = isChanging;
        start();
    }

    private static boolean isInClear(ConfigView view) {
        return view.key().dataId().startsWith(PREFIX)
                && Stream.concat(
                                view.formal().stream().map(Configuration::content),
                                view.grays().stream().map(GrayRelease::content))
                        .map(ConfigContent::encryptedKey)
                        .anyMatch(String::isEmpty);
    }

    private void report(List<ConfigKey> inClear) {
        if (inClear.isEmpty()) {
            findings.withdraw(FindingKind.CIPHER_IN_CLEAR, PREFIX + "*");
            return;
        }
        findings.report(
                FindingKind.CIPHER_IN_CLEAR.at(
                        PREFIX + "*",
                        showsName
                                ? EXAMPLE.with(inClear.size(), inClear.getFirst())
                                : inClear.size()));
    }
}
