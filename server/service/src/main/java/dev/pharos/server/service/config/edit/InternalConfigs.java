package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.layout.Layout;
import dev.pharos.server.service.layout.Layout.Reference;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Knows which configurations together store a skill, a prompt, an MCP server or an agent. Such an
 * object is the <i>owner</i> of its configurations, and these configurations are its <i>parts</i>.
 *
 * <p>The class checks no permissions. It is thread-safe, and may block while it parses contents.
 */
public record InternalConfigs(ConfigStateMachine stored, Layouts layouts) {
    private static final Phrase DAMAGE =
            new Phrase(
                    "{owner} needs this configuration, which would be missing or invalid."
                            + " To change or delete {owner}, {remedy}");
    private static final Phrase DISCLOSURE =
            new Phrase("this content would make {owner} public. To change its scope, {remedy}");

    /** Returns the parts of each owner in a namespace. */
    public Map<InternalConfig, List<Configuration>> in(Namespace namespace) {
        Map<InternalConfig, List<Configuration>> parts = new LinkedHashMap<>();
        for (Configuration config : stored.formal(namespace).byId().values()) {
            InternalConfig.of(config)
                    .ifPresent(
                            owner ->
                                    parts.computeIfAbsent(owner, _ -> new ArrayList<>())
                                            .add(config));
        }
        return parts;
    }

    /** Returns whether this key can belong to a skill, a prompt, an MCP server or an agent. */
    public boolean mayBePart(ConfigKey key) {
        return layouts.mayStore(key);
    }

    /** Returns the unselected parts of each owner that has a selected part. */
    public List<Configuration> lacking(List<Configuration> selection) {
        Map<Namespace, Map<InternalConfig, List<Configuration>>> unselected = new HashMap<>();
        Map<ConfigKey, Configuration> lacking = new TreeMap<>();
        for (Configuration config : selection) {
            InternalConfig.of(config)
                    .map(
                            owner ->
                                    unselected
                                            .computeIfAbsent(config.key().namespace(), this::in)
                                            .remove(owner))
                    .orElse(List.of())
                    .forEach(part -> lacking.put(part.key(), part));
        }
        selection.forEach(config -> lacking.remove(config.key()));
        return List.copyOf(lacking.values());
    }

    /** Returns the text that a copy must have at its destination. See {@link Layout#copied}. */
    public String copied(ConfigKey destination, String text) {
        return copied(destination, text, find(destination));
    }

    /**
     * Returns the text of a copy that replaces the given version, which may be on another server.
     */
    public String copied(ConfigKey destination, String text, Optional<Version> replaced) {
        return layouts.copied(destination, text, replaced);
    }

    /** Returns the keys that this content refers to. */
    public List<ConfigKey> listedIn(ConfigKey key, Version version) {
        return layouts.listedIn(key, version);
    }

    /** Returns the parts of one stored owner that are missing or do not parse. */
    public Set<ConfigKey> damaged(List<Configuration> parts) {
        return damaged(parts, Map.of());
    }

    /** Returns the parts of one owner that would be missing or invalid after changes. */
    public Set<ConfigKey> damaged(
            List<Configuration> parts, Map<ConfigKey, Optional<Version>> changes) {
        Function<ConfigKey, Optional<Version>> after = key -> changes.getOrDefault(key, find(key));
        Set<ConfigKey> keys = new TreeSet<>(changes.keySet());
        parts.forEach(part -> keys.add(part.key()));
        Set<ConfigKey> damaged = new TreeSet<>();
        for (ConfigKey key : keys) {
            Optional<List<Reference>> listed =
                    after.apply(key)
                            .map(version -> layouts.references(key, version, after))
                            .orElse(Optional.of(List.of()));
            if (listed.isEmpty()) {
                damaged.add(key);
            }
            for (Reference one : listed.orElse(List.of())) {
                if ((one.isRequired() || changes.containsKey(one.key()))
                        && after.apply(one.key()).isEmpty()) {
                    damaged.add(one.key());
                }
            }
        }
        return damaged;
    }

    /**
     * Throws a {@code FailedPrecondition} fault if changes fail the {@link #check} of an owner.
     *
     * @param changes the new version of each configuration, or empty for a removal
     */
    public void requireWhole(Map<ConfigKey, Optional<Version>> changes) {
        Map<Namespace, Map<InternalConfig, Map<ConfigKey, Optional<Version>>>> byOwner =
                new HashMap<>();
        changes.forEach(
                (key, after) ->
                        find(key)
                                .or(() -> after)
                                .flatMap(version -> InternalConfig.of(key, version.metadata()))
                                .ifPresent(
                                        owner ->
                                                byOwner.computeIfAbsent(
                                                                key.namespace(),
                                                                _ -> new HashMap<>())
                                                        .computeIfAbsent(
                                                                owner, _ -> new HashMap<>())
                                                        .put(key, after)));
        byOwner.forEach(
                (namespace, owners) -> {
                    var parts = in(namespace);
                    owners.forEach(
                            (owner, own) ->
                                    FaultException.throwIfPresent(
                                            check(
                                                    owner,
                                                    parts.getOrDefault(owner, List.of()),
                                                    own)));
                });
    }

    /**
     * Returns an error if changes of one owner would damage it, duplicate it, or make it public.
     */
    public Optional<Fault> check(
            InternalConfig owner,
            List<Configuration> parts,
            Map<ConfigKey, Optional<Version>> changes) {
        List<Configuration> staying =
                parts.stream()
                        .filter(part -> !Optional.empty().equals(changes.get(part.key())))
                        .toList();
        return refusal(
                        owner,
                        changes.keySet().stream().filter(key -> createsNamesake(key, staying)),
                        owner.existsWithAnotherId())
                .or(() -> refusal(owner, newlyDamaged(parts, changes).stream(), DAMAGE))
                .or(() -> refusal(owner, disclosing(changes), DISCLOSURE));
    }

    private static Optional<Fault> refusal(
            InternalConfig owner, Stream<ConfigKey> causes, Phrase reason) {
        Phrase named = reason.with("owner", owner.phrase()).with("remedy", owner.remedy());
        return causes.findFirst()
                .map(key -> new Fault.FailedPrecondition(new Phrase("configuration"), key, named));
    }

    /** Leaves out existing damage, so that it can be repaired in steps. */
    private Set<ConfigKey> newlyDamaged(
            List<Configuration> parts, Map<ConfigKey, Optional<Version>> changes) {
        Set<ConfigKey> damaged = damaged(parts, changes);
        damaged.removeAll(damaged(parts));
        // Refuses to remove an index while other parts remain. The check above misses this, because
        // nothing refers to an index.
        if (changes.values().stream().allMatch(Optional::isEmpty)
                && !parts.stream().map(Configuration::key).allMatch(changes::containsKey)) {
            parts.stream()
                    .filter(part -> changes.containsKey(part.key()))
                    .filter(part -> !listedIn(part.key(), Version.of(part)).isEmpty())
                    .forEach(part -> damaged.add(part.key()));
        }
        return damaged;
    }

    private Stream<ConfigKey> disclosing(Map<ConfigKey, Optional<Version>> changes) {
        return changes.keySet().stream()
                .filter(
                        key ->
                                changes.getOrDefault(key, Optional.empty())
                                        .filter(after -> makesPublic(key, after))
                                        .isPresent());
    }

    private boolean makesPublic(ConfigKey key, Version after) {
        return layouts.makesPublic(key, after.content().text(), find(key));
    }

    /** Returns whether a new configuration would create a second owner with the same name. */
    public boolean createsNamesake(ConfigKey key, List<Configuration> parts) {
        return find(key).isEmpty()
                && parts.stream().anyMatch(part -> layouts.areNamesakes(key, part.key()));
    }

    /** Returns the stored main version of a configuration. */
    public Optional<Version> find(ConfigKey key) {
        return stored.formal(key).map(Version::of);
    }
}
