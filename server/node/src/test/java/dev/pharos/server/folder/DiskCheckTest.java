package dev.pharos.server.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.Freshness;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DiskCheckTest {
    private static final Optional<Fault> FAULT =
            Optional.of(new Fault.Unavailable(Phrase.of("why"), Phrase.of("wait")));

    private static final Freshness NEVER = new Freshness(new ManualRuntime());

    private record Health(
            Optional<Fault> diskTrouble,
            Optional<Duration> slowWrite,
            Optional<Fault> whyLagging,
            Freshness freshness)
            implements MemberHealth {}

    @Test
    void catchUpIsNoFindingUnlessTheDiskCausesIt() {
        assertThat(findings(Optional.empty())).doesNotContain("writes-refused");
        assertThat(findings(FAULT)).contains("writes-refused");
    }

    @Test
    void slowDiskIsNamedAsSoonAsTheMemberKnowsIt() {
        Optional<Duration> write = Optional.of(Duration.ofMillis(700));
        assertThat(findings(new Health(FAULT, write, FAULT, NEVER)))
                .contains("disk-slow")
                .doesNotContain("writes-refused");
    }

    private static List<String> findings(Optional<Fault> diskTrouble) {
        return findings(new Health(diskTrouble, Optional.empty(), FAULT, NEVER));
    }

    private static List<String> findings(MemberHealth health) {
        return new DiskCheck(Path.of("data"), new WriteTimer(), () -> FAULT, Optional.of(health))
                .run().stream().map(Finding::name).toList();
    }
}
