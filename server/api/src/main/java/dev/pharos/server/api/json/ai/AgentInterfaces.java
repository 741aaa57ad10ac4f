package dev.pharos.server.api.json.ai;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.agent.AgentEndpoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts between the two forms in which an agent card lists its addresses.
 *
 * <p>A2A 1.0 lists all addresses in {@code supportedInterfaces}. Older cards have the first address
 * in top-level fields, and the remaining addresses in {@code additionalInterfaces}. As in Nacos
 * 3.2, every card gets both forms, so that both old and new clients can read it.
 */
final class AgentInterfaces {
    private static final String SUPPORTED = "supportedInterfaces";
    private static final String ADDITIONAL = "additionalInterfaces";
    private static final String URL = "url";
    private static final String PREFERRED = "preferredTransport";
    private static final String TRANSPORT = "transport";
    private static final String BINDING = "protocolBinding";
    private static final String PROTOCOL_VERSION = "protocolVersion";
    private static final String EXTENDED = "extendedAgentCard";
    static final String FORMER_EXTENDED = "supportsAuthenticatedExtendedCard";

    private AgentInterfaces() {}

    /**
     * Returns the agent card with its addresses in both the format of A2A 1.0 and the older format.
     */
    static JsonObject inBothForms(JsonObject sent) {
        JsonObject card = withExtendedFlags(sent);
        List<JsonObject> supported = interfaces(card, SUPPORTED);
        if (!supported.isEmpty()) {
            JsonObject both = withFirst(card, supported);
            return card.has(ADDITIONAL)
                    ? both
                    : both.with(ADDITIONAL, supported.subList(1, supported.size()));
        }
        JsonObject first = complete(card, entry(card.text(URL, ""), card.text(PREFERRED, "")));
        if (!isComplete(first)) {
            return card;
        }
        List<JsonObject> all = new ArrayList<>(List.of(first));
        all.addAll(interfaces(card, ADDITIONAL));
        return card.with(SUPPORTED, all);
    }

    /**
     * Returns whether the agent card lists at least one address in {@code supportedInterfaces}, and
     * each listed address has all required fields. Call this with the result of {@link
     * #inBothForms}.
     */
    static boolean areComplete(JsonObject card) {
        List<JsonObject> supported = card.objects(SUPPORTED);
        return !supported.isEmpty() && supported.stream().allMatch(AgentInterfaces::isComplete);
    }

    /**
     * Returns a copy of the agent card with the given endpoints as its addresses. An endpoint with
     * the card's preferred transport is listed first, if there is such an endpoint.
     *
     * @param choice a number that decides which endpoint is listed first if several have the
     *     preferred transport
     */
    static JsonObject replace(JsonObject card, List<AgentEndpoint> endpoints, int choice) {
        List<JsonObject> all = new ArrayList<>();
        for (AgentEndpoint endpoint : endpoints) {
            JsonObject entry = entry(endpoint.url(), endpoint.property(TRANSPORT, "JSONRPC"));
            for (String name : List.of(PROTOCOL_VERSION, "tenant")) {
                String value = endpoint.property(name, "");
                entry = value.isEmpty() ? entry : entry.with(name, value);
            }
            all.add(complete(card, entry));
        }
        String transport = card.text(PREFERRED, "");
        List<JsonObject> preferred =
                all.stream()
                        .filter(one -> one.text(BINDING, "").equalsIgnoreCase(transport))
                        .toList();
        List<JsonObject> candidates = preferred.isEmpty() ? all : preferred;
        JsonObject first = candidates.get(Math.floorMod(choice, candidates.size()));
        Collections.swap(all, 0, all.indexOf(first));
        return withFirst(card, all).with(ADDITIONAL, all);
    }

    private static JsonObject withFirst(JsonObject card, List<JsonObject> supported) {
        JsonObject first = supported.getFirst();
        return card.with(SUPPORTED, supported)
                .with(URL, first.text(URL, ""))
                .with(PREFERRED, first.text(BINDING, ""))
                .with(PROTOCOL_VERSION, first.text(PROTOCOL_VERSION, ""));
    }

    private static JsonObject withExtendedFlags(JsonObject card) {
        JsonObject capabilities = card.object("capabilities").orElse(JsonObject.EMPTY);
        if (capabilities.has(EXTENDED)) {
            return card.with(FORMER_EXTENDED, capabilities.flag(EXTENDED, false));
        }
        return card.with(
                "capabilities",
                card.has(FORMER_EXTENDED)
                        ? capabilities.with(EXTENDED, card.flag(FORMER_EXTENDED, false))
                        : capabilities);
    }

    /** Returns the addresses in one field. Leaves out incomplete addresses, as Nacos 3.2 does. */
    private static List<JsonObject> interfaces(JsonObject card, String name) {
        return card.objects(name).stream()
                .map(entry -> complete(card, entry))
                .filter(AgentInterfaces::isComplete)
                .toList();
    }

    /**
     * Fills in the missing fields of one address entry of an agent card. Sets both {@code
     * transport} and {@code protocolBinding}, and uses the card's top-level fields as defaults.
     */
    private static JsonObject complete(JsonObject card, JsonObject entry) {
        String binding =
                filled(entry, BINDING)
                        .or(() -> filled(entry, TRANSPORT))
                        .orElse(card.text(PREFERRED, ""));
        return entry.with(TRANSPORT, filled(entry, TRANSPORT).orElse(binding))
                .with(BINDING, binding)
                .with(
                        PROTOCOL_VERSION,
                        filled(entry, PROTOCOL_VERSION).orElse(card.text(PROTOCOL_VERSION, "")));
    }

    private static Optional<String> filled(JsonObject entry, String name) {
        return entry.text(name).filter(value -> !value.isEmpty());
    }

    private static boolean isComplete(JsonObject entry) {
        return Stream.of(URL, BINDING, PROTOCOL_VERSION)
                .noneMatch(name -> entry.text(name, "").isBlank());
    }

    private static JsonObject entry(String url, String transport) {
        return JsonObject.EMPTY.with(URL, url).with(TRANSPORT, transport);
    }
}
