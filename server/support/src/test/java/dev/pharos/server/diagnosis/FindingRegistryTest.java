package dev.pharos.server.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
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

    @Test
    void warnsOfAMissingNodeOnlyIfItIsStillMissingAfterTheStart() {
        Logger logger = (Logger) LoggerFactory.getLogger(FindingRegistry.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        Supplier<List<String>> warnings =
                () ->
                        lines.list.stream()
                                .filter(line -> line.getLevel() == Level.WARN)
                                .map(ILoggingEvent::getFormattedMessage)
                                .toList();
        try {
            ManualRuntime runtime = new ManualRuntime();
            FindingRegistry findings = FindingRegistry.ofStartingNode(runtime);
            findings.report(FindingKind.ENTRY_REFUSED.at("late:1"));
            findings.report(FindingKind.ENTRY_REFUSED.at("missing:1"));
            findings.report(FindingKind.INSTANCES_NOT_CHECKED.at("key").with("count", 1));
            assertThat(findings.now()).hasSize(3);
            assertThat(warnings.get()).singleElement().asString().contains("not-checked");

            findings.withdraw(FindingKind.ENTRY_REFUSED, "late:1");
            runtime.pass(FindingRegistry.START_GRACE.plusSeconds(1));
            assertThat(warnings.get()).hasSize(2).last().asString().contains("missing:1");
            findings.report(FindingKind.ENTRY_REFUSED.at("late:1"));
            assertThat(warnings.get()).hasSize(3);
        } finally {
            logger.detachAppender(lines);
        }
    }
}
