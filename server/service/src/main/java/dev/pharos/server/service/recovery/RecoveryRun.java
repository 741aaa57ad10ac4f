package dev.pharos.server.service.recovery;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ProposedEdit;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.recovery.ClusterCaches.Survey;
import dev.pharos.server.service.recovery.RecoveryResult.RecoveryRequest;
import dev.pharos.server.service.recovery.RecoveryResult.SkippedConfig;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.service.review.RequestService.Start;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.NodeCaches.Wanted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The recovery of one namespace. It collects the contents in a change request, and begins another
 * request when the first one is full.
 *
 * <p>A configuration that cannot return does not stop the other configurations, because their
 * clients may end at any time. Use an instance once, and from one thread.
 */
final class RecoveryRun {
    static final Phrase NOT_HELD =
            new Phrase("it is not held; someone may have published or discarded it meanwhile");

    /** Leaves room in a request for the descriptions of syntax errors. */
    private static final long SPARE_BYTES_PER_CHANGE = 500;

    private final Caller caller;
    private final Namespace namespace;
    private final RequestService requests;
    private final NamespaceService namespaces;
    private final List<RecoveryRequest> made = new ArrayList<>();
    private final List<SkippedConfig> skipped = new ArrayList<>();
    private final List<ProposedEdit> edits = new ArrayList<>();
    private long bytes;

    RecoveryRun(
            Caller caller,
            Namespace namespace,
            RequestService requests,
            NamespaceService namespaces) {
        this.caller = caller;
        this.namespace = namespace;
        this.requests = requests;
        this.namespaces = namespaces;
    }

    RecoveryResult recover(List<RecoveryChoice> choices, Set<ConfigKey> held, Survey survey) {
        Map<Wanted, Long> proposed = proposed();
        List<RecoveryChoice> ordinary = new ArrayList<>();
        List<RecoveryChoice> internal = new ArrayList<>();
        for (RecoveryChoice choice : choices) {
            ConfigKey key = choice.in(namespace);
            Long request = proposed.get(wanted(choice));
            if (!held.contains(key)) {
                skip(key, NOT_HELD);
            } else if (request != null) {
                skip(
                        key,
                        new Phrase("request {id} already proposes this content")
                                .with("id", request));
            } else {
                (requests.planner().rules().internal().mayBePart(key) ? internal : ordinary)
                        .add(choice);
            }
        }
        // The parts of skills and other AI objects get their own request, which is refused if a
        // part is missing.
        for (List<RecoveryChoice> some : List.of(ordinary, internal)) {
            survey.inParallel(some, choice -> new Fetched(choice, survey.content(wanted(choice))))
                    .forEachOrdered(fetched -> add(fetched, survey));
            submit();
        }
        return new RecoveryResult(made, skipped);
    }

    private record Fetched(RecoveryChoice choice, Optional<String> content) {}

    private Wanted wanted(RecoveryChoice choice) {
        return new Wanted(choice.in(namespace), choice.md5());
    }

    /** Returns the contents that wait in change requests, with the ids of those requests. */
    private Map<Wanted, Long> proposed() {
        Map<Wanted, Long> ids = new HashMap<>();
        for (ChangeRequest request : requests.all(caller)) {
            if (request.namespace().equals(namespace)
                    && request.status().isPending()
                    && requests.outdated(caller, request).isEmpty()) {
                for (ConfigChange change : request.proposal().changes()) {
                    change.after()
                            .ifPresent(
                                    after ->
                                            ids.put(
                                                    new Wanted(change.key(), after.content().md5()),
                                                    request.id()));
                }
            }
        }
        return ids;
    }

    private void add(Fetched fetched, Survey survey) {
        RecoveryChoice choice = fetched.choice();
        ConfigKey key = choice.in(namespace);
        Optional<Version> stored =
                requests.planner().configs().findFormal(caller, key).map(Version::of);
        if (!stored.map(one -> one.content().md5())
                .orElse(ConfigContent.NO_MD5)
                .equals(choice.storedMd5())) {
            skip(key, new Phrase("the stored content has changed since the preview"));
        } else if (fetched.content().isEmpty()) {
            skip(key, survey.whyMissing(wanted(choice)));
        } else {
            String text = fetched.content().get();
            try {
                new ContentCheck(requests.planner().rules().validator())
                        .refusal(key, text)
                        .ifPresentOrElse(
                                reason -> skip(key, reason), () -> add(choice, text, stored));
            } catch (FaultException refused) {
                // For example, this node cannot decrypt the stored content.
                skip(key, refused.phrase());
            }
        }
    }

    private void add(RecoveryChoice choice, String text, Optional<Version> stored) {
        var patch =
                new ConfigEdit.Patch(
                        choice.in(namespace),
                        Optional.of(text),
                        Optional.empty(),
                        Optional.empty(),
                        ConfigMetadata.NONE,
                        Optional.of(new Expected(choice.storedMd5(), true)));
        Version after = requests.planner().rules().apply(patch, stored).over(stored);
        long more =
                SPARE_BYTES_PER_CHANGE
                        + new ConfigChange(
                                        patch.key(), stored, Optional.of(after), Optional.empty())
                                .bytes();
        if (edits.size() == ChangePlanner.CHANGES_MAX || bytes + more > ChangePlanner.BYTES_MAX) {
            submit();
        }
        edits.add(patch);
        bytes += more;
    }

    /** Accepts syntax errors and blank texts, because applications run with these contents. */
    private void submit() {
        if (edits.isEmpty()) {
            return;
        }
        try {
            createNamespace();
            Start start = requests.needsApproval(caller, namespace) ? Start.REVIEW : Start.PUBLISH;
            var all = new ChangePlanner.Edits(List.copyOf(edits), _ -> true, true);
            requests.create(caller, namespace, ApprovedChanges.RECOVERY_NOTE, all, start)
                    .ifPresent(
                            request ->
                                    made.add(
                                            new RecoveryRequest(
                                                    request.id(),
                                                    request.proposal().changes().size(),
                                                    start == Start.PUBLISH)));
        } catch (FaultException refused) {
            if (refused.fault() instanceof Fault.OutcomeUnknown) {
                throw refused;
            }
            edits.forEach(edit -> skip(edit.key(), refused.phrase()));
        }
        edits.clear();
        bytes = 0;
    }

    private void createNamespace() {
        if (namespaces.findAny(namespace).isEmpty()) {
            StageFailures.await(namespaces.create(caller, namespace.id(), namespace.id(), ""));
        }
    }

    private void skip(ConfigKey key, Phrase reason) {
        skipped.add(new SkippedConfig(key.group(), key.dataId(), reason));
    }
}
