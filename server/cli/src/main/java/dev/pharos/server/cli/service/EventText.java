package dev.pharos.server.cli.service;

import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.login.LoginReport;
import dev.pharos.server.spi.naming.UnconfirmedReasons;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Describes the events of instances for people. */
final class EventText {
    private static final List<Phrase> KINDS =
            List.of(
                    new Phrase("registered"),
                    Phrase.inContext("word of a node", "removed"),
                    new Phrase("healthy"),
                    new Phrase("unhealthy"),
                    new Phrase("enabled"),
                    new Phrase("disabled"),
                    new Phrase("unconfirmed"),
                    new Phrase("confirmed"));

    private EventText() {}

    static Phrase kind(JsonObject event) {
        return Words.translated(event.text("event", "").toLowerCase(Locale.ROOT), KINDS);
    }

    /**
     * Returns the reason for an event. The node sends only an English message, so a translation is
     * built from the type and the values of the reason. An unknown type keeps the English message.
     */
    static Phrase reason(JsonObject event) {
        return event.object("reason")
                .map(reason -> describe(reason).withEnglish(reason.text("message", "")))
                .orElse(Phrase.EMPTY)
                .map(Words::withLocalTimes)
                .plus(event.object("change").map(EventText::change).orElse(Phrase.EMPTY));
    }

    /** Describes the refused requests of one client for a service. */
    static Phrase refusal(LoginReport.Entry entry) {
        LoginReport.Client client = entry.client();
        Phrase text =
                entry.action().equals("r")
                        ? new Phrase(
                                "refused reads from {client}: {count} in total, the"
                                        + " last at {time} ({reason})")
                        : new Phrase(
                                "refused registrations or heartbeats from {client}:"
                                        + " {count} in total, the last at {time} ({reason})");
        return text.with("client", client.name())
                .with("count", entry.refused())
                .with("time", Words.time(entry.lastAt()))
                .with(
                        "reason",
                        client.user().isEmpty()
                                ? client.failure()
                                : new Phrase("the user {name} lacks the permission")
                                        .with("name", client.user()));
    }

    private static Phrase change(JsonObject change) {
        ConfigKey key =
                new ConfigKey(
                        Namespace.of(change.text("namespaceId", "")),
                        change.text("groupName", ""),
                        change.text("dataId", ""));
        return new Phrase(
                        "; a client at this address received a change of {name} and"
                                + " disconnected {seconds} s later")
                .with("name", key)
                .with("seconds", change.number("afterMillis", 0) / 1_000);
    }

    private static Phrase describe(JsonObject reason) {
        String node = reason.text("node", "");
        return switch (reason.text("type", "")) {
            case "REQUEST" -> request(reason);
            case "NO_HEARTBEAT" ->
                    (reason.flag("exact", true)
                                    ? new Phrase("no heartbeat since {time}")
                                    : new Phrase("no heartbeat since {time} or earlier"))
                            .with("time", Words.time(reason.number("since", 0)));
            case "CONNECTION_ENDED" ->
                    new Phrase("the connection {id} has ended")
                            .with("id", reason.text("connection", ""));
            case "NODE_OUT_OF_REACH" -> {
                Phrase or = Phrase.inContext("between nodes", " or ");
                yield new Phrase("the node of its client is unreachable")
                        .plus(part(new Phrase(": "), Phrase.join(reason.texts("nodes"), or)));
            }
            case "CHECK" -> new Phrase("health check: {result}").with("result", check(reason));
            case "CAUGHT_UP" ->
                    new Phrase("learned from the node {node}; it may have happened earlier")
                            .with("node", node);
            case "REPLICATED" ->
                    new Phrase("reported by the node {node}; the reason is unknown")
                            .with("node", node);
            case "PROBABLY_NO_HEARTBEAT" ->
                    new Phrase(
                                    "probably no heartbeat; reported by the node {node} without a"
                                            + " reason")
                            .with("node", node);
            case "HEARTBEAT" -> new Phrase("the heartbeats are back");
            case "CLIENT_NOT_BACK" -> new Phrase("the client has not reconnected");
            case "NODE_IN_REACH" -> new Phrase("the node of its client is reachable again");
            case "EARLIER_OVERRIDE" -> new Phrase("an operator has disabled this address earlier");
            case "REQUEST_ELSEWHERE" -> new Phrase("a request of an unknown caller");
            case "CHECK_ELSEWHERE" -> new Phrase("a health check with an unknown result");
            case "CONTACT_LOST" -> lostContact(reason.text("cause", ""));
            case "CONTACT_BACK" -> new Phrase("the contact with its client is back");
            case "UNCONFIRMED_TOO_LONG" ->
                    new Phrase("it was unconfirmed for the longest allowed time");
            case "REMOVED_BY_OPERATOR" ->
                    new Phrase("an operator has removed the unconfirmed instances");
            case "ENOUGH_CONFIRMED" ->
                    new Phrase(
                            "the contact with its client was lost, and other providers of its"
                                    + " Nacos cluster are in contact");

            default -> Phrase.of(reason.text("message", ""));
        };
    }

    /** Says why an instance is unconfirmed. A reason of a newer release stays as it is. */
    static Phrase lostContact(String reason) {
        return Stream.of(UnconfirmedInstance.Reason.values())
                .filter(one -> one.name().equals(reason))
                .findFirst()
                .map(UnconfirmedReasons::describe)
                .orElse(Phrase.of(reason));
    }

    private static Phrase request(JsonObject reason) {
        Phrase user = BuiltInUsers.describe(reason.text("user", ""));
        Phrase app = BuiltInUsers.describe(reason.text("app", ""));
        String connection = reason.text("connection", "");
        return new Phrase("a request from {ip}")
                .with("ip", reason.text("ip", ""))
                .plus(part(Phrase.inContext("event", ", user "), user))
                .plus(part(Phrase.inContext("event", ", application "), app))
                .plus(part(Phrase.inContext("event", ", client "), reason.text("agent", "")))
                .plus(part(Phrase.inContext("event", ", connection "), connection));
    }

    private static Phrase check(JsonObject reason) {
        if (reason.has("httpStatus")) {
            return new Phrase("status {status}").with("status", reason.number("httpStatus", 0));
        }
        return switch (reason.text("result", "")) {
            case "ALIVE" -> Phrase.inContext("health check", "passed");
            case "NO_RESPONSE" -> new Phrase("no valid response before the timeout");
            case "REFUSED" -> new Phrase("the connection was refused");
            case "NOT_ALLOWED" -> new Phrase("the address is not in the allowed networks");
            default -> Phrase.of(reason.text("result", ""));
        };
    }

    private static Phrase part(Phrase label, Object value) {
        return Phrase.of(value).isEmpty() ? Phrase.EMPTY : label.plus(value);
    }
}
