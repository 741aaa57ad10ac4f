package dev.pharos.server.service.encryption;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.encryption.EncryptionCommand;
import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.encryption.EncryptionView.NodeKeys;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Turns encryption on and off. {@link EncryptionWorker} then converts the stored contents.
 *
 * <p>Errors are thrown as a {@code FaultException}, with {@code Denied} if the caller is not an
 * administrator. The class is thread-safe, and its methods block.
 */
public record EncryptionService(
        NodeRuntime runtime,
        CommandWriter commands,
        SubjectMachine<?, EncryptionView> state,
        ConfigStateMachine configs,
        ClusterView cluster,
        KeyFile keys) {
    private static final Phrase WHAT = new Phrase("encryption");
    private static final Duration SURVEY_MAX = Duration.ofSeconds(8);
    private static final Duration SURVEY_PAUSE = Duration.ofMillis(50);

    public EncryptionView status(Caller caller) {
        commands.access().requireAdmin(caller, WHAT);
        await(commands.log().barrier(Deadline.OPERATOR));
        return state.view();
    }

    /** Returns the state that this node knows. It needs no quorum, so it may be out of date. */
    public EncryptionView localStatus(Caller caller) {
        commands.access().requireAdmin(caller, WHAT);
        return state.view();
    }

    /**
     * Starts encrypting with the newest key of this node. Contents that are encrypted with an older
     * key are re-encrypted.
     */
    public EncryptionView start(Caller caller) {
        requireKeys(caller);
        String key = keys.ids().getLast();
        EncryptionView view = survey(caller);
        List<String> lacking =
                nodes(view, report -> report.filter(one -> !one.keys().contains(key)).isPresent());
        if (!lacking.isEmpty()) {
            throw refusal(
                    new Phrase(
                                    "the key {key} is not in the key file of {list}; copy the same"
                                            + " key file to all nodes")
                            .with("key", key)
                            .with("list", String.join(", ", lacking)));
        }
        return begin(caller, key);
    }

    /** Encrypts everything again if encryption is on. A database may have lost a conversion. */
    public void repeatConversion() {
        String key = state.view().key();
        if (!key.isEmpty()) {
            await(commands.log().append(new EncryptionCommand.Begin(key)));
        }
    }

    /**
     * Turns encryption off, so that all contents are stored as clear text again.
     *
     * @param check throws if the secrets must stay encrypted
     */
    public EncryptionView stop(Caller caller, Runnable check) {
        requireKeys(caller);
        survey(caller);
        check.run();
        return begin(caller, "");
    }

    /**
     * Returns the secret configurations that are not stored as the current encryption setting
     * requires. For example, somebody may have written clear text by SQL while encryption is on.
     */
    public List<ConfigKey> unconverted(EncryptionView view) {
        return configs.storedCiphers().values().stream()
                .filter(config -> !hasForm(config, view.key()))
                .map(ConfigView::key)
                .sorted()
                .toList();
    }

    /** Returns the parts of secret objects that cannot be encrypted. Scans all configurations. */
    public List<ConfigKey> exposed() {
        return configs.namespacesInUse().stream()
                .flatMap(namespace -> configs.formal(namespace).byId().values().stream())
                .filter(InternalConfig::isExposedSecret)
                .map(Configuration::key)
                .sorted()
                .toList();
    }

    private static boolean hasForm(ConfigView config, String key) {
        return config.contents().stream().allMatch(stored -> hasForm(config.key(), stored, key));
    }

    private static boolean hasForm(ConfigKey name, ConfigContent stored, String key) {
        return KeyFile.isSecretInClear(name, stored)
                ? key.isEmpty()
                : ContentKey.idOf(stored.text()).map(key::equals).orElse(true);
    }

    /**
     * Returns the addresses of the nodes that have not yet reported which encryption keys they
     * have.
     */
    public List<String> silentNodes(EncryptionView view) {
        return nodes(view, Optional::isEmpty);
    }

    private void requireKeys(Caller caller) {
        commands.access().requireAdmin(caller, WHAT);
        if (!keys.isSet()) {
            throw refusal(
                    new Phrase(
                            "this node has no keys; create a key file with pharos encryption"
                                    + " new-key, set pharos.encryption.key-file on all nodes, and"
                                    + " restart them"));
        }
        // Read the key file without updating "keys". Only the EncryptionWorker may update "keys",
        // because it also passes the new keys to the state machine.
        KeyFile now = keys.readAgain();
        if (now.problem().isPresent()) {
            throw refusal(now.problem().get());
        }
        awaitUntil(() -> keys.ids().equals(now.ids()));
        if (keys.ids().isEmpty()) {
            throw refusal(new Phrase("the key file has not been read yet; try again"));
        }
    }

    /**
     * Asks all nodes to report which encryption keys they have, and waits for the answers. Returns
     * the encryption state that includes these answers.
     */
    private EncryptionView survey(Caller caller) {
        await(commands.append(caller, new EncryptionCommand.Survey()));
        awaitUntil(() -> silentNodes(state.view()).isEmpty());
        EncryptionView view = state.view();
        List<String> silent = silentNodes(view);
        if (!silent.isEmpty()) {
            throw refusal(
                    new Phrase(
                                    "all nodes must be running with pharos.encryption.key-file set,"
                                            + " but there is no answer from {list}")
                            .with("list", String.join(", ", silent)));
        }
        return view;
    }

    private EncryptionView begin(Caller caller, String key) {
        await(commands.append(caller, new EncryptionCommand.Begin(key)));
        return state.view();
    }

    private void awaitUntil(BooleanSupplier condition) {
        long sinceNanos = runtime.nanos();
        while (!condition.getAsBoolean() && runtime.nanos() - sinceNanos < SURVEY_MAX.toNanos()) {
            LockSupport.parkNanos(SURVEY_PAUSE.toNanos());
        }
    }

    private List<String> nodes(EncryptionView view, Predicate<Optional<NodeKeys>> condition) {
        return cluster.now().nodes().stream()
                .filter(node -> condition.test(node.id().flatMap(view::reportOf)))
                .map(node -> node.address().toString())
                .toList();
    }

    private static FaultException refusal(Phrase reason) {
        return FaultException.failedPrecondition(WHAT, new Phrase("is unchanged"), reason);
    }
}
