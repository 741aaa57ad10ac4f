package dev.pharos.server.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pharos.server.spi.finding.FindingKind;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated
final class FindingRegistryTest {
    @Test
    void logsAFindingOnceAndKeepsItsBeginning() {
        Logger logger = (Logger) LoggerFactory.getLogger(FindingRegistry.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            FindingRegistry findings = new FindingRegistry();
            findings.report(FindingKind.INSTANCES_NOT_CHECKED.at("key").with("count", 1));
            Instant since = findings.now().getFirst().since().orElseThrow();
            findings.report(FindingKind.INSTANCES_NOT_CHECKED.at("key").with("count", 2));

            assertThat(findings.now())
                    .containsExactly(
                            FindingKind.INSTANCES_NOT_CHECKED
                                    .at("key")
                                    .with("count", 2)
                                    .withSince(since));
            assertThat(lines.list)
                    .singleElement()
                    .asString()
                    .contains("finding=instances-not-checked");
        } finally {
            logger.detachAppender(lines);
        }
    }
}
