package dev.pharos.server.service.recovery;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.hold.Hold;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.hold.HoldService;
import dev.pharos.server.service.recovery.ClusterCaches.Survey;
import dev.pharos.server.service.recovery.RecoveryPreview.CachedVersion;
import dev.pharos.server.service.recovery.RecoveryPreview.HeldConfig;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.NodeCaches.Holders;
import dev.pharos.server.spi.client.NodeCaches.Wanted;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Recovers held configurations from the caches of running applications, or gives them up.
 *
 * <p>No content is kept between two calls. A preview names each version by its md5, and a recovery
 * fetches exactly those versions again.
 *
 * <p>Every method needs an administrator, and throws errors as a {@code FaultException}. The class
 * is thread-safe, and its methods block.
 *
 * @param encrypts tells whether the cluster encrypts secret configurations
 */
public record RecoveryService(
        HoldService holds,
        ClusterCaches caches,
        RequestService requests,
        NamespaceService namespaces,
        BooleanSupplier encrypts) {
    /** Ends a preview before the command line and the console stop waiting for a read. */
    private static final Duration PREVIEW_PATIENCE = Duration.ofSeconds(15);

    /** Ends a recovery before the command line and the console stop waiting for a change. */
    private static final Duration RECOVERY_PATIENCE = Duration.ofSeconds(45);

    /** Shows what the clients can return of the selected held configurations. Changes nothing. */
    public RecoveryPreview preview(Caller caller, Predicate<ConfigKey> selection) {
        // A pending client causes its holds when it listens, so this order misses none.
        long pending = StageFailures.await(holds.pendingClients());
        List<Hold> all = held(caller);
        List<Hold> held = all.stream().filter(hold -> selection.test(hold.key())).toList();
        Survey survey = caches.survey(held.stream().map(Hold::key).toList(), PREVIEW_PATIENCE);
        List<HeldConfig> configs =
                survey.inParallel(held, hold -> examine(caller, survey, hold)).toList();
        return new RecoveryPreview(
                configs,
                all.size() - held.size(),
                survey.silentNodes(),
                pending,
                holds.hasOverflowed(),
                encrypts.getAsBoolean());
    }

    /** Returns one version of a held configuration, so that the operator can compare versions. */
    public String content(Caller caller, ConfigKey key, String md5) {
        if (!heldKeys(caller).contains(key)) {
            throw unavailable(key, RecoveryRun.NOT_HELD);
        }
        Wanted wanted = new Wanted(key, md5);
        Survey survey = caches.survey(List.of(key), PREVIEW_PATIENCE);
        return survey.content(wanted)
                .orElseThrow(() -> unavailable(key, survey.whyMissing(wanted)));
    }

    /** Publishes the chosen versions. In a protected namespace, it proposes them for a review. */
    public RecoveryResult recover(
            Caller caller, Namespace namespace, List<RecoveryChoice> choices) {
        Set<ConfigKey> held = heldKeys(caller);
        List<ConfigKey> keys =
                choices.stream()
                        .map(one -> one.in(namespace))
                        .filter(held::contains)
                        .distinct()
                        .toList();
        return new RecoveryRun(caller, namespace, requests, namespaces)
                .recover(choices, held, caches.survey(keys, RECOVERY_PATIENCE));
    }

    /** Ends the holds of these configurations, so that the applications follow the store. */
    public void discard(Caller caller, List<ConfigKey> keys) {
        StageFailures.await(holds.release(caller, keys));
    }

    private List<Hold> held(Caller caller) {
        StageFailures.await(requests.planner().configs().catchUp());
        return holds.holds(caller);
    }

    private Set<ConfigKey> heldKeys(Caller caller) {
        return held(caller).stream().map(Hold::key).collect(Collectors.toSet());
    }

    private static FaultException unavailable(ConfigKey key, Phrase reason) {
        return new FaultException(
                new Fault.FailedPrecondition(new Phrase("configuration"), key, reason));
    }

    /**
     * Lists every content that a listener has, also the stored content. Otherwise the few clients
     * of a lost gray release would seem to agree.
     */
    private HeldConfig examine(Caller caller, Survey survey, Hold hold) {
        ConfigKey key = hold.key();
        Optional<ConfigContent> stored =
                requests.planner().configs().findFormal(caller, key).map(Configuration::content);
        Set<String> md5s = new TreeSet<>(hold.md5s());
        survey.holders(key).forEach(one -> md5s.add(one.md5()));
        List<Examined> versions =
                md5s.stream()
                        .map(md5 -> examine(survey, new Wanted(key, md5), stored))
                        .sorted(Comparator.comparingInt(one -> -one.version().clientCount()))
                        .toList();
        // Only its own node knows a listener that has the stored content.
        boolean isAgreed =
                versions.size() == 1 && (stored.isEmpty() || survey.silentNodes().isEmpty());
        Optional<String> proposed =
                versions.stream()
                        .filter(one -> isAgreed && one.isSafe())
                        .map(one -> one.version().md5())
                        .findFirst();
        return new HeldConfig(
                key.namespace(),
                key.group(),
                key.dataId(),
                stored.map(ConfigContent::md5).orElse(ConfigContent.NO_MD5),
                key.isCipher(),
                namespaces.findAny(key.namespace()).isEmpty(),
                requests.needsApproval(caller, key.namespace()),
                versions.stream().map(Examined::version).toList(),
                proposed);
    }

    /** A version, and whether it may be recovered without an explicit choice. */
    private record Examined(CachedVersion version, boolean isSafe) {}

    private Examined examine(Survey survey, Wanted wanted, Optional<ConfigContent> stored) {
        ConfigKey key = wanted.key();
        if (stored.filter(content -> content.md5().equals(wanted.md5())).isPresent()) {
            return unusable(survey, wanted, new Phrase("the store already has this content"));
        }
        Optional<String> content = survey.content(wanted);
        if (content.isEmpty()) {
            return new Examined(
                    version(
                            survey,
                            wanted,
                            Optional.empty(),
                            survey.mayAnswer(wanted) || !survey.silentNodes().isEmpty(),
                            Optional.of(survey.whyMissing(wanted))),
                    false);
        }
        String text = content.get();
        Optional<Phrase> refusal =
                new ContentCheck(requests.planner().rules().validator()).refusal(key, text);
        if (refusal.isPresent()) {
            return unusable(survey, wanted, refusal.get());
        }
        Optional<Phrase> warning = ContentCheck.warning(key, text, stored);
        return new Examined(
                version(survey, wanted, Optional.of(MemorySize.utf8(text)), false, warning),
                !ContentCheck.looksEncrypted(key, text, stored));
    }

    private static Examined unusable(Survey survey, Wanted wanted, Phrase reason) {
        return new Examined(
                version(survey, wanted, Optional.empty(), false, Optional.of(reason)), false);
    }

    private static CachedVersion version(
            Survey survey,
            Wanted wanted,
            Optional<Long> bytes,
            boolean isUnanswered,
            Optional<Phrase> remark) {
        List<Holders> holders =
                survey.holders(wanted.key()).stream()
                        .filter(one -> one.md5().equals(wanted.md5()))
                        .toList();
        List<Subscriber> named =
                holders.stream()
                        .flatMap(one -> one.named().stream())
                        .sorted(Comparator.comparing(Subscriber::ip))
                        .limit(Holders.NAMED_MAX)
                        .toList();
        return new CachedVersion(
                wanted.md5(),
                holders.stream().mapToInt(Holders::count).sum(),
                named,
                bytes,
                isUnanswered,
                remark);
    }
}
