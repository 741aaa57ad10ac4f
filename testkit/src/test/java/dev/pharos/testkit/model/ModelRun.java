package dev.pharos.testkit.model;

import static org.awaitility.Awaitility.await;

import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** One sequence of random steps on a new node. After each, all reads must equal the model. */
final class ModelRun {
    private static final int STEPS = 16;

    /**
     * If a dump lacks more than this many configurations, the run takes a new dump instead of
     * loading it. Otherwise the node could report removals-held, which {@code DatabaseLossTest}
     * covers.
     */
    private static final int REMOVALS_MAX = 10;

    private final Path folder;
    private final Store store;
    private final Optional<Database> database;
    private final Choices choose;

    /** Two of three runs of a store have change requests. */
    private final boolean hasReviews;

    /**
     * One of three runs also has encryption, agents, syntax checks, concurrent writes, and faults
     * of its database and its data folder.
     */
    private final boolean hasEverything;

    private final Api api;

    /** The server on the other side of links. */
    private final Api other;

    private final HurriedNode node;
    private final List<String> done = new ArrayList<>();
    private final TokenSteps tokens = new TokenSteps();
    private final RollbackSteps rollbacks;
    private Model model = new Model();

    /** The model at the time of the backup. */
    private Optional<Model> backedUp = Optional.empty();

    /** The model at the time of the dump of the database. */
    private Optional<Model> dumped = Optional.empty();

    /**
     * Kind of step.
     *
     * @param weight how often it is chosen
     * @param isDelayed whether it takes effect with the node's next comparison with the tables
     * @param action makes the step, and returns what it has done
     */
    private record Step(int weight, boolean isDelayed, Callable<String> action) {}

    ModelRun(Path folder, int port, Api other, Store store, Optional<Database> database, long seed)
            throws IOException {
        this.folder = Folders.emptied(folder);
        this.store = store;
        this.database = database;
        long kind = Math.floorMod(Store.roundOf(seed), 3);
        this.hasReviews = kind != 1;
        this.hasEverything = kind == 2;
        this.choose = new Choices(seed, hasEverything);
        this.api = new Api(port);
        this.rollbacks = new RollbackSteps(api, store, choose);
        this.other = other;
        Map<String, String> settings =
                new HashMap<>(database.map(Database::settings).orElse(Map.of()));
        if (hasEverything) {
            settings.put(
                    "pharos.encryption.key-file",
                    Files.writeString(folder.resolve("keys"), KeyFile.newKey()).toString());
        }
        this.node = new HurriedNode(folder.resolve("data"), port, settings);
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
            if (hasEverything) {
                new FeatureSteps(api, model, choose).startEncryption();
            }
            for (int i = 0; i < STEPS * (hasEverything ? 4 : hasReviews ? 2 : 1); i++) {
                Step step =
                        choose.of(
                                Stream.concat(
                                                steps(),
                                                hasEverything ? furtherSteps() : Stream.empty())
                                        .flatMap(
                                                one ->
                                                        Collections.nCopies(one.weight(), one)
                                                                .stream())
                                        .toList());
                AuditLaw audit = new AuditLaw(api);
                done.add(step.action().call());
                rollbacks.observe(model);
                // These steps replace the whole trail.
                if (done.getLast().matches("restore.*|lose the data folder")) {
                    rollbacks.doubt();
                } else {
                    audit.check();
                }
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
                        new Step(hasReviews ? 10 : 0, false, () -> rollbacks.markOrRollBack(model)),
                        new Step(hasReviews ? 45 : 0, true, reviews::advance),
                        new Step(hasReviews ? 6 : 0, true, reviews::toggleProtection)),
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

    private Stream<Step> furtherSteps() {
        FeatureSteps features = new FeatureSteps(api, model, choose);
        return Stream.concat(
                Stream.of(
                        new Step(8, false, features::changeTwoFields),
                        new Step(4, false, new EffectSteps(api, model, choose)::loseAReceiver),
                        new Step(6, false, () -> features.removeBesideGray(node)),
                        new Step(6, false, features::changeAgent),
                        new Step(
                                8,
                                false,
                                () -> new AssetSteps(api, choose, database).copy(this::restart)),
                        new Step(
                                3,
                                false,
                                () -> new LinkSteps(api, other, model, choose).copy(node)),
                        new Step(6, false, () -> tokens.toggle(api, model, choose)),
                        new Step(
                                4,
                                false,
                                () -> new RecoverySteps(api, model, choose).recover(done.size())),
                        new Step(4, true, features::toggleSyntaxCheck)),
                database.stream()
                        .map(one -> new DatabaseFaults(api, one, model, choose))
                        .flatMap(
                                faults ->
                                        Stream.of(
                                                new Step(2, true, faults::hang),
                                                        new Step(8, true, () -> dumpOrLoad(faults)),
                                                new Step(3, true, () -> loseDataFolder(faults)),
                                                        new Step(
                                                                6,
                                                                true,
                                                                () ->
                                                                        restoreBesideDatabase(
                                                                                faults)))));
    }

    private String dumpOrLoad(DatabaseFaults faults) throws IOException {
        faults.revokeUnusedRights();
        compareSoon();
        if (dumped.isEmpty() || faults.database().missingInDump() > REMOVALS_MAX) {
            faults.database().dump();
            dumped = Optional.of(model.copy());
            return "dump";
        }
        Path setAside = Folders.emptied(node.data().resolve("set-aside"));
        Model before = model;
        faults.database().loadDump();
        rollbacks.forget();
        model = before.withTablesOf(dumped.get(), hasPermissionTable());
        dumped = Optional.empty();
        done.add("load the dump");
        compareSoon();
        new DatabaseFaults(api, faults.database(), model, choose).importSetAside(setAside, before);
        return "import what was set aside";
    }

    private String loseDataFolder(DatabaseFaults faults) throws IOException, SettingException {
        faults.revokeUnusedRights();
        compareSoon();
        node.close();
        Folders.emptied(node.data());
        node.start();
        model = model.withLogOf(new Model(), hasPermissionTable());
        return "lose the data folder";
    }

    private String restoreBesideDatabase(DatabaseFaults faults)
            throws IOException, SettingException {
        if (backedUp.isEmpty()) {
            return backUpOrRestore();
        }
        faults.revokeUnusedRights();
        compareSoon();
        node.close();
        node.restore(folder.resolve("backup"), RestorePolicy.KEEP);
        node.start();
        model = model.withLogOf(backedUp.get(), hasPermissionTable());
        backedUp = Optional.empty();
        return "restore, and keep the database";
    }

    private boolean hasPermissionTable() {
        return store.tables().orElseThrow().hasPermissions();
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
        node.restore(file, RestorePolicy.REPLACE);
        if (database.isEmpty()) {
            rollbacks.forget();
        }
        dumped = Optional.empty(); // the database gets a new id, so the dump is of another database
        node.start();
        model = database.isPresent() ? model.restoredFrom(backedUp.get()) : backedUp.get();
        backedUp = Optional.empty();
        return "restore";
    }

    private void compare() {
        Reads reads = new Reads(api, store, model);
        reads.compare();
        tokens.compare(api, model);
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
                            new Reads(api, store, model).lostSafeguards();
                        });
    }
}
