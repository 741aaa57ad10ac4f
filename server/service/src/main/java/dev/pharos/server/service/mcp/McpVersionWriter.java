package dev.pharos.server.service.mcp;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.mcp.McpSpecification.Endpoints;
import dev.pharos.server.service.mcp.McpStore.VersionKey;
import dev.pharos.server.service.versioned.VersionEndpoints;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.service.versioned.VersionStore.Document;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Publishes and removes versions of MCP servers.
 *
 * <p>A publication writes the description first, then the tools and resources, and finally the
 * entry in the server's list of versions. So readers see a new version only when it is complete. If
 * two requests publish the same version at the same time, the second to write the description is
 * refused. If an unconditional update of an existing version fails halfway, the version has the new
 * description and the old tools until the update is retried.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 */
record McpVersionWriter(
        VersionStore versions, AccessControl access, McpStore store, VersionEndpoints endpoints) {
    /**
     * How long the publication of a version may take. A publication writes the version's
     * description first, and adds the version to the server's list last. If the version is still
     * not listed after this time, the publication counts as interrupted.
     */
    private static final Duration INTERRUPTED = Duration.ofSeconds(10);

    /**
     * A publication in progress.
     *
     * @param isListed whether the version already exists
     * @param isLatest whether the version becomes the latest version
     */
    record Change(
            Caller caller,
            VersionKey key,
            McpService.Publication sent,
            boolean isListed,
            boolean isLatest) {}

    /**
     * Publishes a version. Fails with {@code FailedPrecondition} if another request is publishing
     * the same version.
     */
    void publish(Change change) {
        requireWrite(change.caller(), change.key());
        if (change.sent().resources().isPresent()) {
            access.requireWrite(change.caller(), change.key().resources());
        }
        Document before = versions.read(change.caller(), change.key().description());
        McpSpecification complete =
                complete(change, store.specification(before).filter(_ -> change.isListed()));
        if (change.sent().address().isPresent()) {
            // Checks the endpoints first, so that a refusal changes nothing.
            complete.endpoints().ifPresent(at -> requireEndpoints(change, at.service()));
        }
        requireStorable(change, before, complete);
        if (!change.caller().expected().isAny() && change.isListed()) {
            replace(change, complete);
            return;
        }
        change.caller().expected().require(ExpectedVersion.NONE, complete.title());
        if (!change.isListed() && before.config().filter(this::isRecent).isPresent()) {
            throw busy(change);
        }
        ConfigEdit.Replace description = store.putDescription(before, change.key(), complete);
        String md5 = description.content().md5();
        try {
            versions.writeSingly(change.caller(), List.of(description));
        } catch (FaultException e) {
            throw e.fault() instanceof Fault.Conflict ? busy(change) : e;
        }
        try {
            publishRest(change, complete, md5);
        } catch (FaultException e) {
            if (!(e.fault() instanceof Fault.OutcomeUnknown)
                    && !change.isListed()
                    && isOwn(change, md5)) {
                undo(change);
            }
            throw e;
        }
    }

    /**
     * Replaces a version that has the expected state. Its documents are written together, because
     * an edit of the tools may leave the description unchanged.
     */
    private void replace(Change change, McpSpecification complete) {
        versions.change(change.caller(), () -> replacement(change, complete));
        String text = store.format().text(change.key().id(), complete);
        finish(change, complete, ConfigContent.of(text, "", "").md5());
    }

    private List<ConfigEdit> replacement(Change change, McpSpecification complete) {
        Caller caller = change.caller();
        VersionKey key = change.key();
        List<ConfigEdit> edits = new ArrayList<>();
        edits.add(store.putDescription(versions.read(caller, key.description()), key, complete));
        BiConsumer<ConfigKey, String> put =
                (part, text) ->
                        edits.add(
                                store.putPart(versions.read(caller, part), complete.name(), text));
        change.sent().tools().ifPresent(text -> put.accept(key.tools(), text));
        change.sent().resources().ifPresent(text -> put.accept(key.resources(), text));
        // This check comes last, because the edits detect only changes after their own reads.
        caller.expected()
                .require(store.digest(caller, key).orElse(ExpectedVersion.NONE), complete.title());
        return edits;
    }

    private void requireEndpoints(Change change, ServiceName service) {
        access.requireWrite(change.caller(), service);
        if (!service.name().chars().allMatch(AllowedCharacters.NARROW::allows)) {
            throw FaultException.invalid(
                    "name",
                    change.sent().specification().title(),
                    new Phrase(
                            "a name and a version without white space and Chinese characters,"
                                    + " because they name the service of the server's endpoints"));
        }
        change.sent()
                .address()
                .ifPresent(at -> endpoints.requireValid(change.caller(), service, at));
    }

    /** Checks all documents before the first write, so that a refusal leaves no history. */
    private void requireStorable(Change change, Document before, McpSpecification complete) {
        VersionKey key = change.key();
        Function<ConfigKey, Document> read = part -> versions.read(change.caller(), part);
        Stream.of(
                        Optional.of(store.putDescription(before, key, complete)),
                        Optional.of(
                                store.putList(
                                        read.apply(key.list()), McpServer.of(key.id(), complete))),
                        change.sent()
                                .tools()
                                .map(
                                        text ->
                                                store.putPart(
                                                        read.apply(key.tools()),
                                                        complete.name(),
                                                        text)),
                        change.sent()
                                .resources()
                                .map(
                                        text ->
                                                store.putPart(
                                                        read.apply(key.resources()),
                                                        complete.name(),
                                                        text)))
                .<ConfigEdit>flatMap(Optional::stream)
                .forEach(
                        edit ->
                                FaultException.throwIfPresent(
                                        versions.configs().editor().rules().check(edit, false)));
    }

    private boolean isRecent(Configuration config) {
        return config.modified().atMillis() > versions.runtime().millis() - INTERRUPTED.toMillis();
    }

    /**
     * Returns the specification to store. It is the specification from the request, with the
     * current time added. Fields that the request omits keep their stored values.
     */
    private McpSpecification complete(Change change, Optional<McpSpecification> before) {
        McpSpecification sent = change.sent().specification();
        Endpoints own = Endpoints.own(change.key().namespace(), sent.name(), sent.number(), "");
        Endpoints former = before.flatMap(McpSpecification::endpoints).orElse(own);
        Optional<String> toolsId = change.sent().tools().map(_ -> change.key().tools().dataId());
        Optional<String> resourcesId =
                change.sent().resources().map(_ -> change.key().resources().dataId());
        return new McpSpecification(
                sent.name(),
                new McpServer.Version(sent.number(), versions.now()),
                sent.isRemote(),
                sent.isRemote() ? Optional.of(sent.endpoints().orElse(former)) : Optional.empty(),
                toolsId.or(() -> before.flatMap(McpSpecification::toolsId)),
                resourcesId.or(() -> before.flatMap(McpSpecification::resourcesId)),
                sent.description());
    }

    /**
     * Finishes a publication after the version's description has been written. Writes the tools,
     * the resources, the endpoint, and the entry in the server's list of versions.
     *
     * @param md5 the md5 of the description that was written
     */
    private void publishRest(Change change, McpSpecification complete, String md5) {
        change.sent().tools().ifPresent(text -> putPart(change, change.key().tools(), text, md5));
        change.sent()
                .resources()
                .ifPresent(text -> putPart(change, change.key().resources(), text, md5));
        finish(change, complete, md5);
    }

    /** Writes the endpoint, and the entry in the server's list of versions. */
    private void finish(Change change, McpSpecification complete, String md5) {
        if (complete.endpoints().isPresent() && change.sent().address().isPresent()) {
            ServiceName service = complete.endpoints().get().service();
            endpoints.replace(change.caller(), service, change.sent().address().get());
        }
        versions.change(change.caller(), () -> enlist(change, complete, md5));
    }

    private void putPart(Change change, ConfigKey key, String text, String md5) {
        versions.change(
                change.caller(),
                () -> {
                    Document before = versions.read(change.caller(), key);
                    requireOwn(change, md5);
                    return List.of(
                            store.putPart(before, change.sent().specification().name(), text));
                });
    }

    /**
     * Throws a {@code FailedPrecondition} fault if the id already belongs to a server with another
     * name.
     */
    static void requireName(Optional<McpServer> known, String name) {
        if (known.isPresent() && !known.get().name().equals(name)) {
            throw FaultException.failedPrecondition(
                    Topic.MCP_SERVER,
                    name,
                    new Phrase("another server has the id {id}").with("id", known.get().id()));
        }
    }

    private List<ConfigEdit> enlist(Change change, McpSpecification complete, String md5) {
        Document list = versions.read(change.caller(), change.key().list());
        Optional<McpServer> known = store.server(list);
        requireOwn(change, md5);
        requireName(known, complete.name());
        McpServer now =
                known.map(server -> server.with(complete, change.isLatest()))
                        .orElseGet(() -> McpServer.of(change.key().id(), complete));
        return List.of(store.putList(list, now));
    }

    /**
     * Fails if a concurrent request has overwritten the description that this request wrote. This
     * prevents a version from getting its description from one request and its tools from another.
     */
    private void requireOwn(Change change, String md5) {
        if (!isOwn(change, md5)) {
            throw busy(change);
        }
    }

    private boolean isOwn(Change change, String md5) {
        return versions.read(change.caller(), change.key().description()).md5().equals(md5);
    }

    /**
     * Cleans up after the publication of a new version was refused. Removes the configurations that
     * were already written, so that the request can be retried.
     */
    private void undo(Change change) {
        Caller caller = change.caller();
        Map<VersionKey, ServiceName> services = ownServices(caller, List.of(change.key()));
        List<ConfigEdit> removals = store.removals(caller, change.key());
        try {
            versions.writeSingly(caller, removals);
            removeServices(caller, services);
        } catch (FaultException _) {
            // Ignore this failure, so that the caller gets the original error.
        }
    }

    /**
     * Removes versions of a server, together with their default endpoint services. A version that
     * is published concurrently is kept.
     */
    void remove(Caller caller, List<VersionKey> keys) {
        keys.forEach(key -> requireWrite(caller, key));
        Map<VersionKey, ServiceName> services = ownServices(caller, keys);
        versions.change(caller, () -> removals(caller, keys));
        removeServices(caller, services);
    }

    private List<ConfigEdit> removals(Caller caller, List<VersionKey> keys) {
        Document list = versions.read(caller, keys.getFirst().list());
        List<String> numbers = keys.stream().map(VersionKey::number).toList();
        List<ConfigEdit> edits = new ArrayList<>();
        edits.add(
                store.server(list)
                        .flatMap(server -> server.without(numbers))
                        .map(left -> store.putList(list, describe(caller, list, left)))
                        .orElseGet(list::remove));
        keys.forEach(key -> edits.addAll(store.removals(caller, key)));
        if (!caller.expected().isAny()) {
            caller.expected()
                    .require(store.wholeDigest(caller, keys.getFirst()), keys.getFirst().id());
        }
        return edits;
    }

    /**
     * Returns a copy of {@code server} with the description of its latest version. Call this after
     * removing a version, because the latest version may have changed.
     */
    private McpServer describe(Caller caller, Document list, McpServer server) {
        VersionKey latest = new VersionKey(list.key().namespace(), server.id(), server.latest());
        return store.specification(caller, latest)
                .map(version -> server.with(version, true))
                .orElse(server);
    }

    private Map<VersionKey, ServiceName> ownServices(Caller caller, List<VersionKey> keys) {
        Map<VersionKey, ServiceName> services = new LinkedHashMap<>();
        for (VersionKey key : keys) {
            store.specification(caller, key)
                    .flatMap(version -> version.ownService(key.namespace()))
                    .ifPresent(service -> services.put(key, service));
        }
        return services;
    }

    /**
     * Removes the endpoint services of removed versions. A service is kept if its version has been
     * published again.
     */
    private void removeServices(Caller caller, Map<VersionKey, ServiceName> services) {
        services.forEach(
                (key, service) -> {
                    if (store.specification(caller, key).isEmpty()) {
                        endpoints.remove(caller, service);
                    }
                });
    }

    private void requireWrite(Caller caller, VersionKey key) {
        access.requireWrite(caller, key.list());
        access.requireWrite(caller, key.description());
        access.requireWrite(caller, key.tools());
        store.specification(caller, key)
                .flatMap(McpSpecification::resourcesId)
                .ifPresent(id -> access.requireWrite(caller, key.resources(id)));
    }

    private static FaultException busy(Change change) {
        return FaultException.failedPrecondition(
                Topic.MCP_SERVER,
                change.sent().specification().name(),
                new Phrase(
                                "another request is publishing version {number}; if that request"
                                        + " was interrupted, try again in ten seconds")
                        .with("number", change.sent().specification().number()));
    }
}
