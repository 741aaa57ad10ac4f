package dev.pharos.server.bootstrap.node;

import dev.pharos.server.cluster.query.PeerStoreBeginning;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.service.hold.HeldConfigs;
import dev.pharos.server.service.hold.HoldJob;
import dev.pharos.server.service.hold.StoreKnowledge;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.state.ConfigStateMachine;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the holds of configurations to the data folder and to the other members. */
record HoldFeature(NodeCore node) {
    private static final Logger LOG = LoggerFactory.getLogger(HoldFeature.class);

    void start() throws IOException {
        HeldConfigs held = node.services().holds().held();
        ConfigStateMachine configs = node.state().configs();
        Optional<StoreBeginningFile> file = node.components().storeBeginning();
        if (file.isPresent()) {
            boolean isTakeover = configs.revision() == 0 && !configs.configs().isEmpty();
            file.get()
                    .begin(node.runtime().millis(), isTakeover)
                    .ifPresent(held.store()::setBeganMillis);
        }
        node.cluster()
                .ifPresent(
                        cluster -> {
                            var peers =
                                    new PeerStoreBeginning(
                                            cluster.network(),
                                            node.view(),
                                            cluster.membership()::levelOf,
                                            new Stored(held.store(), file));
                            peers.start(node.runtime());
                            node.onClose(peers::close);
                        });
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
