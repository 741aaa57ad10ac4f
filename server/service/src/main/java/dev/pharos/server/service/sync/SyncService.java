package dev.pharos.server.service.sync;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.sync.SyncCommand;
import dev.pharos.core.sync.SyncedConfig;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.review.NamespaceGuard;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.state.SubjectMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps the versions of the last {@code config sync} of each namespace. The nodes keep them,
 * because a pipeline throws its checkout away.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 */
public record SyncService(
        CommandWriter writer,
        SubjectMachine<?, ImmutableTreeMap<ConfigKey, SyncedConfig>> records,
        NamespaceGuard guard,
        EditRules rules) {
    private static final int MD5_LENGTH = 32;

    /**
     * Returns the records that the caller may read. A published change request counts as a sync.
     * Only an unfinished change request keeps its id.
     */
    public List<SyncedConfig> last(Caller caller, Namespace namespace) {
        // Ignores a failed barrier, so that a preview also works without a leader.
        StageFailures.await(writer.log().barrier().exceptionally(_ -> null));
        records.requireCaughtUp();
        Map<Long, ChangeRequest> requests = new HashMap<>();
        guard.log().requests().forEach(request -> requests.put(request.id(), request));
        Map<Long, Map<ConfigKey, String>> proposed = new HashMap<>();
        List<SyncedConfig> found = new ArrayList<>();
        for (SyncedConfig one : records.view().values()) {
            if (one.key().namespace().equals(namespace)
                    && writer.access().permits(caller, Action.READ, Resource.of(one.key()))) {
                ChangeRequest request = requests.get(one.request());
                found.add(
                        request == null
                                ? one.withRequest(0)
                                : after(
                                        one,
                                        request,
                                        proposed.computeIfAbsent(
                                                request.id(), _ -> proposedMd5s(request))));
            }
        }
        return found;
    }

    private static SyncedConfig after(
            SyncedConfig one, ChangeRequest request, Map<ConfigKey, String> proposed) {
        return switch (request.status()) {
            case OPEN, APPROVED, REJECTED, PUBLISHING -> one;
            case WITHDRAWN -> one.withRequest(0);
            case PUBLISHED, ROLLED_BACK ->
                    one.withContent(proposed.getOrDefault(one.key(), one.md5()));
        };
    }

    private static Map<ConfigKey, String> proposedMd5s(ChangeRequest request) {
        return request.proposal().changes().stream()
                .collect(
                        Collectors.toMap(
                                ConfigChange::key,
                                change ->
                                        change.after()
                                                .map(after -> after.content().md5())
                                                .orElse(ConfigContent.NO_MD5)));
    }

    /** Records the result of a sync. The caller needs write permission for the configurations. */
    public void record(Caller caller, Namespace namespace, List<SyncedConfig> configs) {
        for (SyncedConfig one : configs) {
            FaultException.throwIfPresent(rules.validator().key(one.key()));
            FaultException.requireAtMost("md5", one.md5().length(), MD5_LENGTH);
        }
        var stored = records.view();
        List<SyncedConfig> changed =
                configs.stream()
                        .filter(
                                one ->
                                        !one.equals(
                                                stored.get(one.key())
                                                        .orElse(SyncedConfig.none(one.key()))))
                        .toList();
        if (!changed.isEmpty()) {
            StageFailures.await(
                    writer.append(guard.requireLogin(caller, namespace), new SyncCommand(changed)));
        }
    }
}
