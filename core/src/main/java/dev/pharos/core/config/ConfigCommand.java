package dev.pharos.core.config;

import static dev.pharos.core.command.FeatureLevel.FIRST;
import static dev.pharos.core.command.FeatureLevel.REVIEW;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Durable change of configurations or namespaces.
 *
 * <p>Unit: {@code atMillis} is milliseconds since 1970, set by the {@code service} package; it is
 * only recorded and shown.
 */
public sealed interface ConfigCommand extends Command<ConfigOutcome> {
    long atMillis();

    /** Returns the upper bound of the memory that this command adds to the state. Unit: bytes. */
    default long bytes() {
        return 0;
    }

    /** Returns the same command with another time. */
    default ConfigCommand at(long millis) {
        return switch (this) {
            case Publish(var key, var content, var metadata, var gray, var expected, var by, _) ->
                    new Publish(key, content, metadata, gray, expected, by, millis);
            case Remove(var key, var by, _) -> new Remove(key, by, millis);
            case RemoveGray(var key, var name, var by, _) -> new RemoveGray(key, name, by, millis);
            case ChangeSet(var expected, var steps, var publication, _) ->
                    new ChangeSet(
                            expected,
                            steps.stream().map(step -> (Step) step.at(millis)).toList(),
                            publication,
                            millis);
            case CancelPublication(var publication, _) ->
                    new CancelPublication(publication, millis);
            case ReplaceContents(var replacements, _) -> new ReplaceContents(replacements, millis);
            case PurgeHistory(var before, var keep, _) -> new PurgeHistory(before, keep, millis);
            case TrimHistory(var bytes, var size, _) -> new TrimHistory(bytes, size, millis);
            case LimitCapacity(var scope, var update, _) ->
                    new LimitCapacity(scope, update, millis);
            case CreateNamespace(var namespace, var name, var desc, _) ->
                    new CreateNamespace(namespace, name, desc, millis);
            case UpdateNamespace(var namespace, var name, var desc, var removed, _) ->
                    new UpdateNamespace(namespace, name, desc, removed, millis);
            case RemoveNamespace(var namespace, _) -> new RemoveNamespace(namespace, millis);
        };
    }

    /** Command that changes one configuration, and can be a part of a {@link ChangeSet}. */
    sealed interface Step extends ConfigCommand {
        ConfigKey key();
    }

    /**
     * Publishes a configuration or one of its gray releases.
     *
     * @param gray rule of the gray release; absent: the formal version
     * @param expected condition on the current content of that version
     */
    record Publish(
            ConfigKey key,
            ConfigContent content,
            ConfigMetadata metadata,
            Optional<GrayRelease.Rule> gray,
            Optional<Expected> expected,
            Author author,
            long atMillis)
            implements Step {
        /** Returns the same command for another form of the content. */
        public Publish with(ConfigContent other, Optional<Expected> condition) {
            return new Publish(key, other, metadata, gray, condition, author, atMillis);
        }

        @Override
        public long bytes() {
            return 4 * MemorySize.NODE
                    + MemorySize.of(key.toString())
                    + content.bytes()
                    + metadata.bytes()
                    + gray.map(GrayRelease.Rule::bytes).orElse(0L)
                    + 2 * author.bytes();
        }

        @Override
        public Declaration declaration() {
            return ofConfig(
                    level(),
                    key,
                    () ->
                            "publish config="
                                    + key
                                    + gray.map(rule -> " gray=" + rule.name()).orElse("")
                                    + (key.isCipher() ? "" : " md5=" + content.md5()));
        }

        private FeatureLevel level() {
            if (expected.flatMap(Expected::metadataDigest).isPresent()) {
                return FeatureLevel.METADATA_CONDITIONS;
            }
            boolean hasPercentage =
                    gray.orElse(null) instanceof GrayRelease.AddressRule byAddress
                            && byAddress.percent() > 0;
            return hasPercentage ? REVIEW : FIRST;
        }
    }

    /**
     * Condition of a compare-and-set.
     *
     * @param md5 expected md5 of the current content; {@link ConfigContent#NO_MD5}: no content
     * @param always whether the condition also applies when there is no content; otherwise the
     *     first content is accepted, as in Nacos
     * @param metadataDigest digest of the type and the metadata that the formal version must have;
     *     absent if they may have any value
     */
    record Expected(String md5, boolean always, Optional<String> metadataDigest) {
        /** Takes the place of the md5 in a condition that is only about type and metadata. */
        public static final String ANY_CONTENT = "*";

        /** Requires that there is no content yet. */
        public static final Expected NOTHING = new Expected(ConfigContent.NO_MD5, true);

        /** Creates a condition on the content alone. */
        public Expected(String md5, boolean always) {
            this(md5, always, Optional.empty());
        }

        /** Condition from the {@code casMd5} of Nacos clients; a blank value is no condition. */
        public static Optional<Expected> ofNacos(Optional<String> casMd5) {
            return casMd5.filter(md5 -> !md5.isBlank()).map(md5 -> new Expected(md5, false));
        }

        /** Returns this condition, which then also requires this type and this metadata. */
        public Expected andMetadata(String type, ConfigMetadata metadata) {
            return new Expected(md5, always, Optional.of(metadata.digest(type)));
        }

        /** Returns whether a content with this md5 meets the condition on the content. */
        public boolean acceptsMd5(String found) {
            return md5.equals(found)
                    || (!always && found.equals(ConfigContent.NO_MD5))
                    || (metadataDigest.isPresent() && md5.equals(ANY_CONTENT));
        }

        /** Returns whether a formal version meets the condition on type and metadata. */
        boolean acceptsMetadata(Optional<Configuration> found) {
            return metadataDigest.isEmpty()
                    || metadataDigest.equals(
                            found.map(one -> one.metadata().digest(one.content().type())));
        }
    }

    /** Removes the formal version and keeps gray releases; succeeds when there is none. */
    record Remove(ConfigKey key, Author author, long atMillis) implements Step {
        @Override
        public Declaration declaration() {
            return ofConfig(FIRST, key, () -> "remove config=" + key);
        }
    }

    /** Removes a gray release by its name. Fails: {@code NotFound}. */
    record RemoveGray(ConfigKey key, String name, Author author, long atMillis) implements Step {
        @Override
        public Declaration declaration() {
            return ofConfig(FIRST, key, () -> "remove config=" + key + " gray=" + name);
        }
    }

    /**
     * Makes all of its steps, or none. Fails: {@code Conflict}; {@code FailedPrecondition} if its
     * publication was cancelled.
     *
     * @param expected md5 that the formal version of each configuration must have; {@link
     *     ConfigContent#NO_MD5} if it must not exist
     * @param steps their own conditions are checked before the first step is made. A gray release
     *     that is gone already is no fault
     * @param publication number of the publication of a change request; 0 for any other set
     */
    record ChangeSet(
            SortedMap<ConfigKey, String> expected,
            List<Step> steps,
            long publication,
            long atMillis)
            implements ConfigCommand {
        public ChangeSet {
            expected = Collections.unmodifiableSortedMap(new TreeMap<>(expected));
            steps = List.copyOf(steps);
        }

        /** Returns the configurations that it changes or depends on. */
        public List<ConfigKey> keys() {
            return Stream.concat(expected.keySet().stream(), steps.stream().map(Step::key))
                    .distinct()
                    .toList();
        }

        @Override
        public long bytes() {
            return steps.stream().mapToLong(Step::bytes).sum();
        }

        @Override
        public Declaration declaration() {
            FeatureLevel level =
                    steps.stream()
                            .map(step -> step.declaration().level())
                            .filter(one -> one.number() > REVIEW.number())
                            .findAny()
                            .orElse(REVIEW);
            return new Declaration(
                    level,
                    new Right.WriteAll(keys()),
                    Audit.HISTORY,
                    () -> "change configs=" + ConfigKey.brief(keys()));
        }
    }

    /**
     * Makes sure that the {@link ChangeSet} of a publication is never applied from now on. Fails:
     * {@code FailedPrecondition} if it has been applied.
     */
    record CancelPublication(long publication, long atMillis) implements ConfigCommand {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    REVIEW,
                    new Right.Admin("change requests"),
                    Audit.LOG_FILE,
                    () -> "cancel-publication number=" + publication);
        }
    }

    /** Stores contents in another form, also in the history. It is no change of a configuration. */
    record ReplaceContents(Replacements replacements, long atMillis) implements ConfigCommand {
        @Override
        public long bytes() {
            return replacements.bytes();
        }

        @Override
        public Declaration declaration() {
            return new Declaration(
                    FeatureLevel.ENCRYPTION,
                    new Right.Admin("encryption"),
                    Audit.LOG_FILE,
                    () -> "replace-contents");
        }
    }

    /**
     * Removes history rows that are older, and those beyond the newest {@code keepMax} of each key.
     */
    record PurgeHistory(long beforeMillis, int keepMax, long atMillis) implements ConfigCommand {
        @Override
        public Declaration declaration() {
            return ofHistory(FIRST, "purge-history");
        }
    }

    /**
     * Removes the oldest history rows of all configurations until both limits hold. The limits are
     * part of the command, because nodes with different settings would otherwise keep different
     * rows.
     *
     * @param keepBytes maximum memory for the rows
     * @param keepSize maximum size of their stored bodies
     */
    record TrimHistory(long keepBytes, long keepSize, long atMillis) implements ConfigCommand {
        @Override
        public Declaration declaration() {
            return ofHistory(FIRST, "trim-history");
        }
    }

    /** Sets the capacity of a group or a namespace. */
    record LimitCapacity(Capacity.Scope scope, Capacity.Update update, long atMillis)
            implements ConfigCommand {
        @Override
        public long bytes() {
            return scope.bytes();
        }

        @Override
        public Declaration declaration() {
            return new Declaration(
                    FIRST,
                    new Right.Admin("capacities"),
                    Audit.TRAIL,
                    () -> "limit-capacity " + scope.kind().name() + "=" + scope.name());
        }
    }

    /** Creates a namespace. Fails: {@code FailedPrecondition} when it exists. */
    record CreateNamespace(Namespace namespace, String name, String desc, long atMillis)
            implements ConfigCommand {
        @Override
        public long bytes() {
            return NamespaceDefinition.bytes(namespace, name, desc);
        }

        @Override
        public Declaration declaration() {
            return ofNamespace(FIRST, () -> "create-namespace id=" + namespace + " name=" + name);
        }
    }

    /**
     * Changes name and description of a namespace. Fails: {@code NotFound}.
     *
     * @param removed whether it is to be removed once it is empty
     */
    record UpdateNamespace(
            Namespace namespace, String name, String desc, boolean removed, long atMillis)
            implements ConfigCommand {
        /** Creates the update of a namespace that stays. */
        public UpdateNamespace(Namespace namespace, String name, String desc, long atMillis) {
            this(namespace, name, desc, false, atMillis);
        }

        @Override
        public long bytes() {
            return NamespaceDefinition.bytes(namespace, name, desc);
        }

        @Override
        public Declaration declaration() {
            return ofNamespace(FIRST, () -> "update-namespace id=" + namespace + " name=" + name);
        }
    }

    /**
     * Removes a namespace, but not its services and configurations; succeeds when there is none.
     */
    record RemoveNamespace(Namespace namespace, long atMillis) implements ConfigCommand {
        @Override
        public Declaration declaration() {
            return ofNamespace(FIRST, () -> "remove-namespace id=" + namespace);
        }
    }

    private static Declaration ofConfig(FeatureLevel level, ConfigKey key, Supplier<String> line) {
        return new Declaration(level, new Right.Write(Resource.of(key)), Audit.HISTORY, line);
    }

    private static Declaration ofHistory(FeatureLevel level, String line) {
        return new Declaration(level, new Right.Admin("the history"), Audit.LOG_FILE, () -> line);
    }

    private static Declaration ofNamespace(FeatureLevel level, Supplier<String> line) {
        return new Declaration(level, new Right.Admin("namespaces"), Audit.TRAIL, line);
    }
}
