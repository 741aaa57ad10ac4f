package dev.pharos.testkit.link;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.cluster.Repetitions;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays a whole move. Applications and operators act on both sides of a link in a random order,
 * while the line is cut and the servers restart. The models require that everything ends as they
 * intended, and the {@link Judge} requires that the status tells the truth.
 *
 * <p>See {@link LinkedPair} for running this test against a Nacos 2. If that server requires
 * logins, give the password of {@code nacos} with {@code -Dlink.password=…}. {@code -Dseeds=N} runs
 * several seeds, beginning with {@code -Dseed}. Each run writes its steps to {@code
 * target/link-laws}.
 */
@Execution(ExecutionMode.CONCURRENT)
final class LinkLaws {
    private static final long SEED = Long.getLong("seed", 46);
    private static final int ROUNDS = Integer.getInteger("rounds", Repetitions.of(1, 10));
    private static final String PASSWORD = System.getProperty("link.password", "");

    @TempDir private Path folder;

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + Integer.getInteger("seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMoveKeepsBothPromises(long seed) throws Exception {
        play(seed, false, LinkedPair.isOtherPharos() ? "a-long-password" : PASSWORD, Map.of());
    }

    @Test
    @Tag("all")
    void overHttp() throws Exception {
        assumeTrue(LinkedPair.isOtherPharos(), "a Nacos 2 is linked over gRPC");
        play(SEED + 1000, true, "", Map.of());
    }

    @Test
    @Tag("all")
    void withADatabase() throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("database"))) {
            NacosDatabase.create(server);
            play(SEED + 2000, false, PASSWORD, LinkedPair.settingsOf(server));
        }
    }

    private void play(long seed, boolean isHttp, String password, Map<String, String> settings)
            throws Exception {
        Path log = Files.createDirectories(Path.of("target", "link-laws")).resolve(seed + ".txt");
        try (Move move = new Move(folder, seed, isHttp, password, settings)) {
            try {
                move.begin();
                for (int round = 0; round < ROUNDS; round++) {
                    move.instances.addAddresses();
                    for (Executable action : shuffledActions(move)) {
                        action.execute();
                    }
                    move.settle();
                }
                finish(move);
                move.log("passed");
            } catch (Throwable failure) {
                move.log("FAILED: %s%n%s", failure, move.pair.pharos("link", "status").text());
                throw new AssertionError(
                        "seed "
                                + seed
                                + " failed after these steps:\n"
                                + String.join("\n", move.steps()),
                        failure);
            } finally {
                Files.write(log, move.steps());
            }
        }
    }

    /** Returns the actions of one round. Each kind of action occurs in each round. */
    private static List<Executable> shuffledActions(Move move) {
        InstanceModel instances = move.instances;
        ConfigModel configs = move.configs;
        List<Executable> all = new ArrayList<>();
        add(all, 24, instances::changeApplication);
        add(all, 4, instances::moveApplication, instances::changePersistent);
        add(all, 3, instances::editOriginal, () -> instances.editCopy(_ -> true, () -> {}));
        add(all, 2, instances::deleteCopy, instances::changeSettings);
        add(all, 1, move::editCopyDuringCut);
        add(all, 12, configs::changeContent);
        add(all, 5, configs::changeGray);
        add(all, 2, () -> configs.changeDetails(move.anySide()));

        add(all, 1, configs::removeAtTarget, configs::overwrite);
        add(all, 1, configs::turn, configs::stopEncryption, move::importData, move::importAccounts);
        add(all, 2, move.accounts::setPasswordThere, move.accounts::grantThere);
        add(all, 1, move.accounts::setPasswordHere, () -> move.restart(move.anySide()));
        add(all, 2, move::cut, move::repair);
        Collections.shuffle(all, move.random);
        // The first applications start early, so that operators find something to edit.
        all.addAll(0, Collections.nCopies(6, instances::changeApplication));
        return all;
    }

    private static void add(List<Executable> all, int times, Executable... actions) {
        List.of(actions).forEach(action -> all.addAll(Collections.nCopies(times, action)));
    }

    /** Ends the move. Somebody still changes the other side after the move was first finished. */
    private static void finish(Move move) {
        if (move.random.nextInt(3) == 0) {
            move.configs.turn();
            move.configs.changeContent();
        }
        move.instances.leaveOtherSide();
        move.configs.stopOwnGrays();
        move.settle();
        move.followChecklist();
        move.pick(
                        List.<Runnable>of(
                                move.accounts::setPasswordThere,
                                move.accounts::grantThere,
                                move.configs::startLateGray))
                .run();
        move.followChecklist();
        move.switchOff();
    }
}
