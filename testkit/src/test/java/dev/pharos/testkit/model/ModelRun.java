package dev.pharos.testkit.model;

import static org.awaitility.Awaitility.await;

import dev.pharos.server.settings.SettingException;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** One sequence of random steps on a new node. After each, all reads must equal the model. */
final class ModelRun {
    private static final int STEPS = 16;

    private final Path folder;
    private final Store store;
    private final Optional<Database> database;
    private final Choices choose;

    /** Every other run of a store also has change requests. */
    private final boolean hasReviews;

    private final Api api;
    private final HurriedNode node;
    private final List<String> done = new ArrayList<>();
    private Model model = new Model();

    /** The model at the time of the backup. */
    private Optional<Model> backedUp = Optional.empty();

    /**
     * Kind of step.
     *
     * @param weight how often it is chosen
     * @param isDelayed whether it takes effect with the node's next comparison with the tables
     * @param action makes the step, and returns what it has done
     */
    private record Step(int weight, boolean isDelayed, Callable<String> action) {}

    ModelRun(Path folder, int port, Store store, Optional<Database> database, long seed)
            throws SettingException {
        this.folder = Folders.emptied(folder);
        this.store = store;
        this.database = database;
        this.choose = new Choices(seed);
        this.hasReviews = seed / Store.values().length % 2 == 0;
        this.api = new Api(port);
        this.node =
                new HurriedNode(
                        folder.resolve("data"),
                        port,
                        database.map(Database::settings).orElse(Map.of()));
    }

    /** Returns the steps so far. */
    List<String> done() {
        return done;
    }

    void run() throws Exception {
        database.ifPresent(Database::clear);
        database.ifPresent(one -> new SqlSteps(one, store, model, choose).prepare());
        try (node) {
            node.start();
            compareSoon();
            for (int i = 0; i < (hasReviews ? 2 * STEPS : STEPS); i++) {
                Step step =
                        choose.of(
                                steps().flatMap(
                                                one ->
                                                        Collections.nCopies(one.weight(), one)
                                                                .stream())
                                        .toList());
                done.add(step.action().call());
                if (step.isDelayed() && database.isPresent()) {
                    compareSoon();
                } else {
                    compare();
                }
            }
        }
    }

    private Stream<Step> steps() {
        ApiSteps calls = new ApiSteps(api, model, choose);
        ReviewSteps reviews = new ReviewSteps(api, model, choose);
        return Stream.concat(
                Stream.of(
                        new Step(12, false, calls::publish),
                        new Step(5, false, calls::publishGray),
                        new Step(3, false, calls::remove),
                        new Step(2, false, calls::removeGray),
                        new Step(3, false, calls::copy),
                        new Step(3, false, calls::importZip),
                        new Step(2, false, calls::exportAndImport),
                        new Step(3, false, calls::changeNamespace),
                        new Step(3, true, calls::changeAccounts),
                        new Step(3, false, this::restart),
                        new Step(4, true, this::backUpOrRestore),
                        new Step(hasReviews ? 45 : 0, true, reviews::advance),
                        new Step(hasReviews ? 6 : 0, false, reviews::toggleProtection)),
                database.stream()
                        .map(one -> new SqlSteps(one, store, model, choose))
                        .flatMap(
                                sql ->
                                        Stream.of(
                                                new Step(5, true, sql::publish),
                                                new Step(2, true, sql::remove),
                                                new Step(1, true, sql::removeGrays),
                                                new Step(1, true, sql::changeNamespace),
                                                new Step(2, true, sql::changeAccounts))));
    }

    private String restart() throws IOException, SettingException {
        node.close();
        node.start();
        return "restart";
    }

    private String backUpOrRestore() throws IOException, SettingException {
        Path file = folder.resolve("backup");
        if (backedUp.isEmpty()) {
            Files.write(file, new ApiSteps(api, model, choose).backup());
            backedUp = Optional.of(model.copy());
            return "back up";
        }
        node.close();
        node.restore(file);
        node.start();
        model = database.isPresent() ? model.restoredFrom(backedUp.get()) : backedUp.get();
        backedUp = Optional.empty();
        return "restore";
    }

    private void compare() {
        Reads reads = new Reads(api, store, model);
        reads.compare();
        database.ifPresent(reads::compare);
    }

    private void compareSoon() {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(
                        () -> {
                            node.hurry(10);
                            compare();
                        });
    }
}
