package dev.pharos.server.bootstrap.node;

import dev.pharos.server.cluster.query.PeerStoreBeginning;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.push.PendingListeners;
import dev.pharos.server.service.hold.HeldConfigs;
import dev.pharos.server.service.hold.HoldJob;
import dev.pharos.server.service.hold.StoreKnowledge;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.state.ConfigStateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the holds of configurations to the data folder and to the other members. */
record HoldFeature(NodeCore node) {
    private static final Logger LOG = LoggerFactory.getLogger(HoldFeature.class);

    /** The interval at which a new node checks whether it has loaded its database. */
    private static final Duration LOAD_CHECK = Duration.ofMillis(250);

    void start() throws IOException {
        HeldConfigs held = node.services().holds().held();
        ConfigStateMachine configs = node.state().configs();
        Optional<StoreBeginningFile> file = node.components().storeBeginning();
        boolean hasDatabase = node.log().database().isPresent();
        if (hasDatabase && file.isPresent() && file.get().isEmpty()) {
            // Listeners are protected until the database shows whether it is empty.
            held.store().setBeganMillis(node.runtime().millis());
            var timer = new RepeatingTimer();
            node.onClose(timer::close);
            if (!beginIfLoaded(file.get())) {
                timer.start(
                        node.runtime(),
                        LOAD_CHECK,
                        node.runtime().tasks(),
                        () -> retry(file.get(), timer));
            }
        } else {
            begin(file);
        }
        PendingListeners pending = node.dispatcher().pendingListeners();
        var watch =
                FindingWatch.start(
                        node.runtime(), node.findings(), 1, pending::findings, pending::isEmpty);
        node.onClose(watch::close);
        var job =
                new HoldJob(
                        node.runtime(),
                        held,
                        new HoldJob.Dependencies(
                                node.log().services(),
                                configs,
                                node.dispatcher(),
                                node.view()::isLeading,
                                node.findings(),
                                SettingKeys.HOLD_TIME.name()));
        job.start();
        node.onClose(job::close);
    }

    private void retry(StoreBeginningFile file, RepeatingTimer timer) {
        try {
            if (beginIfLoaded(file)) {
                timer.close();
            }
        } catch (IOException e) {
            LOG.debug("cannot save when the store began: {}", e.getMessage());
        }
    }

    /** If the database has configurations, the store counts as intact, even with a new folder. */
    private boolean beginIfLoaded(StoreBeginningFile file) throws IOException {
        ConfigStateMachine configs = node.state().configs();
        if (configs.catchUpStatus().whyUnreadable().isPresent()) {
            return false;
        }
        if (configs.configs().isEmpty()) {
            file.write(node.services().holds().held().store().beganMillis());
        } else {
            file.markIntact(node.runtime().millis());
        }
        begin(Optional.of(file));
        return true;
    }

    /** Reads the beginning from the file, and then agrees on it with the other members. */
    private void begin(Optional<StoreBeginningFile> file) throws IOException {
        StoreKnowledge store = node.services().holds().held().store();
        if (file.isPresent()) {
            store.setBeganMillis(file.get().begin(node.runtime().millis()));
            store.setJoinedMillis(file.get().intactMillis());
        }
        node.cluster()
                .ifPresent(
                        cluster -> {
                            var peers =
                                    new PeerStoreBeginning(
                                            cluster.network(),
                                            node.view(),
                                            new Stored(store, file));
                            peers.start(node.runtime());
                            node.onClose(peers::close);
                        });
    }

    private record Stored(StoreKnowledge store, Optional<StoreBeginningFile> file)
            implements PeerStoreBeginning.Beginning {
        @Override
        public long millis() {
            return store.beganMillis();
        }

        @Override
        public void merge(long millis) {
            if (millis >= store.beganMillis()) {
                return;
            }
            store.setBeganMillis(millis);
            try {
                file.orElseThrow().write(millis);
            } catch (IOException e) {
                LOG.info(
                        "cannot save when the store began, so the next start asks the"
                                + " members again: {}",
                        e.getMessage());
            }
        }
    }
}
