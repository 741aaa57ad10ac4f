package dev.pharos.server.bootstrap.node;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.encryption.EncryptionState;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.ReviewState;
import dev.pharos.server.api.encryption.EncryptionEndpoints;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.service.encryption.EncryptingLog;
import dev.pharos.server.service.encryption.EncryptionService;
import dev.pharos.server.service.encryption.EncryptionWorker;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.service.encryption.RequestContents;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.state.StateMachines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Assembles the components for encryption at rest. It also checks for configurations named {@code
 * cipher-*} that are unencrypted or unreadable, and warns the operator about them. If the node has
 * no key file, this check is all that runs.
 */
public final class Encryption {
    private static final String NAMES = ConfigKey.CIPHER + "*";
    private static final Phrase EXAMPLE = new Phrase("{count}, such as {name}");

    /**
     * The number of consecutive checks that must find a problem before the operator is warned. One
     * check is not enough, because a configuration may be briefly unencrypted, and a key file may
     * be briefly half written.
     */
    private static final int LASTING_CHECKS = 2;

    private final StateMachines state;
    private final KeyFile keys;

    /**
     * Reads the encryption keys from the key file. Call this before the stored configurations are
     * loaded, so that clients never get content that is still encrypted.
     */
    Encryption(Settings settings, StateMachines state) {
        this.state = state;
        this.keys = keyFile(settings);
        keys.read();
        await(state.configs().decryptWith(keys));
    }

    private static KeyFile keyFile(Settings settings) {
        return new KeyFile(
                Optional.of(settings.of(SettingKeys.ENCRYPTION_KEY_FILE))
                        .filter(path -> !path.isEmpty())
                        .map(Path::of));
    }

    /** Reads the key file that the settings name, and returns its problem. Blocks. */
    public static Optional<Findings.Finding> checkKeyFile(Settings settings) {
        KeyFile keys = keyFile(settings);
        keys.read();
        return problemOf(keys);
    }

    private static Optional<Findings.Finding> problemOf(KeyFile keys) {
        FindingKind kind =
                keys.ids().isEmpty() ? FindingKind.KEY_FILE_UNREAD : FindingKind.KEY_FILE_UNUSABLE;
        return keys.problem()
                .map(
                        problem ->
                                kind.at(SettingKeys.ENCRYPTION_KEY_FILE.name())
                                        .with("reason", problem));
    }

    KeyFile keys() {
        return keys;
    }

    CommandLog inFrontOf(CommandLog log) {
        return new EncryptingLog(log, keys, state.of(EncryptionState.SUBJECT), state.configs());
    }

    /**
     * Starts the periodic checks for encryption problems. If there is a key file, also starts the
     * worker that encrypts or decrypts stored configurations. Returns the HTTP endpoints that
     * control encryption.
     */
    Endpoints start(NodeCore node, Runnable linkCheck) {
        DurableLog log = node.log();
        EncryptionService service = service(node);
        if (keys.isSet()) {
            List<ContentStore> stores = new ArrayList<>();
            log.tables().ifPresent(tables -> stores.add(tables.contents()));
            stores.addAll(log.member().contents());
            stores.add(new RequestContents(log.services(), state.of(ReviewState.SUBJECT)));
            var worker = new EncryptionWorker(service, stores);
            worker.start();
            node.onClose(worker::close);
        }
        node.onClose(
                FindingWatch.start(node.runtime(), node.findings(), LASTING_CHECKS, this::check)
                        ::close);
        return new EncryptionEndpoints(service, log.database().isPresent(), linkCheck);
    }

    EncryptionService service(NodeCore node) {
        return new EncryptionService(
                node.runtime(),
                node.writer("config"),
                state.of(EncryptionState.SUBJECT),
                state.configs(),
                node.view(),
                keys);
    }

    private List<Findings.Finding> check() {
        List<Findings.Finding> found = new ArrayList<>();
        Map<ConfigKey, ConfigView> stored = state.configs().storedCiphers();
        counted(FindingKind.CIPHER_IN_CLEAR, stored.values().stream(), KeyFile::isSecretInClear)
                .ifPresent(found::add);
        Stream<ConfigView> served =
                stored.keySet().stream()
                        .flatMap(key -> state.configs().find(key).stream())
                        .map(EncodedValue::value);
        counted(FindingKind.CIPHER_UNREADABLE, served, (_, content) -> !content.isReadable())
                .ifPresent(found::add);
        problemOf(keys).ifPresent(found::add);
        String key = state.of(EncryptionState.SUBJECT).view().key();
        if (!key.isEmpty() && !keys.ids().contains(key)) {
            found.add(
                    FindingKind.KEY_MISSING
                            .at(SettingKeys.ENCRYPTION_KEY_FILE.name())
                            .with("key", key));
        }
        return found;
    }

    private Optional<Findings.Finding> counted(
            FindingKind kind,
            Stream<ConfigView> views,
            BiPredicate<ConfigKey, ConfigContent> condition) {
        Predicate<ConfigView> matches =
                view -> view.contents().stream().anyMatch(one -> condition.test(view.key(), one));
        List<ConfigKey> names = views.filter(matches).map(ConfigView::key).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        var named =
                kind.at(NAMES)
                        .with(
                                "count",
                                EXAMPLE.with("count", names.size()).with("name", names.getFirst()));
        var anonymous = kind.at(NAMES).with("count", names.size());
        return Optional.of(named.naming(List.of(Resource.of(names.getFirst())), anonymous));
    }
}
