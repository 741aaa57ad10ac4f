package dev.pharos.server.api.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.Prober;
import dev.pharos.server.spi.naming.UnconfirmedReasons;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;

/**
 * Writes instance events as JSON. The reason of each event is written twice: as a type with
 * arguments, which programs can parse, and as an English {@code message} for people.
 *
 * @param nodeNames returns the address of a node
 */
record EventJson(Function<NodeId, String> nodeNames) {
    void write(JsonWriter json, ServiceHistoryService.Entry entry) {
        InstanceEvent event = entry.event();
        json.number("time", event.atMillis())
                .text("event", event.kind().name())
                .text("ip", event.address().ip())
                .number("port", event.address().port())
                .text("clusterName", event.address().cluster())
                .text("node", entry.node())
                .object("reason", reason -> reason.text("message", writeReason(reason, event)));
    }

    /**
     * Writes the type and the arguments of the event's reason, and returns the reason as an English
     * message.
     */
    private String writeReason(JsonWriter json, InstanceEvent event) {
        return switch (event.reason()) {
            case EventReason.Requested(var caller, var connection) -> {
                json.text("type", "REQUEST")
                        .text("user", caller.user())
                        .text("ip", caller.ip())
                        .text("agent", caller.agent())
                        .text("app", caller.app())
                        .text("connection", connection);
                yield "request"
                        + part(" by ", caller.user())
                        + " from "
                        + caller.ip()
                        + part(", application ", caller.app())
                        + part(", client ", caller.agent())
                        + part(", connection ", connection);
            }
            case EventReason.NoHeartbeat(var silentMillis, var isExact) -> {
                long since = event.atMillis() - silentMillis;
                json.text("type", "NO_HEARTBEAT").number("since", since).flag("exact", isExact);
                yield (isExact ? "no heartbeat since " : "no heartbeat since at least ")
                        + Instant.ofEpochMilli(since).truncatedTo(ChronoUnit.SECONDS);
            }
            case EventReason.ConnectionEnded(var connection) -> {
                json.text("type", "CONNECTION_ENDED").text("connection", connection);
                yield "its connection " + connection + " ended";
            }
            case EventReason.NodeOutOfReach(var nodes) -> {
                List<String> names = nodes.stream().map(nodeNames).toList();
                json.text("type", "NODE_OUT_OF_REACH").texts("nodes", names);
                yield "the node that owns its client is unreachable"
                        + part(": ", String.join(" or ", names));
            }
            case EventReason.ContactLost(var cause) -> {
                json.text("type", "CONTACT_LOST").text("cause", cause.name());
                yield UnconfirmedReasons.describe(cause).english();
            }
            case EventReason.Checked(var outcome) -> {
                writeCheck(json.text("type", "CHECK"), outcome);
                yield "health check: " + message(outcome);
            }
            case EventReason.Replicated(var from, var isLate) -> {
                String node = nodeNames.apply(from);
                json.text("type", isLate ? "CAUGHT_UP" : "REPLICATED").text("node", node);
                yield isLate
                        ? "this node heard about the change with a delay, from node "
                                + node
                                + "; the change may have happened before the time shown"
                        : "reported by node " + node + "; the reason is not known";
            }
            case EventReason.ProbablyNoHeartbeat(var from) -> {
                String node = nodeNames.apply(from);
                json.text("type", "PROBABLY_NO_HEARTBEAT").text("node", node);
                yield "probably missed heartbeats; reported by node " + node + " without a reason";
            }
            case EventReason.Plain plain -> {
                json.text("type", plain.name());
                yield message(plain);
            }
        };
    }

    private static void writeCheck(JsonWriter json, Prober.Outcome outcome) {
        json.text("result", outcome.result().name());
        if (outcome.httpStatus() != 0) {
            json.number("httpStatus", outcome.httpStatus());
        }
    }

    private static String message(Prober.Outcome outcome) {
        if (outcome.httpStatus() != 0) {
            return "HTTP status " + outcome.httpStatus();
        }
        return switch (outcome.result()) {
            case ALIVE -> "passed";
            case NO_RESPONSE -> "no valid response before the timeout";
            case REFUSED -> "connection refused";
            case NOT_ALLOWED -> "the address is outside the allowed networks";
        };
    }

    private static String message(EventReason.Plain reason) {
        return switch (reason) {
            case HEARTBEAT -> "heartbeats have resumed";
            case CLIENT_NOT_BACK -> "its client did not reconnect after the connection ended";
            case NODE_IN_REACH -> "the node that owns its client is reachable again";
            case EARLIER_OVERRIDE -> "an operator had disabled an earlier instance at this address";
            case REQUEST_ELSEWHERE -> "request from an unknown caller";
            case CHECK_ELSEWHERE ->
                    "caused by a health check, but this node does not know the details";
            case CONTACT_BACK -> "the contact with its client is back";
            case UNCONFIRMED_TOO_LONG -> "it was unconfirmed for the longest allowed time";
            case REMOVED_BY_OPERATOR -> "an operator has removed the unconfirmed instances";
            case ENOUGH_CONFIRMED ->
                    "the contact with its client was lost, and other providers of its"
                            + " Nacos cluster are in contact";
        };
    }

    private static String part(String label, String value) {
        return value.isEmpty() ? "" : label + value;
    }
}
