package dev.pharos.server.service.encryption;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.encryption.EncryptionCommand;
import dev.pharos.core.encryption.EncryptionCommand.Advance;
import dev.pharos.core.encryption.EncryptionCommand.Report;
import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.encryption.EncryptionView.NodeKeys;
import dev.pharos.core.encryption.EncryptionView.Phase;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.store.ContentStore;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's part of a conversion, which encrypts or decrypts the stored contents.
 *
 * <p>A conversion has several phases. In each phase, every node first reports which keys it has.
 * When all nodes have reported, the leader does the work of that phase and starts the next phase.
 * The progress is stored in the replicated log, so a new leader can continue. Steps run one at a
 * time, and may block.
 */
public final class EncryptionWorker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EncryptionWorker.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

    /**
     * The maximum number of passes over the stored contents. If the last pass still finds
     * unconverted contents, an error is reported.
     */
    private static final int PASSES_MAX = 5;

    private static final Phrase LEFT_OUT =
            new Phrase(
                    "some versions were not converted, because they are damaged or too large, or"
                            + " their key is missing: {names}. If a key is missing, add it to the"
                            + " key file. If a version is damaged or too large, publish its"
                            + " configuration again, and wait until the old version expires from"
                            + " the history. Then run your pharos encryption command again");

    private final EncryptionService service;

    private final List<ContentStore> stores;
    private volatile boolean closed;
    private String lastFailure = "";

    public EncryptionWorker(EncryptionService service, List<ContentStore> stores) {
        this.service = service;
        this.stores = stores;
    }

    public void start() {
        schedule(INTERVAL);
    }

    @Override
    public void close() {
        closed = true;
    }

    private void schedule(Duration pause) {
        service.runtime().afterAbout(pause, service.runtime().tasks(), this::run);
    }

    private void run() {
        if (!closed) {
            schedule(attemptStep() ? INTERVAL : AFTER_FAILURE);
        }
    }

    private boolean attemptStep() {
        try {
            step();
            lastFailure = "";
            return true;
        } catch (FaultException e) {
            if (!closed && !e.fault().message().equals(lastFailure)) {
                lastFailure = e.fault().message();
                LOG.warn(
                        "the conversion of encrypted configurations (cipher-*) has failed and will"
                                + " be retried: {}",
                        lastFailure);
            }
            return false;
        }
    }

    private void step() {
        if (service.keys().read()) {
            LOG.info("loaded the encryption keys {}", service.keys().ids());
            await(service.configs().decryptWith(service.keys()));
        }
        EncryptionView view = service.state().view();
        if (view.round() == 0 || service.state().isUnreadable()) {
            return;
        }
        ClusterView.Cluster cluster = service.cluster().now();
        var own = new NodeKeys(cluster.self(), service.keys().ids());
        if (!view.reports().contains(own)) {
            if (view.phase() == Phase.ERASING) {
                stores.forEach(ContentStore::eraseReplaced);
            }
            append(new Report(view.round(), own));
        } else if (cluster.isLeading() && service.silentNodes(view).isEmpty()) {
            lead(view);
        }
    }

    /** Returns the problem of the last conversion. */
    public static Phrase troubleOf(EncryptionView view) {
        return ForeignText.ofStored(view.trouble());
    }

    private void lead(EncryptionView view) {
        if (view.phase() == Phase.ERASING) {
            append(new Advance(view.round(), Phase.DONE, view.trouble()));
            LOG.info(
                    "finished encrypting or decrypting the configurations named cipher-*: key={}",
                    view.key().isEmpty() ? "none" : view.key());
        } else if (view.phase() == Phase.CONVERTING) {
            try {
                append(new Advance(view.round(), Phase.ERASING, convert(view.key())));
            } catch (FaultException e) {
                if (!e.fault().message().equals(troubleOf(view).english())) {
                    append(
                            new Advance(
                                    view.round(), Phase.CONVERTING, e.fault().phrase().encode()));
                }
                throw e;
            }
        }
    }

    /**
     * Converts the contents in every {@link ContentStore}. Returns the code of a message about the
     * skipped configurations, or an empty string.
     *
     * <p>One pass visits the stores one after the other, while the cluster keeps running. In that
     * time, unconverted content may be copied into a store that the pass has already visited. So
     * passes are repeated until a pass finds nothing to convert.
     */
    private String convert(String key) {
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            int replaced = 0;
            Set<ConfigKey> leftOut = new TreeSet<>();
            for (ContentStore store : stores) {
                Conversion conversion = new Conversion(store, service.keys(), key);
                replaced += conversion.run();
                leftOut.addAll(conversion.leftOut());
            }
            if (replaced == 0) {
                return leftOut.isEmpty()
                        ? ""
                        : LEFT_OUT.with("names", ConfigKey.briefPhrase(List.copyOf(leftOut)))
                                .encode();
            }
            LOG.info(
                    "encrypted or decrypted a batch of configurations named cipher-*: contents={}",
                    replaced);
        }
        throw FaultException.unavailable(
                new Phrase(
                        "Pharos cannot finish encrypting or decrypting, because another program"
                                + " keeps writing these configurations"),
                new Phrase(
                        "stop any Nacos server or SQL job that writes configurations named"
                                + " cipher-*"));
    }

    private void append(EncryptionCommand command) {
        await(service.commands().log().append(command));
    }
}
