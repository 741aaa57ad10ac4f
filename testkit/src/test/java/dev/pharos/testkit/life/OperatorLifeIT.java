package dev.pharos.testkit.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.IsolatedNode;
import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.compatibility.EarlierRelease;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The model test of an operator's life: whatever happens to the machines, the printed remedies lead
 * to a healthy cluster with every acknowledged write that a surviving disk holds. {@code
 * testkit/README.md} lists the properties that select the seeds.
 */
final class OperatorLifeIT {
    private static final Path FOLDER = Path.of("target", "operator-life").toAbsolutePath();
    private static final int EVENTS = 2;
    private static final List<Long> SEEDS_OF_CI = List.of(16L, 22L, 25L);

    @BeforeAll
    static void needsNamespaces() {
        Assumptions.assumeTrue(IsolatedNode.possible(), "no right to create network namespaces");
        Tools.require("nft");
        Tools.require("mariadbd");
    }

    @Test
    @RunsRemedy({FindingKind.NOT_FOUNDED, FindingKind.NO_MAJORITY, FindingKind.MAJORITY_WIPED})
    void remediesLoseNothing() throws Exception {
        String release = System.getProperty("release", "");
        ServerBuild build =
                release.isEmpty()
                        ? ServerBuild.current()
                        : EarlierRelease.valueOf(release.toUpperCase(Locale.ROOT)).build();
        List<Long> seeds = chosenSeeds().orElse(SEEDS_OF_CI);
        int events = Integer.getInteger("events", EVENTS);

        Path folder = FOLDER.resolve(release.isEmpty() ? "seeds" : release);
        Collection<Lives.Result> results = Lives.run(folder, build, seeds, events).values();

        String failures =
                results.stream()
                        .filter(result -> !result.faults().isEmpty())
                        .map(Lives.Result::story)
                        .collect(Collectors.joining("\n\n"));
        assertThat(failures)
                .withFailMessage("%s%n%nRepeat one seed with -Dseed=N.", failures)
                .isEmpty();
        if (chosenSeeds().isEmpty()) {
            assertThat(results.stream().map(Lives.Result::story).collect(Collectors.joining()))
                    .as("the commands that the seeds of CI must run")
                    .contains(
                            "doctor: not-founded", "doctor: no-majority", "doctor: majority-wiped")
                    .contains("cluster form --without", "cluster recover");
        }
    }

    /** Shows that the model finds real faults. */
    @Test
    @Tag("all")
    void findsTheFaultsOfRelease060() throws Exception {
        Assumptions.assumeTrue(chosenSeeds().isEmpty(), "other seeds are chosen");
        Map<Long, Fault> expected =
                Map.of(
                        // The recovery from a lost majority drops writes that the survivor has.
                        82L, Fault.LOST_WRITE,
                        // The advice forms an empty cluster beside a standalone node with data.
                        47L, Fault.NOT_FOUND,
                        // Running nodes behind closed peer ports are told to start each other.
                        78L, Fault.CALLED_MISSING,
                        // Nodes without volumes wait for a cluster that no longer exists.
                        5L, Fault.NOT_HEALED,
                        // The old address of a node stays as a dead member.
                        61L, Fault.NOT_HEALED);
        List<Long> seeds = List.copyOf(expected.keySet());

        Map<Long, Lives.Result> results =
                Lives.run(FOLDER.resolve("0.6.0"), EarlierRelease.SIXTH.build(), seeds, 1);

        assertThat(results)
                .allSatisfy(
                        (seed, result) ->
                                assertThat(result.faults())
                                        .as(result.story())
                                        .contains(expected.get(seed)));
    }

    private static Optional<List<Long>> chosenSeeds() {
        if (System.getProperty("seed") == null && System.getProperty("seeds") == null) {
            return Optional.empty();
        }
        return Optional.of(
                Stream.of(System.getProperty("seed", "1").split(",", -1))
                        .map(Long::valueOf)
                        .flatMap(
                                first ->
                                        LongStream.range(first, first + Long.getLong("seeds", 1))
                                                .boxed())
                        .toList());
    }
}
