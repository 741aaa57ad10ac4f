package dev.pharos.server.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code port.Findings}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(FindingsContract.Kind.class)
final class FindingsContract {
    private static final FindingKind FULL = FindingKind.CERTIFICATE_UNUSABLE;
    private static final FindingKind OPEN = FindingKind.CONSOLE_PORT;
    private static final int ROOMS = 4;
    private static final int EACH = 1_000;

    enum Kind {
        DOCTOR;

        Findings open() {
            return switch (this) {
                case DOCTOR -> new FindingRegistry();
            };
        }
    }

    private final Findings findings;

    FindingsContract(Kind kind) {
        this.findings = kind.open();
    }

    @Test
    void keepsAFindingUntilItIsWithdrawn() {
        Finding open = finding(OPEN, "a");
        Finding full = finding(FULL, "b");
        findings.report(open);
        findings.report(full);
        assertThat(findings.now()).containsExactly(full, open);

        findings.withdraw(OPEN, "a");
        assertThat(findings.now()).containsExactly(full);
        findings.report(open);
        assertThat(findings.now()).as("again").containsExactly(full, open);
    }

    @Test
    void replacesAFindingWithTheSameNameAndPlace() {
        findings.report(finding(FULL, "a"));
        Finding newer = FULL.at("a").with("reason", "still");
        findings.report(newer);
        findings.report(finding(FULL, "b"));

        assertThat(findings.now())
                .containsExactly(newer.withSince(Instant.EPOCH), finding(FULL, "b"));
        findings.withdraw(FULL, "c");
        findings.withdraw(OPEN, "a");
        assertThat(findings.now()).as("only other findings were withdrawn").hasSize(2);
    }

    @Test
    void limitsTheNumberOfFindings() {
        for (int i = 0; i < 10 * EACH; i++) {
            findings.report(finding(FULL, "disk " + i));
        }
        List<Finding> kept = findings.now();
        assertThat(kept).isNotEmpty().hasSizeLessThan(EACH);

        kept.forEach(one -> findings.withdraw(one.kind(), one.place()));
        findings.report(finding(FULL, "one more"));
        assertThat(findings.now()).containsExactly(finding(FULL, "one more"));
    }

    @Test
    void allowsConcurrentReports() {
        List<CompletableFuture<Void>> rooms = new ArrayList<>();
        for (int i = 0; i < ROOMS; i++) {
            String room = "room " + i;
            rooms.add(CompletableFuture.runAsync(() -> reportAndWithdraw(room)));
        }
        rooms.forEach(CompletableFuture::join);

        assertThat(findings.now()).hasSize(ROOMS);
    }

    private void reportAndWithdraw(String room) {
        for (int i = 0; i < EACH; i++) {
            findings.report(finding(FULL, room));
            findings.withdraw(FULL, room);
        }
        findings.report(finding(FULL, room));
    }

    private static Finding finding(FindingKind kind, String place) {
        return kind.at(place).with("reason", "it is so").withSince(Instant.EPOCH);
    }
}
