package dev.pharos.core.config;

import static dev.pharos.core.command.FeatureLevel.BASE;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A durable change of configurations or namespaces.
 *
 * <p>The {@code service} package sets {@code atMillis}, in milliseconds since 1970. This time is
 * stored and shown to users, but does not affect the outcome of the command.
 */
public sealed interface ConfigCommand extends Command<ConfigOutcome> {
    long atMillis();

    /** Returns an upper bound for the memory that this command adds to the state, in bytes. */
    default long bytes() {
        return switch (this) {
            case Publish publish ->
                    4 * MemorySize.NODE
                            + MemorySize.of(publish.key().toString())
                            + publish.content().bytes()
                            + publish.metadata().bytes()
                            + publish.gray().map(GrayRelease.Rule::bytes).orElse(0L)
                            + 2 * publish.author().bytes();
            case ChangeSet set -> set.steps().stream().mapToLong(Step::bytes).sum();
            case ReplaceContents replace -> replace.replacements().bytes();
            case LimitCapacity limit -> limit.scope().bytes();
            case CreateNamespace(Namespace id, String name, String desc, _) ->
                    NamespaceDefinition.bytes(id, name, desc);
            case UpdateNamespace(Namespace id, String name, String desc, _, _) ->
                    NamespaceDefinition.bytes(id, name, desc);
            default -> 0;
        };
    }

    /** Returns a copy of this command with the given time. */
    default ConfigCommand at(long millis) {
        return switch (this) {
            case Publish(var key, var content, var metadata, var gray, var expected, var by, _) ->
                    new Publish(key, content, metadata, gray, expected, by, millis);
            case Remove(var key, var by, _) -> new Remove(key, by, millis);
            case RemoveGray(var key, var name, var expected, var by, _) ->
                    new RemoveGray(key, name, expected, by, millis);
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

    @Override
    default Declaration declaration() {
        return switch (this) {
            case Publish publish -> ofConfig(publish.level(), publish.key(), publish::line);
            case Remove(ConfigKey key, _, _) -> ofConfig(BASE, key, () -> "remove config=" + key);
            case RemoveGray(ConfigKey key, String name, var expected, _, _) ->
                    ofConfig(
                            expected.isPresent() ? FeatureLevel.GRAY_CONDITIONS : BASE,
                            key,
                            () -> "remove config=" + key + " gray=" + name);
            case ChangeSet set ->
                    new Declaration(
                            set.level(),
                            new Right.WriteAll(set.keys()),
                            Audit.HISTORY,
                            () -> "change configs=" + ConfigKey.brief(set.keys()));
            case CancelPublication(long number, _) ->
                    ofUpkeep(new Phrase("change requests"), "cancel-publication number=" + number);
            case ReplaceContents replace -> ofUpkeep(new Phrase("encryption"), "replace-contents");
            case PurgeHistory _ -> ofUpkeep(new Phrase("the history"), "purge-history");
            case TrimHistory _ -> ofUpkeep(new Phrase("the history"), "trim-history");
            case LimitCapacity limit ->
                    new Declaration(
                            BASE,
                            new Right.Admin(new Phrase("capacities")),
                            Audit.TRAIL,
                            limit::describe);
            case CreateNamespace(Namespace id, String name, _, _) ->
                    ofNamespace(
                            new Phrase("create-namespace id={id} name={name}")
                                    .with("id", id)
                                    .with("name", name));
            case UpdateNamespace update when update.removed() ->
                    new RemoveNamespace(update.namespace(), atMillis()).declaration();
            case UpdateNamespace(Namespace id, String name, _, _, _) ->
                    ofNamespace(
                            new Phrase("update-namespace id={id} name={name}")
                                    .with("id", id)
                                    .with("name", name));
            case RemoveNamespace(Namespace id, _) ->
                    ofNamespace(new Phrase("remove-namespace id={id}").with("id", id));
        };
    }

    /** A command that changes one configuration. It can be part of a {@link ChangeSet}. */
    sealed interface Step extends ConfigCommand {
        ConfigKey key();
    }

    /**
     * Publishes a configuration or one of its gray releases.
     *
     * @param gray the rule of the gray release, or empty to publish the main version of the
     *     configuration
     * @param expected the condition that the current version must meet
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
        /**
         * Returns a copy of this command with the given content and compare-and-set condition.
         * Used, for example, after the content has been encrypted.
         */
        public Publish with(ConfigContent other, Optional<Expected> condition) {
            return new Publish(key, other, metadata, gray, condition, author, atMillis);
        }

        private String line() {
            return "publish config="
                    + key
                    + gray.map(rule -> " gray=" + rule.name()).orElse("")
                    + (key.isCipher() ? "" : " md5=" + content.md5());
        }

        private FeatureLevel level() {
            boolean hasDigest = expected.flatMap(Expected::metadataDigest).isPresent();
            return hasDigest && gray.isPresent() ? FeatureLevel.GRAY_CONDITIONS : BASE;
        }
    }

    /**
     * The condition of a compare-and-set.
     *
     * @param md5 the expected md5 of the current content, or {@link ConfigContent#NO_MD5} to expect
     *     no content
     * @param always whether the md5 is also checked when no content exists yet. If false, the first
     *     publish always succeeds, as in Nacos.
     * @param metadataDigest the expected digest of the type and the metadata of a main version, or
     *     of the rule of a gray release. It is empty to accept any of them.
     */
    record Expected(String md5, boolean always, Optional<String> metadataDigest) {
        /** The value of {@code md5} for a condition that checks only the type and the metadata. */
        public static final String ANY_CONTENT = "*";

        /** The condition that no content exists yet. */
        public static final Expected NOTHING = new Expected(ConfigContent.NO_MD5, true);

        /** Creates a condition that checks only the content. */
        public Expected(String md5, boolean always) {
            this(md5, always, Optional.empty());
        }

        /**
         * Converts the {@code casMd5} parameter of Nacos clients to a condition. Returns empty if
         * the parameter is blank.
         */
        public static Optional<Expected> ofNacos(Optional<String> casMd5) {
            return casMd5.filter(md5 -> !md5.isBlank()).map(md5 -> new Expected(md5, false));
        }

        /** Returns a copy of this condition that also requires the given type and metadata. */
        public Expected andMetadata(String type, ConfigMetadata metadata) {
            return new Expected(md5, always, Optional.of(metadata.digest(type)));
        }

        /** Returns the condition that a gray release still has this content and this rule. */
        public static Expected ofGray(ConfigContent content, GrayRelease.Rule rule) {
            return new Expected(content.md5(), true, Optional.of(rule.digest()));
        }

        /** Returns whether the md5 of the current content meets this condition. */
        public boolean acceptsMd5(String found) {
            return md5.equals(found)
                    || (!always && found.equals(ConfigContent.NO_MD5))
                    || (metadataDigest.isPresent() && md5.equals(ANY_CONTENT));
        }

        /**
         * Returns a {@code Conflict} fault if a version does not meet this condition.
         *
         * @param gray the name of the gray release, or empty for the main version
         */
        Optional<Fault> conflict(ConfigView view, Optional<String> gray) {
            String found = view.versionMd5(gray);
            return acceptsMd5(found)
                            && (metadataDigest.isEmpty()
                                    || metadataDigest.equals(digest(view, gray)))
                    ? Optional.empty()
                    : Optional.of(new Fault.Conflict(view.key(), md5, found));
        }

        private static Optional<String> digest(ConfigView view, Optional<String> gray) {
            return gray.isPresent()
                    ? view.gray(gray.get()).map(one -> one.rule().digest())
                    : view.formal().map(one -> one.metadata().digest(one.content().type()));
        }
    }

    /**
     * Removes the main version of a configuration, and keeps its gray releases. The command also
     * succeeds if no main version exists.
     */
    record Remove(ConfigKey key, Author author, long atMillis) implements Step {}

    /**
     * Removes a gray release by its name. Fails with {@code NotFound} if the gray release does not
     * exist.
     */
    record RemoveGray(
            ConfigKey key, String name, Optional<Expected> expected, Author author, long atMillis)
            implements Step {
        public RemoveGray(ConfigKey key, String name, Author author, long atMillis) {
            this(key, name, Optional.empty(), author, atMillis);
        }

        public RemoveGray with(Optional<Expected> condition) {
            return new RemoveGray(key, name, condition, author, atMillis);
        }
    }

    /**
     * Changes several configurations atomically. Fails with {@code Conflict} if a compare-and-set
     * condition is not met. Fails with {@code FailedPrecondition} if a {@link CancelPublication}
     * command has cancelled this set.
     *
     * @param expected the md5 that the main version of each configuration must have, or {@link
     *     ConfigContent#NO_MD5} if that version must not exist
     * @param steps the changes, each for one configuration. The conditions of all steps are checked
     *     before the first step is applied. A step that removes a missing gray release is ignored.
     * @param publication the number of the attempt to publish a change request, or 0 if this set
     *     does not belong to a change request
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

        /** Returns the configurations that this set changes or checks. */
        public List<ConfigKey> keys() {
            return Stream.concat(expected.keySet().stream(), steps.stream().map(Step::key))
                    .distinct()
                    .toList();
        }

        private FeatureLevel level() {
            return steps.stream()
                    .map(step -> step.declaration().level())
                    .max(Comparator.comparingInt(FeatureLevel::number))
                    .orElse(BASE);
        }
    }

    /**
     * Cancels an attempt to publish a change request. If the {@link ChangeSet} of the attempt
     * arrives later, it is refused. Fails with {@code FailedPrecondition} if the change set has
     * already been applied.
     */
    record CancelPublication(long publication, long atMillis) implements ConfigCommand {}

    /**
     * Replaces the stored text of configurations with its encrypted or decrypted form, also in the
     * history. Clients still read the same text, so this does not count as a change of the
     * configurations.
     */
    record ReplaceContents(Replacements replacements, long atMillis) implements ConfigCommand {}

    /**
     * Removes the history rows that are older than {@code beforeMillis}, and keeps at most the
     * newest {@code keepMax} rows of each configuration.
     */
    record PurgeHistory(long beforeMillis, int keepMax, long atMillis) implements ConfigCommand {}

    /**
     * Removes the oldest history rows of all configurations until the history is within both
     * limits. The limits are part of the command, so that all nodes keep the same rows even if
     * their settings differ.
     *
     * @param keepBytes the maximum memory for the rows, in bytes
     * @param keepSize the maximum total size of the old contents that are stored for the rows, in
     *     bytes
     */
    record TrimHistory(long keepBytes, long keepSize, long atMillis) implements ConfigCommand {}

    /** Sets the capacity of a group or a namespace. */
    record LimitCapacity(Capacity.Scope scope, Capacity.Update update, long atMillis)
            implements ConfigCommand {

        private Phrase describe() {
            if (scope.kind() == Capacity.Kind.NAMESPACE) {
                return new Phrase("limit-capacity NAMESPACE={name}").with("name", scope.name());
            }
            return scope.name().isEmpty()
                    ? new Phrase("limit-capacity GROUP=")
                    : new Phrase("limit-capacity GROUP={name}").with("name", scope.name());
        }
    }

    /**
     * Creates a namespace. Fails with {@code FailedPrecondition} if the namespace already exists.
     */
    record CreateNamespace(Namespace namespace, String name, String desc, long atMillis)
            implements ConfigCommand {}

    /**
     * Changes the name and the description of a namespace. Fails with {@code NotFound} if the
     * namespace does not exist.
     *
     * @param removed whether the namespace is to be removed as soon as it is empty
     */
    record UpdateNamespace(
            Namespace namespace, String name, String desc, boolean removed, long atMillis)
            implements ConfigCommand {
        /** Creates an update that does not mark the namespace for removal. */
        public UpdateNamespace(Namespace namespace, String name, String desc, long atMillis) {
            this(namespace, name, desc, false, atMillis);
        }
    }

    /**
     * Removes a namespace, but not its services and configurations. The command also succeeds if
     * the namespace does not exist.
     */
    record RemoveNamespace(Namespace namespace, long atMillis) implements ConfigCommand {}

    private static Declaration ofConfig(FeatureLevel level, ConfigKey key, Supplier<?> line) {
        return new Declaration(level, new Right.Write(Resource.of(key)), Audit.HISTORY, line);
    }

    private static Declaration ofUpkeep(Phrase subject, String line) {
        return new Declaration(BASE, new Right.Admin(subject), Audit.LOG_FILE, () -> line);
    }

    private static Declaration ofNamespace(Phrase line) {
        return new Declaration(
                BASE, new Right.Admin(new Phrase("namespaces")), Audit.TRAIL, () -> line);
    }
}
