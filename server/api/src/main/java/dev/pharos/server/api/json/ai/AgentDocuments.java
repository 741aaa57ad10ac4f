package dev.pharos.server.api.json.ai;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.agent.Agent;
import dev.pharos.server.service.agent.AgentCard;
import dev.pharos.server.service.agent.AgentCard.Registration;
import dev.pharos.server.service.agent.AgentFormat;
import dev.pharos.server.service.versioned.Versions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads and writes the JSON of A2A agents in the form in which they are stored as configurations.
 * The format is the same as in Nacos 3.1 and 3.2.
 */
public final class AgentDocuments implements AgentFormat {
    static final String NAME = "name";
    static final String VERSION = "version";
    static final String REGISTRATION = "registrationType";

    private static final String LATEST_VERSION = "latestPublishedVersion";
    private static final String VERSION_DETAILS = "versionDetails";

    /**
     * The fields of an agent card that are copied into the agent's index document, which summarizes
     * the agent and lists its versions.
     */
    private static final List<String> BASIC =
            List.of(
                    "protocolVersion",
                    NAME,
                    "description",
                    VERSION,
                    "iconUrl",
                    "capabilities",
                    "skills");

    @Override
    public Optional<Agent> agent(String text) {
        return Json.read(text, AgentDocuments::agent).flatMap(Function.identity());
    }

    private static Optional<Agent> agent(JsonObject json) {
        if (!json.has(VERSION_DETAILS) || !json.has(NAME)) {
            return Optional.empty();
        }
        List<Agent.Version> versions =
                json.objects(VERSION_DETAILS).stream().map(AgentDocuments::version).toList();
        return Optional.of(
                new Agent(card(json), new Versions<>(json.text(LATEST_VERSION, ""), versions)));
    }

    private static Agent.Version version(JsonObject json) {
        return new Agent.Version(
                json.text(VERSION, ""), json.text("createdAt", ""), json.text("updatedAt", ""));
    }

    private static JsonObject version(Agent agent, Agent.Version version) {
        return JsonObject.EMPTY
                .with(VERSION, version.number())
                .with("createdAt", version.created())
                .with("updatedAt", version.updated())
                .with("latest", version.number().equals(agent.versions().latest()));
    }

    @Override
    public String text(Agent agent) {
        return index(agent).json();
    }

    /**
     * Returns the index document of an agent, which summarizes the agent and lists its versions.
     * This document is stored, and also appears in lists of agents.
     */
    public static JsonObject index(Agent agent) {
        Optional<String> latest = Optional.of(agent.versions().latest());
        return Json.parse(agent.summary().json())
                .only(BASIC::contains)
                .withIfPresent(LATEST_VERSION, latest.filter(number -> !number.isEmpty()))
                .with(VERSION_DETAILS, versions(agent))
                .with(REGISTRATION, agent.summary().registration().name());
    }

    /** Returns the versions of an agent, and marks the latest version. */
    public static List<JsonObject> versions(Agent agent) {
        return agent.versions().all().stream().map(one -> version(agent, one)).toList();
    }

    @Override
    public Optional<AgentCard> card(String text) {
        return Json.read(text, json -> card(AgentInterfaces.inBothForms(json)));
    }

    private static AgentCard card(JsonObject json) {
        boolean isService = json.text(REGISTRATION, "").equalsIgnoreCase("SERVICE");
        return card(json, isService ? Registration.SERVICE : Registration.URL);
    }

    /**
     * Converts JSON to an agent card. Removes null fields. Also removes "registrationType" and
     * {@code latestVersion}, which only the server adds.
     */
    static AgentCard card(JsonObject json, Registration registration) {
        Set<String> added = Set.of(REGISTRATION, "latestVersion");
        String stored = json.only(name -> json.has(name) && !added.contains(name)).json();
        return new AgentCard(json.text(NAME, ""), json.text(VERSION, ""), registration, stored);
    }

    @Override
    public String text(AgentCard card) {
        return stored(card).json();
    }

    static JsonObject stored(AgentCard card) {
        return Json.parse(card.json()).with(REGISTRATION, card.registration().name());
    }
}
