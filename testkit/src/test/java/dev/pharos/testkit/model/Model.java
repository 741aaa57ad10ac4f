package dev.pharos.testkit.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.BuiltInUsers;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state that a node must have after some changes, in plain collections. */
final class Model {
    static final String PUBLIC = "public";
    static final String GROUP = "G";
    static final Membership ADMIN = new Membership("ROLE_ADMIN", "nacos");
    static final List<String> NAMESPACES = List.of(PUBLIC, "dev");

    static final String PROTECTION_LOST = "protection-lost";
    static final String CHECK_LOST = "syntax-check-lost";
    private static final String RESTORE = "pharos restore";

    final Map<ConfigName, Version> formal = new HashMap<>();

    /** Gray releases, by their names. */
    final Map<ConfigName, Map<String, Version>> grays = new HashMap<>();

    /** Changes of all configurations, oldest first. */
    final List<HistoryEntry> history = new ArrayList<>();

    /** History entries as the node has shown them first, by their ids. */
    final Map<String, Object> seenEntries = new HashMap<>();

    final Map<String, Space> namespaces = new TreeMap<>();

    /** Passwords, by user. */
    final Map<String, String> users = new TreeMap<>();

    final Set<Membership> roles = new HashSet<>();
    final Set<Right> rights = new HashSet<>();

    /** The secrets of the valid API tokens, by name. Only the replicated log stores tokens. */
    final Map<String, String> tokens = new TreeMap<>();

    /** Change requests; the first has the id 1. */
    final List<ChangeRequest> requests = new ArrayList<>();

    final Set<String> protectedNamespaces = new TreeSet<>();

    final Set<String> checkedNamespaces = new TreeSet<>();

    /**
     * Codes of the findings about safeguards that only the database has. Those safeguards are still
     * in force.
     */
    final Set<String> lostSafeguards = new TreeSet<>();

    /**
     * Names of the agents and of their skills and prompts, which are in the namespace that may be
     * protected.
     */
    final Set<String> agents = new TreeSet<>();

    record ConfigName(String namespace, String dataId) {}

    /** Change within a request; the authors of its versions do not count. */
    record Change(ConfigName key, Optional<Version> before, Optional<Version> after) {}

    /** Request; {@code reverts} is the id of the one that it rolls back, or 0. */
    record ChangeRequest(
            String status, int revision, int reverts, List<Change> changes, boolean wasReleased) {
        ChangeRequest(int revision, int reverts, List<Change> changes) {
            this("OPEN", revision, reverts, changes, false);
        }

        ChangeRequest released() {
            return new ChangeRequest(status, revision, reverts, changes, true);
        }

        ChangeRequest with(String other) {
            return new ChangeRequest(other, revision, reverts, changes, wasReleased);
        }

        String namespace() {
            return changes.getFirst().key().namespace();
        }
    }

    /**
     * Published version; an empty text stands for what it does not have.
     *
     * @param rule addresses or tag of a gray release
     */
    record Version(
            String content,
            String type,
            String app,
            String tags,
            String desc,
            String rule,
            String user) {
        /** Returns this as it is after a publish over another one, which keeps app and tags. */
        Version over(Version old) {
            return new Version(
                    content,
                    type,
                    app.isEmpty() ? old.app : app,
                    tags.isEmpty() ? old.tags : tags,
                    desc,
                    rule,
                    user);
        }

        /** Returns whether another one differs in nothing but its author. */
        boolean isSameAs(@Nullable Version other) {
            return other != null && equals(other.by(user));
        }

        Version by(String other) {
            return new Version(content, type, app, tags, desc, rule, other);
        }
    }

    /**
     * Entry of the history.
     *
     * @param version the new one for {@code I}, and the former one for {@code U} and {@code D}
     * @param gray name of the gray release; empty for the formal version
     * @param user author of the change
     */
    record HistoryEntry(
            ConfigName key, String operation, Version version, String gray, String user) {}

    /** Namespace; one that is removed stays listed while it has configurations. */
    record Space(String name, String desc, boolean isRemoved) {}

    record Membership(String role, String user) {}

    record Right(String role, String resource, String action) {}

    Model copy() {
        Model copy = new Model();
        copy.formal.putAll(formal);
        grays.forEach((key, all) -> copy.grays(key).putAll(all));
        copy.history.addAll(history);
        copy.namespaces.putAll(namespaces);
        copy.users.putAll(users);
        copy.tokens.putAll(tokens);
        copy.roles.addAll(roles);
        copy.rights.addAll(rights);
        copy.requests.addAll(requests);
        copy.protectedNamespaces.addAll(protectedNamespaces);
        copy.checkedNamespaces.addAll(checkedNamespaces);
        copy.lostSafeguards.addAll(lostSafeguards);
        copy.agents.addAll(agents);
        return copy;
    }

    Optional<Version> formal(ConfigName key) {
        return Optional.ofNullable(formal.get(key));
    }

    Map<String, Version> grays(ConfigName key) {
        return grays.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    void publish(ConfigName key, Version version) {
        replace(key, formal(key).map(version::over).orElse(version));
    }

    /** Sets the formal version, and keeps nothing of the former one. */
    void replace(ConfigName key, Version version) {
        record(key, "", formal.put(key, version), version);
    }

    /** Sets or removes a main version as SQL does. The node then writes the history entry. */
    void observe(ConfigName key, Optional<Version> now) {
        observed(key, "", now.isPresent() ? formal.put(key, now.get()) : formal.remove(key), now);
    }

    /** Replaces all gray releases of a configuration as SQL does. */
    void observeGrays(ConfigName key, Map<String, Version> now) {
        Map<String, Version> old = grays(key);
        Set<String> names = new TreeSet<>(old.keySet());
        names.addAll(now.keySet());
        for (String name : names) {
            observed(key, name, old.get(name), Optional.ofNullable(now.get(name)));
        }
        grays.put(key, new TreeMap<>(now));
    }

    private void observed(
            ConfigName key, String gray, @Nullable Version old, Optional<Version> now) {
        if (old == null ? now.isPresent() : !old.isSameAs(now.orElse(null))) {
            String operation = old == null ? "I" : now.isPresent() ? "U" : "D";
            history.add(
                    new HistoryEntry(
                            key,
                            operation,
                            old == null ? now.get().by(BuiltInUsers.DATABASE) : old,
                            gray,
                            BuiltInUsers.DATABASE));
        }
    }

    void publishGray(ConfigName key, String name, Version version) {
        record(key, name, grays(key).put(name, version), version);
    }

    private void record(ConfigName key, String gray, @Nullable Version old, Version now) {
        history.add(
                new HistoryEntry(
                        key, old == null ? "I" : "U", old == null ? now : old, gray, now.user()));
    }

    void remove(ConfigName key, String user) {
        Optional.ofNullable(formal.remove(key))
                .ifPresent(old -> history.add(new HistoryEntry(key, "D", old, "", user)));
    }

    void removeGray(ConfigName key, String name, String user) {
        Optional.ofNullable(grays(key).remove(name))
                .ifPresent(old -> history.add(new HistoryEntry(key, "D", old, name, user)));
    }

    /**
     * Returns the model after the restore of a backup into a database, which keeps its history, and
     * adds the versions that the backup replaces.
     */
    Model restoredFrom(Model backup) {
        for (ConfigName key : keysWith(backup)) {
            Version wanted = backup.formal.get(key);
            if (wanted == null) {
                remove(key, RESTORE);
            } else if (!wanted.isSameAs(formal.get(key))) {
                replace(key, wanted);
            }
            backup.grays(key)
                    .forEach(
                            (name, gray) -> {
                                if (!gray.isSameAs(grays(key).get(name))) {
                                    publishGray(key, name, gray);
                                }
                            });
            List.copyOf(grays(key).keySet()).stream()
                    .filter(name -> !backup.grays(key).containsKey(name))
                    .forEach(name -> removeGray(key, name, RESTORE));
        }
        Model restored = backup.copy();
        restored.formal.putAll(formal);
        grays.forEach((key, all) -> restored.grays(key).putAll(all));
        restored.history.clear();
        restored.history.addAll(history);
        restored.keepSafeguardsOf(this);
        return restored;
    }

    private Set<ConfigName> keysWith(Model other) {
        Set<ConfigName> keys = new HashSet<>();
        for (Model side : List.of(this, other)) {
            keys.addAll(side.formal.keySet());
            keys.addAll(side.grays.keySet());
        }
        return keys;
    }

    /**
     * Returns the model of a node whose log is the log of {@code former}, while its database stays
     * as it is here.
     */
    Model withLogOf(Model former, boolean hasPermissionTable) {
        Model mixed = copy();
        mixed.tokens.clear();
        mixed.tokens.putAll(former.tokens);
        mixed.requests.clear();
        mixed.requests.addAll(former.requests);
        mixed.protectedNamespaces.clear();
        mixed.protectedNamespaces.addAll(former.protectedNamespaces);
        mixed.checkedNamespaces.clear();
        mixed.checkedNamespaces.addAll(former.checkedNamespaces);
        mixed.lostSafeguards.clear();
        mixed.lostSafeguards.addAll(former.lostSafeguards);
        mixed.keepSafeguardsOf(this);
        if (!hasPermissionTable) {
            mixed.rights.clear();
        }
        return mixed;
    }

    /**
     * Returns the model of a node whose tables have gone back to those of {@code dumped}, while its
     * log stays as it is here.
     */
    Model withTablesOf(Model dumped, boolean hasPermissionTable) {
        Model mixed = dumped.withLogOf(this, true);
        mixed.formal.clear();
        mixed.formal.putAll(formal);
        for (ConfigName key : keysWith(dumped)) {
            mixed.observe(key, dumped.formal(key));
            mixed.grays.put(key, grays(key));
            mixed.observeGrays(key, dumped.grays(key));
        }
        // The dump leaves the table of safeguards as it is.
        mixed.protectedNamespaces.clear();
        mixed.protectedNamespaces.addAll(protectedNamespaces);
        mixed.checkedNamespaces.clear();
        mixed.checkedNamespaces.addAll(checkedNamespaces);
        mixed.lostSafeguards.clear();
        mixed.lostSafeguards.addAll(lostSafeguards);
        if (!hasPermissionTable) {
            mixed.rights.clear();
            mixed.rights.addAll(rights);
        }
        return mixed;
    }

    /**
     * Keeps the safeguards that the database has from {@code before}. They are lost if this log
     * does not have them.
     */
    private void keepSafeguardsOf(Model before) {
        keepSafeguard(PROTECTION_LOST, protectedNamespaces, before.protectedNamespaces);
        keepSafeguard(CHECK_LOST, checkedNamespaces, before.checkedNamespaces);
    }

    private void keepSafeguard(String finding, Set<String> own, Set<String> ofDatabase) {
        if (lostSafeguards.remove(finding)) { // it was not in the log
            own.clear();
        }
        if (own.addAll(ofDatabase)) {
            lostSafeguards.add(finding);
        }
    }

    boolean isEmpty(String namespace) {
        return Stream.concat(
                        formal.keySet().stream(),
                        grays.keySet().stream().filter(key -> !grays(key).isEmpty()))
                .noneMatch(key -> key.namespace().equals(namespace));
    }

    boolean isListed(String namespace) {
        Space space = namespaces.get(namespace);
        return namespace.equals(PUBLIC)
                || (space != null && !(space.isRemoved() && isEmpty(namespace)));
    }

    boolean isKnown(String namespace) {
        return isListed(namespace)
                || !isEmpty(namespace)
                || (namespace.equals(ReviewSteps.PROD) && !agents.isEmpty());
    }

    boolean hasRole(String role) {
        return roles.stream().anyMatch(one -> one.role().equals(role));
    }

    void removeUser(String user) {
        users.remove(user);
        roles.removeIf(one -> one.user().equals(user));
    }

    static String md5(String content) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("MD5").digest(content.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException impossible) { // every JDK has it
            throw new IllegalStateException(impossible);
        }
    }
}
