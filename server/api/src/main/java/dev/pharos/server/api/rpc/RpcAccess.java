package dev.pharos.server.api.rpc;

import dev.pharos.core.access.Action;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.MissingRights.Needed;
import java.util.Set;

/** Declares the row of the access table for each type of gRPC request. */
public final class RpcAccess {
    private static final Set<String> OF_APPLICATIONS =
            Set.of(
                    "InstanceRequest",
                    "PersistentInstanceRequest",
                    "BatchInstanceRequest",
                    "ServiceQueryRequest",
                    "ServiceListRequest",
                    "SubscribeServiceRequest",
                    "NamingFuzzyWatchRequest",
                    "ConfigQueryRequest",
                    "ConfigPublishRequest",
                    "ConfigRemoveRequest",
                    "ConfigBatchListenRequest",
                    "LockOperationRequest",
                    "QueryMcpServerRequest",
                    "ReleaseMcpServerRequest",
                    "McpServerEndpointRequest",
                    "QueryAgentCardRequest",
                    "ReleaseAgentCardRequest",
                    "AgentEndpointRequest",
                    "BatchAgentEndpointRequest",
                    "QueryPromptRequest");

    private static final Set<String> UNSUPPORTED = UnsupportedRpc.table().keySet();

    private RpcAccess() {}

    /**
     * Returns the access rule of a type. A type that is not declared here is an operator's request.
     * An unsupported type counts as an application's request, because a login would not help.
     */
    public static Access of(String type) {
        return OF_APPLICATIONS.contains(type) || UNSUPPORTED.contains(type)
                ? Access.APPLICATION
                : Access.USER;
    }

    /** Returns what a request needs, for the login report. */
    static Needed needed(RpcCall call) {
        String type = call.request().type();
        try {
            return switch (type) {
                case "InstanceRequest", "PersistentInstanceRequest", "BatchInstanceRequest" ->
                        Needed.of(Action.WRITE, Resource.of(call.service()));
                case "ServiceQueryRequest", "SubscribeServiceRequest" ->
                        Needed.of(Action.READ, Resource.of(call.service()));
                case "ConfigPublishRequest", "ConfigRemoveRequest" ->
                        Needed.of(Action.WRITE, config(call.json()));
                case "ConfigQueryRequest" -> Needed.of(Action.READ, config(call.json()));
                case "ConfigBatchListenRequest" ->
                        call.json().objects("configListenContexts").stream()
                                .findFirst()
                                .map(first -> Needed.of(Action.READ, config(first)))
                                .orElse(Needed.login(type));
                default -> Needed.login(type);
            };
        } catch (FaultException _) {
            return Needed.login(type); // A name is invalid.
        } catch (InvalidJsonException _) {
            return Needed.login(type); // A field has the wrong type.
        }
    }

    private static Resource config(JsonObject json) {
        return Resource.of(
                new ConfigKey(
                        Namespace.of(json.text("tenant", "")),
                        json.text("group", ""),
                        json.text("dataId", "")));
    }
}
