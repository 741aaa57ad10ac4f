package dev.pharos.core.naming;

import static dev.pharos.core.command.Declaration.Audit.LOG_FILE;
import static dev.pharos.core.command.Declaration.Audit.TRAIL;
import static dev.pharos.core.command.FeatureLevel.BASE;
import static dev.pharos.core.naming.Instance.Address.listed;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Invariant;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.settings.NamingSetting;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A durable change of services, persistent instances, instance overrides or naming settings. The
 * outcome must be the same on all nodes, so it cannot depend on ephemeral instances, which can
 * differ between nodes. If a change depends on them, the caller must check them before it appends
 * the command to the Raft log.
 */
public sealed interface PersistentCommand extends Command<Outcome> {

    /** Returns an upper bound for the memory that this command adds to the state, in bytes. */
    default long bytes() {
        return 0;
    }

    /**
     * A command that changes one service. Registrations and health changes are not recorded in the
     * audit trail, because programs send too many of them.
     */
    sealed interface OfService extends PersistentCommand {
        ServiceName service();

        @Override
        default long bytes() {
            return switch (this) {
                case Persist persist -> withService(persist.instance().bytes());
                case CreateService create -> withService(create.definition().bytes());
                case UpdateService update -> withService(update.definition().bytes());
                case UpdateCluster update -> withService(update.cluster().bytes());
                case OverrideInstances all ->
                        withService(all.targets().size() * all.override().bytes());
                case AdjustOverride adjust ->
                        withService(
                                InstanceOverride.NONE.bytes()
                                        + adjust.metadata().map(MemorySize::of).orElse(0L));
                case MergeMetadata merge ->
                        withService(
                                merge.targets().size()
                                        * (InstanceOverride.NONE.bytes()
                                                + MemorySize.of(merge.metadata())));
                case Unpersist _,
                        RemoveService _,
                        DropMetadata _,
                        RemoveOverrides _,
                        MarkHealth _ ->
                        0;
            };
        }

        private long withService(long bytes) {
            return NamingSizes.ofService(service()) + bytes;
        }

        @Override
        default Declaration declaration() {
            boolean isRoutine =
                    this instanceof Persist
                            || this instanceof Unpersist
                            || this instanceof MarkHealth;
            Right right = new Right.Write(Resource.of(service()));
            return new Declaration(BASE, right, isRoutine ? LOG_FILE : TRAIL, this::line);
        }

        private Object line() {
            return switch (this) {
                case Persist(_, Instance instance) ->
                        logged(
                                "register",
                                listed(List.of(instance.address())) + " ephemeral=false");
                case Unpersist(_, String ip, int port) ->
                        logged("deregister", " instance=" + ip + ":" + port + " ephemeral=false");
                case MarkHealth(_, Instance.Address target, boolean healthy) ->
                        logged("mark-health", listed(List.of(target)) + " healthy=" + healthy);
                case CreateService _ -> about(new Phrase("create-service service={service}"));
                case UpdateService _ -> about(new Phrase("update-service service={service}"));
                case RemoveService _ -> about(new Phrase("remove-service service={service}"));
                case UpdateCluster(_, InstanceCluster cluster) ->
                        about(new Phrase("update-cluster service={service} cluster={cluster}"))
                                .with("cluster", cluster.name());
                case OverrideInstances all when all.override().equals(InstanceOverride.NONE) ->
                        about(new Phrase("remove-override service={service} {instances}"))
                                .with("instances", describe(all.targets()));
                case OverrideInstances all ->
                        about(overriding(all.override().enabled(), all.override().weight()))
                                .with("instances", describe(all.targets()));
                case AdjustOverride adjust ->
                        about(overriding(adjust.enabled(), adjust.weight()))
                                .with("instances", describe(List.of(adjust.target())));
                case MergeMetadata merge ->
                        about(
                                        new Phrase(
                                                "merge-metadata service={service} {instances}"
                                                        + " keys={keys}"))
                                .with("instances", describe(merge.targets()))
                                .with("keys", merge.metadata().size());
                case DropMetadata drop ->
                        about(new Phrase("drop-metadata service={service} {instances} keys={keys}"))
                                .with("instances", describe(drop.targets()))
                                .with("keys", drop.keys().size());
                case RemoveOverrides remove ->
                        about(new Phrase("forget-overrides service={service} instances={count}"))
                                .with("count", remove.expected().size());
            };
        }

        private String logged(String verb, String rest) {
            return verb + " service=" + service() + rest;
        }

        private Phrase about(Phrase template) {
            return template.with("service", service());
        }
    }

    /**
     * Changes a naming setting on all nodes.
     *
     * @param value the normalized value, as returned by {@link NamingSetting#parse}
     */
    record ChangeSetting(NamingSetting setting, String value) implements PersistentCommand {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    BASE,
                    new Right.Admin(new Phrase("the naming settings")),
                    TRAIL,
                    () -> setting.line(value));
        }
    }

    /** Applies a command only if its service or instance is still in the expected version. */
    record IfUnchanged(ExpectedVersion expected, OfService command) implements PersistentCommand {
        @Override
        public long bytes() {
            return command.bytes();
        }

        @Override
        public Declaration declaration() {
            Declaration inner = command.declaration();
            return new Declaration(
                    FeatureLevel.SERVICE_CONDITIONS, inner.right(), inner.audit(), inner.line());
        }
    }

    /** Registers a persistent instance. It replaces any persistent instance at the same address. */
    record Persist(ServiceName service, Instance instance) implements OfService {}

    /** Deregisters a persistent instance. */
    record Unpersist(ServiceName service, String ip, int port) implements OfService {}

    /** Creates a service without instances. */
    record CreateService(ServiceName service, ServiceDefinition definition) implements OfService {}

    /**
     * Replaces the definition of a service, but keeps its cluster settings. Creates the definition
     * if the service has none.
     */
    record UpdateService(ServiceName service, ServiceDefinition definition) implements OfService {}

    /** Deletes a service. */
    record RemoveService(ServiceName service) implements OfService {}

    /** Replaces the settings of one cluster of a service. */
    record UpdateCluster(ServiceName service, InstanceCluster cluster) implements OfService {}

    /**
     * Sets the weight, enabled state and metadata of the instances at these addresses. Replaces
     * everything that an operator has set for them before.
     */
    record OverrideInstances(
            ServiceName service, List<Instance.Address> targets, InstanceOverride override)
            implements OfService {
        public OverrideInstances {
            Invariant.check(
                    !override.shortLived(), "only AdjustOverride sets short-lived overrides");
            targets = List.copyOf(targets);
        }
    }

    /**
     * Updates the weight, enabled state or metadata that an operator has set for an instance.
     * Fields that are empty here keep their values. New metadata replaces all metadata that an
     * operator has set before.
     *
     * @param shortLived whether the command disables the instance through Nacos' API
     */
    record AdjustOverride(
            ServiceName service,
            Instance.Address target,
            Optional<Boolean> enabled,
            Optional<Double> weight,
            Optional<NavigableMap<String, String>> metadata,
            boolean shortLived)
            implements OfService {
        public AdjustOverride {
            shortLived = shortLived && !enabled.orElse(true);
        }

        public AdjustOverride(
                ServiceName service,
                Instance.Address target,
                Optional<Boolean> enabled,
                Optional<Double> weight,
                Optional<NavigableMap<String, String>> metadata) {
            this(service, target, enabled, weight, metadata, false);
        }

        public AdjustOverride withShortLived(boolean isShortLived) {
            return new AdjustOverride(service, target, enabled, weight, metadata, isShortLived);
        }

        public InstanceOverride applyTo(InstanceOverride before) {
            // A rollout script must not shorten the time for which a person has disabled an
            // address.
            boolean wasLasting = before.disables() && !before.shortLived();
            return new InstanceOverride(
                    enabled.or(before::enabled),
                    weight.or(before::weight),
                    metadata.orElse(before.metadata()),
                    enabled.isPresent() ? shortLived && !wasLasting : before.shortLived());
        }
    }

    /**
     * Adds entries to the metadata that an operator has set for the instances at these addresses.
     */
    record MergeMetadata(
            ServiceName service,
            List<Instance.Address> targets,
            NavigableMap<String, String> metadata)
            implements OfService {
        public MergeMetadata {
            targets = List.copyOf(targets);
        }
    }

    /**
     * Removes keys from the metadata that an operator has set for the instances at these addresses.
     */
    record DropMetadata(ServiceName service, List<Instance.Address> targets, List<String> keys)
            implements OfService {
        public DropMetadata {
            targets = List.copyOf(targets);
            keys = List.copyOf(keys);
        }
    }

    /**
     * Removes an operator's overrides (weight, enabled state and metadata) for instances that no
     * longer exist.
     *
     * @param expected the overrides to remove. An override is kept if it has changed in the
     *     meantime.
     */
    record RemoveOverrides(
            ServiceName service, NavigableMap<Instance.Address, InstanceOverride> expected)
            implements OfService {
        public RemoveOverrides {
            expected = Collections.unmodifiableNavigableMap(new TreeMap<>(expected));
        }

        public boolean shortLived() {
            return expected.values().stream().anyMatch(InstanceOverride::shortLived);
        }
    }

    /** Sets the health of a persistent instance, as a result of health checks. */
    record MarkHealth(ServiceName service, Instance.Address target, boolean healthy)
            implements OfService {}

    /**
     * Returns the template for a new override, with the placeholders {@code service} and {@code
     * instances}.
     */
    private static Phrase overriding(Optional<Boolean> enabled, Optional<Double> weight) {
        Phrase template;
        if (enabled.isEmpty()) {
            template = new Phrase("override service={service} {instances}{weight}");
        } else if (enabled.get()) {
            template = new Phrase("override service={service} {instances} enabled=true{weight}");
        } else {
            template = new Phrase("override service={service} {instances} enabled=false{weight}");
        }
        return template.with(
                "weight",
                weight.map(value -> new Phrase(" weight={weight}").with("weight", value))
                        .orElse(Phrase.EMPTY));
    }

    private static Phrase describe(List<Instance.Address> all) {
        return all.size() > Instance.Address.LISTED_MAX
                ? new Phrase("instance={count} of them").with("count", all.size())
                : new Phrase("instance={addresses}")
                        .with("addresses", Instance.Address.joined(all));
    }
}
