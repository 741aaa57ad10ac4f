package dev.pharos.server.service.mcp;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.mcp.McpSpecification.Endpoints;
import dev.pharos.server.service.mcp.McpStore.VersionKey;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Publishes and removes versions of MCP servers.
 *
 * <p>A version is published in this order: its description, its tools and resources, its entry in
 * the list of its server. So readers see it once it is complete, and of two requests that publish
 * the same version at the same time, the one that comes second to the description is refused. A
 * change of an existing version that fails halfway leaves the new description with the former
 * tools, until it is repeated.
 *
 * <p>Fails: every stage with {@code FaultException}. Thread: any; never blocks.
 */
final class McpVersionWriter {
    /** Time after which a description that is in no list was left by an interrupted request. */
    private static final Duration INTERRUPTED = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final AccessControl access;
    private final McpStore store;
    private final McpEndpointService endpoints;

    /**
     * A publication in progress.
     *
     * @param tools absent, like the resources: an existing version keeps its own
     * @param isListed whether the version exists
     * @param isLatest whether it becomes the latest one
     */
    record Change(
            Caller caller,
            VersionKey key,
            McpSpecification sent,
            Optional<String> tools,
            Optional<String> resources,
            Optional<Instance.Address> address,
            boolean isListed,
            boolean isLatest) {}

    McpVersionWriter(
            NodeRuntime runtime,
            AccessControl access,
            McpStore store,
            McpEndpointService endpoints) {
        this.runtime = runtime;
        this.access = access;
        this.store = store;
        this.endpoints = endpoints;
    }

    /** Fails: {@code FailedPrecondition} if another request publishes the same version now. */
    CompletionStage<Void> publish(Change change) {
        requireWrite(change.caller(), change.key());
        if (change.resources().isPresent()) {
            access.requireWrite(change.caller(), change.key().resources());
        }
        Optional<Configuration> before = store.find(change.caller(), change.key().description());
        McpSpecification complete =
                complete(
                        change,
                        before.filter(_ -> change.isListed()).flatMap(store::specification));
        if (!change.isListed() && before.filter(this::isRecent).isPresent()) {
            return OutcomeStages.refused(busy(change));
        }
        return store.putDescription(change.caller(), change.key(), complete, before)
                .exceptionallyCompose(
                        failure ->
                                StageFailures.is(Fault.Conflict.class, failure)
                                        ? OutcomeStages.refused(busy(change))
                                        : CompletableFuture.failedStage(failure))
                .thenCompose(
                        md5 ->
                                publishRest(change, complete, md5)
                                        .exceptionallyCompose(
                                                failure -> undo(change, md5, failure)));
    }

    private boolean isRecent(Configuration config) {
        return config.modified().atMillis() > runtime.millis() - INTERRUPTED.toMillis();
    }

    /** Adds the time, and what a request leaves as it was. */
    private McpSpecification complete(Change change, Optional<McpSpecification> before) {
        McpSpecification sent = change.sent();
        Endpoints own = Endpoints.own(change.key().namespace(), sent.name(), sent.number(), "");
        Instant now = Instant.ofEpochMilli(runtime.millis()).truncatedTo(ChronoUnit.SECONDS);
        return new McpSpecification(
                sent.name(),
                new McpServer.Version(sent.number(), now.toString()),
                sent.isRemote(),
                sent.endpoints()
                        .or(() -> before.flatMap(McpSpecification::endpoints))
                        .or(() -> Optional.of(own))
                        .filter(_ -> sent.isRemote()),
                change.tools()
                        .map(_ -> change.key().tools().dataId())
                        .or(() -> before.flatMap(McpSpecification::toolsId)),
                change.resources()
                        .map(_ -> change.key().resources().dataId())
                        .or(() -> before.flatMap(McpSpecification::resourcesId)),
                sent.description());
    }

    /** {@code md5} is that of the published description. */
    private CompletionStage<Void> publishRest(
            Change change, McpSpecification complete, String md5) {
        Caller caller = change.caller();
        VersionKey key = change.key();
        CompletionStage<Void> done =
                putPart(change, key.tools(), change.tools(), md5)
                        .thenCompose(
                                _ -> putPart(change, key.resources(), change.resources(), md5));
        if (complete.endpoints().isPresent() && change.address().isPresent()) {
            ServiceName service = complete.endpoints().get().service();
            done =
                    done.thenCompose(
                            _ -> endpoints.replace(caller, service, change.address().get()));
        }
        return done.thenCompose(
                _ -> store.changeList(caller, key, known -> enlist(change, complete, md5, known)));
    }

    private CompletionStage<Void> putPart(
            Change change, ConfigKey key, Optional<String> text, String md5) {
        return text.isPresent()
                ? store.putPart(
                        change.caller(),
                        change.sent().name(),
                        key,
                        text.get(),
                        () -> requireOwn(change, md5))
                : CompletableFuture.completedStage(null);
    }

    /**
     * Fails: {@code FailedPrecondition}, thrown, if the id is that of a server with another name.
     */
    static void requireName(Optional<McpServer> known, String name) {
        if (known.isPresent() && !known.get().name().equals(name)) {
            throw new FaultException(
                    new Fault.FailedPrecondition(
                            Topic.MCP_SERVER,
                            name,
                            "another server has the id " + known.get().id()));
        }
    }

    private Optional<McpServer> enlist(
            Change change, McpSpecification complete, String md5, Optional<McpServer> known) {
        requireOwn(change, md5);
        requireName(known, complete.name());
        return known.map(server -> server.with(complete, change.isLatest()))
                .or(() -> Optional.of(McpServer.of(change.key().id(), complete)));
    }

    /**
     * Requires that no other request has changed the description, whose tools would be mixed with
     * those of this one.
     */
    private void requireOwn(Change change, String md5) {
        if (!isOwn(change, md5)) {
            throw new FaultException(busy(change));
        }
    }

    private boolean isOwn(Change change, String md5) {
        return store.find(change.caller(), change.key().description())
                .filter(config -> config.content().md5().equals(md5))
                .isPresent();
    }

    /** Removes what a refused request has written of a new version, so that it can be repeated. */
    private CompletionStage<Void> undo(Change change, String md5, Throwable failure) {
        boolean isRefused =
                StageFailures.fault(failure)
                        .filter(fault -> !(fault instanceof Fault.OutcomeUnknown))
                        .isPresent();
        return isRefused && !change.isListed() && isOwn(change, md5)
                ? remove(change.caller(), change.sent().name(), change.key())
                        .handle((_, _) -> failure)
                        .thenCompose(CompletableFuture::failedStage)
                : CompletableFuture.failedStage(failure);
    }

    /** Removes a version that is in no list, with the service that was made for it. */
    CompletionStage<Void> remove(Caller caller, String name, VersionKey key) {
        Optional<McpSpecification> removed = store.specification(caller, key);
        Endpoints own = Endpoints.own(key.namespace(), name, key.number(), "");
        boolean hasOwn =
                removed.flatMap(McpSpecification::endpoints)
                        .filter(one -> one.service().equals(own.service()))
                        .isPresent();
        return store.remove(caller, key, removed)
                .thenCompose(
                        _ ->
                                hasOwn
                                        ? endpoints.remove(caller, own.service())
                                        : CompletableFuture.completedStage(null));
    }

    void requireWrite(Caller caller, VersionKey key) {
        access.requireWrite(caller, key.list());
        access.requireWrite(caller, key.description());
        access.requireWrite(caller, key.tools());
        store.specification(caller, key)
                .flatMap(McpSpecification::resourcesId)
                .ifPresent(id -> access.requireWrite(caller, key.resources(id)));
    }

    private static Fault busy(Change change) {
        return new Fault.FailedPrecondition(
                Topic.MCP_SERVER,
                change.sent().name(),
                "another request is publishing version "
                        + change.sent().number()
                        + "; if that was interrupted, try again in ten seconds");
    }
}
