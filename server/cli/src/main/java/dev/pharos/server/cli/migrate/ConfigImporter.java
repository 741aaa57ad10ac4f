package dev.pharos.server.cli.migrate;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.api.json.ai.JsonLayouts;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.ImportReport.Kind;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.remote.link.RemoteConfigs;
import dev.pharos.server.remote.link.RemoteReader;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.link.configs.ConfigComparison;
import dev.pharos.server.service.link.side.ConfigSide.Gray;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.IoTask;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Imports the configurations and the gray releases of a namespace. See {@link Importer}. */
record ConfigImporter(
        RemoteReader source,
        NodeClient node,
        RemoteReader target,
        Importer.Selection selection,
        ImportReport report) {
    /**
     * The author name that is stored with imported configurations. If a configuration still has
     * this author, nobody has edited it since the import, so a later import may overwrite it.
     */
    static final String AUTHOR = "pharos migrate";

    /**
     * Checks data ids and groups with the rules for client requests. A Nacos server may store names
     * that break these rules, if they were entered in its console or directly in its database.
     */
    static final ConfigValidator NAMES = new ConfigValidator(Integer.MAX_VALUE);

    private static final Phrase CHANGED_HERE =
            new Phrase("differs from the source server, and was created or changed on this node");

    static final Phrase GRAYS_HIDDEN =
            new Phrase(
                    "the source server does not show some or all of its gray releases ({reason})");

    /**
     * What an import must know about a part of a skill, a prompt, an MCP server or an agent before
     * it writes any part.
     *
     * @param listed the parts that this part refers to
     * @param isKept whether the node has its own version, which the import must not replace
     */
    private record Part(ConfigKey key, List<ConfigKey> listed, boolean isKept) {}

    /** The version that the node should have, and the version that it has. */
    private record Copy(
            ConfigKey key,
            Version wanted,
            Optional<RemoteConfigs.Stored> present,
            boolean isSame) {}

    void run(Namespace namespace, Progress progress) throws IOException {
        Set<ConfigKey> keys = new TreeSet<>(source.configs().md5s(namespace).keySet());
        for (var unclear : source.configs().unclear(namespace).entrySet()) {
            ConfigKey key = unclear.getKey();
            if (NAMES.key(key).isEmpty()) {
                keys.remove(key);
                report.add(
                        Kind.CONFIGURATIONS,
                        ImportResult.FAILED,
                        Phrase.of(key),
                        unclear.getValue());
            } else {
                keys.add(key);
            }
        }
        Map<InternalConfig, Queue<Part>> objects = new ConcurrentHashMap<>();
        ParallelTasks.forEach(keys, progress, key -> importConfig(key, objects));
        List<ConfigKey> unread =
                keys.stream().filter(key -> report.isOpen(Phrase.of(key))).toList();
        Set<ConfigKey> present =
                objects.isEmpty() ? Set.of() : target.configs().md5s(namespace).keySet();
        List<ConfigKey> own = present.stream().filter(key -> !keys.contains(key)).toList();
        ParallelTasks.forEach(
                objects.entrySet(),
                progress,
                one -> importObject(one.getKey(), List.copyOf(one.getValue()), unread, own));
    }

    private void importConfig(ConfigKey key, Map<InternalConfig, Queue<Part>> objects)
            throws IOException {
        Optional<Fault> fault = NAMES.key(key);
        if (fault.isPresent()) {
            report.leaveOut(
                    Phrase.of(key),
                    new Phrase("clients cannot request this name: {reason}")
                            .with("reason", fault.get().phrase()));
            return;
        }
        guard(Kind.CONFIGURATIONS, Phrase.of(key), () -> importOrCollect(key, objects));
        guard(
                Kind.GRAY_RELEASES,
                new Phrase("{configuration} (gray)").with("configuration", key),
                () -> importGrays(key));
    }

    /**
     * Imports an ordinary configuration. A part is only added to {@code objects}, without its
     * content.
     */
    private void importOrCollect(ConfigKey key, Map<InternalConfig, Queue<Part>> objects)
            throws IOException {
        Copy copy = read(key).orElse(null);
        if (copy == null) {
            return;
        }
        Optional<InternalConfig> owner = InternalConfig.of(key, copy.wanted().metadata());
        if (owner.isEmpty()) {
            write(copy);
            return;
        }
        var part =
                new Part(key, JsonLayouts.ALL.listedIn(key, stored(copy.wanted())), isKept(copy));
        objects.computeIfAbsent(owner.get(), _ -> new ConcurrentLinkedQueue<>()).add(part);
    }

    /**
     * Imports no part if the node has changed a part. Otherwise it writes the indexes last, and
     * stops at the first failure, so that no index lists a missing file.
     *
     * @param unread the configurations that could not be read
     * @param own the configurations that only the node has
     */
    private void importObject(
            InternalConfig owner, List<Part> parts, List<ConfigKey> unread, List<ConfigKey> own)
            throws IOException {
        Phrase name =
                new Phrase("{owner} in {namespace}")
                        .with("owner", owner.phrase())
                        .with("namespace", parts.getFirst().key().namespace());
        if (parts.stream().anyMatch(Part::isKept)) {
            report.kept(Kind.CONFIGURATIONS, name, CHANGED_HERE);
            return;
        }
        Set<ConfigKey> listed = new HashSet<>();
        parts.forEach(part -> listed.addAll(part.listed()));
        Optional<ConfigKey> failed =
                unread.stream()
                        .filter(
                                key ->
                                        listed.contains(key)
                                                || InternalConfig.of(key, ConfigMetadata.NONE)
                                                        .equals(Optional.of(owner)))
                        .findAny();
        if (failed.isPresent()) {
            report.leaveOut(
                    name, new Phrase("its part {key} was not imported").with("key", failed.get()));
            return;
        }
        List<Part> ordered =
                parts.stream()
                        .sorted(
                                Comparator.comparing((Part part) -> !part.listed().isEmpty())
                                        .thenComparing(part -> !listed.contains(part.key())))
                        .toList();
        report.guard(
                Kind.CONFIGURATIONS,
                name,
                () -> {
                    requireNoNamesake(owner, ordered.getLast().key(), own);
                    writeInOrder(ordered);
                });
    }

    private void requireNoNamesake(InternalConfig owner, ConfigKey index, List<ConfigKey> own)
            throws IOException {
        for (ConfigKey key : own) {
            if (JsonLayouts.ALL.areNamesakes(index, key)
                    && target.configs()
                            .read(key)
                            .flatMap(one -> InternalConfig.of(key, one.metadata()))
                            .equals(Optional.of(owner))) {
                throw new PhrasedException(owner.existsWithAnotherId());
            }
        }
    }

    private void writeInOrder(List<Part> parts) throws IOException {
        for (Part part : parts) {
            Optional<Copy> copy = read(part.key());
            if (copy.isEmpty() || !write(copy.get())) {
                throw new PhrasedException(
                        new Phrase("its part {key} was not imported").with("key", part.key()));
            }
        }
    }

    /** Reads both sides. If the source lacks the configuration, reports that and returns empty. */
    private Optional<Copy> read(ConfigKey key) throws IOException {
        Version original = source.configs().read(key).orElse(null);
        if (original == null) {
            report.leaveOut(
                    Phrase.of(key),
                    new Phrase("the source server no longer has this configuration"));
            return Optional.empty();
        }
        Optional<RemoteConfigs.Stored> present = target.configs().stored(key);
        Optional<Version> own = present.map(RemoteConfigs.Stored::version);
        var replaced = own.map(ConfigImporter::stored);
        String text = original.content().text();
        if (JsonLayouts.ALL.makesPublic(key, text, replaced)) {
            report.leaveOut(
                    new Phrase("the scope in {key}").with("key", key),
                    new Phrase(
                            "the skill is public at the source, but its copy is"
                                    + " private; if the copy should be public, change its scope"
                                    + " in the console"));
        }
        var wanted =
                new Version(
                        original.content().withText(JsonLayouts.ALL.copied(key, text, replaced)),
                        original.metadata());
        var both =
                ConfigComparison.withoutGrays(
                        key, own, Optional.of(wanted), Phrase.EMPTY, source.configs());
        return Optional.of(
                new Copy(key, wanted, present, both.hasSameContent() && both.hasSameDetails()));
    }

    private static ConfigChange.Version stored(Version version) {
        return new ConfigChange.Version(version.content(), version.metadata());
    }

    private boolean isKept(Copy copy) {
        return !copy.isSame()
                && copy.present().filter(own -> !mayReplace(own.author())).isPresent();
    }

    /** Returns whether the node has the wanted version afterwards. */
    private boolean write(Copy copy) throws IOException {
        ConfigKey key = copy.key();
        if (copy.isSame()) {
            report.add(Kind.CONFIGURATIONS, ImportResult.UNCHANGED);
            return true;
        }
        if (isKept(copy)) {
            report.kept(Kind.CONFIGURATIONS, Phrase.of(key), CHANGED_HERE);
            return false;
        }
        Map<String, String> form = publication(key, copy.wanted().toParameters());
        Map<String, String> condition =
                copy.present()
                        .map(one -> Map.of("If-Match", '"' + one.md5() + '"'))
                        .orElse(Map.of("If-None-Match", "*"));
        NodeClient.Response response = node.send(StoredConfigs.CONFIGS, condition, form);
        if (response.status() == HTTP_CONFLICT) {
            report.kept(
                    Kind.CONFIGURATIONS,
                    Phrase.of(key),
                    new Phrase("was changed on this node during the import"));
            return false;
        }
        node.requireSuccess(response);
        report.written(Kind.CONFIGURATIONS, copy.present());
        return true;
    }

    private boolean mayReplace(String author) {
        return selection.overwrites() || author.equals(AUTHOR);
    }

    private static Map<String, String> publication(ConfigKey key, Map<String, String> content) {
        Map<String, String> form = StoredConfigs.parameters(key, content);
        form.put("src_user", AUTHOR);
        // Nacos' console can import configurations with blank content, so the node must accept such
        // configurations too.
        form.put("acceptsBlank", "true");
        return form;
    }

    private void importGrays(ConfigKey key) throws IOException {
        Map<String, Gray> present = new TreeMap<>();
        target.configs().grays(key).forEach(one -> present.put(one.rule().name(), one));
        List<Gray> all;
        try {
            all = source.configs().grays(key);
        } catch (RefusedException e) {
            report.leaveOut(Kind.GRAY_RELEASES.label(), GRAYS_HIDDEN.with("reason", e.phrase()));
            return;
        }
        for (Gray wanted : all) {
            importGray(key, wanted, Optional.ofNullable(present.remove(wanted.rule().name())));
        }
        for (Gray ended : present.values()) {
            if (ended.rule() instanceof GrayRelease.AddressRule && ended.author().equals(AUTHOR)) {
                node.requireSuccess(
                        node.delete(
                                StoredConfigs.CONFIGS,
                                StoredConfigs.parameters(key, Map.of("beta", "true"))));
                report.add(Kind.GRAY_RELEASES, ImportResult.UPDATED);
            }
        }
    }

    private void importGray(ConfigKey key, Gray wanted, Optional<Gray> present) throws IOException {
        if (present.isPresent() && present.get().isSame(wanted)) {
            report.add(Kind.GRAY_RELEASES, ImportResult.UNCHANGED);
            return;
        }
        if (present.isPresent() && !mayReplace(present.get().author())) {
            report.kept(
                    Kind.GRAY_RELEASES,
                    new Phrase("{configuration} ({rule})")
                            .with("configuration", key)
                            .with("rule", wanted.rule().name()),
                    CHANGED_HERE);
            return;
        }
        Map<String, String> content = new TreeMap<>(Map.of("content", wanted.content().text()));
        if (!wanted.content().encryptedKey().isEmpty()) {
            content.put("encryptedDataKey", wanted.content().encryptedKey());
        }
        Map<String, String> headers = Map.of();
        switch (wanted.rule()) {
            case GrayRelease.AddressRule(String ips) -> headers = Map.of("betaIps", ips);
            case GrayRelease.TagRule(String tag) -> content.put("tag", tag);
        }
        node.requireSuccess(node.send(StoredConfigs.CONFIGS, headers, publication(key, content)));
        report.written(Kind.GRAY_RELEASES, present);
    }

    /** Runs a step if its kind is selected. */
    private void guard(Kind kind, Phrase name, IoTask step) throws IOException {
        if (selection.kinds().contains(kind)) {
            report.guard(kind, name, step);
        }
    }
}
