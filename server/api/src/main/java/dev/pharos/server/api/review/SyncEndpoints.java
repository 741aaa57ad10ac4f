package dev.pharos.server.api.review;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.sync.SyncedConfig;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.sync.SyncService;
import java.util.List;

/** Reads and records the versions of the last {@code config sync} of a namespace. */
public record SyncEndpoints(SyncService syncs) implements Endpoints {
    private static final Param<JsonObject> BODY = Field.jsonObject("configs");

    /**
     * The state in which the last sync has left a configuration.
     *
     * @param md5 empty if the configuration did not exist
     * @param request the unfinished change request of the sync, or 0
     * @param version the number of changes of the md5
     */
    public record Synced(@JsonUnwrapped ConfigName name, String md5, long request, long version) {
        public static Synced of(SyncedConfig one) {
            return new Synced(ConfigName.of(one.key()), one.md5(), one.request(), one.version());
        }
    }

    /** The records of one namespace. */
    public record SyncRecords(@JsonInclude List<Synced> configs) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Shows the versions that config sync has last left in a namespace")
                        .at("/v3/admin/ops/config/sync")
                        .takes(NAMESPACE)
                        .answers(SyncRecords.class, this::last),
                post(USER, "Records the versions that config sync has left in a namespace")
                        .at("/v3/admin/ops/config/sync")
                        .takes(NAMESPACE, BODY)
                        .reads(SyncRecords.class)
                        .confirms(this::record));
    }

    private SyncRecords last(Request r) {
        return new SyncRecords(
                syncs.last(r.caller(), r.get(NAMESPACE)).stream().map(Synced::of).toList());
    }

    private void record(Request r) {
        Namespace namespace = r.get(NAMESPACE);
        List<SyncedConfig> configs =
                r.get(BODY).objects("configs").stream()
                        .map(
                                one ->
                                        new SyncedConfig(
                                                new ConfigKey(
                                                        namespace,
                                                        one.text("groupName", ""),
                                                        one.text("dataId", "")),
                                                one.text("md5", ""),
                                                one.number("request", 0),
                                                one.number("version", 0)))
                        .toList();
        syncs.record(r.caller(), namespace, configs);
    }
}
