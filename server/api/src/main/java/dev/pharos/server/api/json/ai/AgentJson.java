package dev.pharos.server.api.json.ai;

import static dev.pharos.core.model.FaultException.invalid;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.agent.AgentCard;
import dev.pharos.server.service.agent.AgentCard.Registration;
import dev.pharos.server.service.agent.AgentEndpoint;
import dev.pharos.server.service.agent.AgentService;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads and writes the JSON of agents in requests and responses, as Nacos 3.1 and 3.2 do. The
 * methods throw an {@code Invalid} fault if a field is missing or invalid.
 */
public final class AgentJson {
    private static final int PORT_MAX = 65_535;

    private AgentJson() {}

    /**
     * Parses a card that a client publishes. Adds default values for the fields that clients expect
     * in every card.
     */
    public static AgentCard card(JsonObject sent, Registration registration) {
        try {
            return AgentDocuments.card(complete(sent), registration);
        } catch (InvalidJsonException unfit) {
            throw invalid("agentCard", Phrase.messageOf(unfit), new Phrase("an agent card"));
        }
    }

    private static JsonObject complete(JsonObject sent) {
        for (String name : List.of(AgentDocuments.NAME, AgentDocuments.VERSION)) {
            if (sent.text(name, "").isBlank()) {
                throw invalid("agentCard." + name, "", new Phrase("a value"));
            }
        }
        JsonObject card = AgentInterfaces.inBothForms(sent);
        if (!AgentInterfaces.areComplete(card)) {
            throw invalid(
                    "agentCard.supportedInterfaces",
                    "",
                    new Phrase(
                            "url, protocolBinding and protocolVersion in each interface;"
                                    + " alternatively, url, preferredTransport and protocolVersion"
                                    + " in the card itself"));
        }
        return card.with("description", card.text("description", ""))
                .with("defaultInputModes", card.texts("defaultInputModes"))
                .with("defaultOutputModes", card.texts("defaultOutputModes"))
                .with("skills", card.objects("skills"));
    }

    /**
     * Fills in the fields without which clients fail. It runs for each read, because Nacos and
     * earlier releases have stored cards without these fields.
     */
    private static JsonObject withDefaults(JsonObject card) {
        JsonObject full = withDefault(card, "", "description");
        full = withDefault(full, List.of(), "defaultInputModes", "defaultOutputModes", "skills");
        full = withDefault(full, false, AgentInterfaces.FORMER_EXTENDED);
        JsonObject capabilities = card.object("capabilities").orElse(JsonObject.EMPTY);
        return full.with(
                "capabilities",
                withDefault(
                        capabilities,
                        false,
                        "streaming",
                        "pushNotifications",
                        "stateTransitionHistory"));
    }

    private static JsonObject withDefault(JsonObject json, Object value, String... names) {
        JsonObject full = json;
        for (String name : names) {
            full = json.members().get(name) == null ? full.with(name, value) : full;
        }
        return full;
    }

    /** Parses a {@code registrationType}, ignoring case. */
    public static Registration registration(String text) {
        for (Registration one : Registration.values()) {
            if (one.name().equalsIgnoreCase(text)) {
                return one;
            }
        }
        throw invalid(AgentDocuments.REGISTRATION, text, new Phrase("URL or SERVICE"));
    }

    public static AgentEndpoint endpoint(JsonObject json) {
        String address = json.text("address", "");
        int port = json.integer("port", 0);
        if (address.isBlank()) {
            throw invalid("endpoint.address", "", new Phrase("a value"));
        }
        if (port < 1 || port > PORT_MAX) {
            throw invalid("endpoint.port", Integer.toString(port), Phrase.of("1.." + PORT_MAX));
        }
        Map<String, String> properties = new TreeMap<>();
        AgentEndpoint.PROPERTIES.forEach(name -> properties.put(name, json.text(name, "")));
        return new AgentEndpoint(address, port, properties);
    }

    /**
     * Returns one version of an agent, with its addresses.
     *
     * <p>Clients use the first endpoint in the list. To spread the load, the order depends on the
     * client's IP address. A random order would not work, because a client would treat each new
     * order as a change of the agent.
     */
    public static JsonObject detail(AgentService.Detail detail, String readerIp) {
        JsonObject card =
                withDefaults(AgentDocuments.stored(detail.card()))
                        .with("latestVersion", detail.isLatest());
        return detail.endpoints().isEmpty()
                ? card
                : AgentInterfaces.replace(card, detail.endpoints(), readerIp.hashCode());
    }
}
