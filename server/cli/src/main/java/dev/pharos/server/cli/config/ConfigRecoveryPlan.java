package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.service.recovery.RecoveryChoice;
import dev.pharos.server.service.recovery.RecoveryPreview;
import dev.pharos.server.service.recovery.RecoveryPreview.CachedVersion;
import dev.pharos.server.service.recovery.RecoveryPreview.HeldConfig;
import dev.pharos.server.spi.PhrasedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The preview of a recovery, together with the choices of the operator.
 *
 * @param chosen the md5s that the operator has named with {@code --choose}
 */
record ConfigRecoveryPlan(RecoveryPreview preview, List<String> chosen) {
    private static final int ID_LENGTH = 16;
    private static final int SHORT_MD5_LENGTH = 8;

    /**
     * Returns the whole md5 for its beginning, which the console shows. Returns any other text
     * unchanged.
     */
    static String wholeMd5(RecoveryPreview preview, String beginning) {
        List<String> found =
                preview.configs().stream()
                        .flatMap(one -> one.versions().stream())
                        .map(CachedVersion::md5)
                        .filter(md5 -> md5.startsWith(beginning))
                        .distinct()
                        .toList();
        return found.size() == 1 && beginning.length() >= SHORT_MD5_LENGTH
                ? found.getFirst()
                : beginning;
    }

    /**
     * Fails if a choice matches no version, if two choices are about one configuration, or if one
     * choice is about two configurations.
     */
    void checkChoices() throws PhrasedException {
        Set<String> unused = new TreeSet<>(chosen);
        for (HeldConfig config : preview.configs()) {
            List<String> own = chosenOf(config).map(CachedVersion::md5).toList();
            if (own.size() > 1) {
                throw new PhrasedException(
                        new Phrase(
                                        "nothing was changed: --choose names several"
                                                + " versions of {key}; name the data IDs, and"
                                                + " recover them one after the other")
                                .with("key", config.key()));
            }
            if (!own.isEmpty() && !unused.remove(own.getFirst())) {
                throw new PhrasedException(
                        new Phrase(
                                        "nothing was changed: several configurations"
                                                + " have a version with the md5 {md5}; narrow the"
                                                + " command with a data ID, --group or"
                                                + " --namespace")
                                .with("md5", own.getFirst()));
            }
        }
        if (!unused.isEmpty()) {
            throw new NotFoundException(
                    new Phrase(
                                    "nothing was changed: no client can return a"
                                            + " version with the md5 {md5}; run the command"
                                            + " without --choose to see the versions")
                            .with("md5", Phrase.list(List.copyOf(unused))));
        }
    }

    private Stream<CachedVersion> chosenOf(HeldConfig config) {
        return config.versions().stream()
                .filter(one -> one.canReturn() && chosen.contains(one.md5()));
    }

    /** Returns the version that {@code --apply} publishes. */
    Optional<CachedVersion> version(HeldConfig config) {
        return chosenOf(config)
                .findFirst()
                .or(
                        () ->
                                config.versions().stream()
                                        .filter(
                                                one ->
                                                        config.proposedMd5()
                                                                .equals(Optional.of(one.md5())))
                                        .findFirst());
    }

    List<HeldConfig> ready() {
        return preview.configs().stream().filter(one -> version(one).isPresent()).toList();
    }

    List<HeldConfig> undecided() {
        return preview.configs().stream()
                .filter(one -> version(one).isEmpty() && canReturn(one))
                .toList();
    }

    List<HeldConfig> lost() {
        return preview.configs().stream()
                .filter(one -> !canReturn(one) && !isUnanswered(one))
                .toList();
    }

    List<HeldConfig> unanswered() {
        return preview.configs().stream().filter(ConfigRecoveryPlan::isUnanswered).toList();
    }

    static boolean isUnanswered(HeldConfig config) {
        return !canReturn(config) && config.versions().stream().anyMatch(CachedVersion::unanswered);
    }

    /** Returns the first configuration that has such a version. */
    Optional<HeldConfig> having(Predicate<CachedVersion> wanted) {
        return preview.configs().stream()
                .filter(one -> one.versions().stream().anyMatch(wanted))
                .findFirst();
    }

    static boolean canReturn(HeldConfig config) {
        return config.versions().stream().anyMatch(CachedVersion::canReturn);
    }

    RecoveryChoice choice(HeldConfig config) {
        return new RecoveryChoice(
                config.groupName(),
                config.dataId(),
                version(config).orElseThrow().md5(),
                config.storedMd5());
    }

    /** Returns a checksum of the versions that {@code --apply} publishes. */
    String id() {
        return checksum(ready().stream().map(one -> one.namespaceId().id() + "\0" + choice(one)));
    }

    /** Returns a checksum of the configurations that {@code --discard --apply} gives up. */
    String discardId() {
        return checksum(preview.configs().stream().map(one -> one.key().toString()));
    }

    private static String checksum(Stream<String> lines) {
        return ConfigContent.of(lines.collect(Collectors.joining("\n")), "", "")
                .md5()
                .substring(0, ID_LENGTH);
    }

    static Map<Namespace, List<HeldConfig>> byNamespace(List<HeldConfig> configs) {
        return configs.stream()
                .collect(
                        Collectors.groupingBy(
                                HeldConfig::namespaceId, TreeMap::new, Collectors.toList()));
    }
}
