package dev.pharos.server.api.agent;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.endpoint.VersionDigests;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ai.AgentDocuments;
import dev.pharos.server.api.json.ai.AgentJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.agent.Agent;
import dev.pharos.server.service.agent.AgentCard;
import dev.pharos.server.service.agent.AgentCard.Registration;
import dev.pharos.server.service.agent.AgentName;
import dev.pharos.server.service.agent.AgentService;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Serves the registry of A2A agents, with the API of Nacos 3.1 and 3.2. */
public record AgentEndpoints(AgentService agents) implements Endpoints {
    private static final String[] PATHS = {"/v3/admin/ai/a2a", "/v3/console/ai/a2a"};

    private static final Param<AgentName> AGENT =
            Param.of(NAMESPACE, text("agentName").required(), AgentName::new);
    private static final Param<Optional<String>> NAME = text("agentName").optional();
    private static final Param<Boolean> IS_PART = text("search").is("blur");
    private static final Param<Optional<String>> VERSION = text("version").optional();
    private static final Param<Optional<Registration>> REGISTRATION =
            text("registrationType").about("URL or SERVICE").as(AgentJson::registration).optional();
    private static final Param<Boolean> LATEST = text("setAsLatest").flag().or(false);
    private static final Param<JsonObject> CARD =
            text("agentCard")
                    .about("a JSON object")
                    .as(text -> Json.parameter("agentCard", text))
                    .required();

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Searches for agents")
                        .at("/v3/admin/ai/a2a/list", "/v3/console/ai/a2a/list")
                        .takes(NAME, IS_PART, NAMESPACE, PAGE)
                        .loadsContents()
                        .blocking(this::list),
                get(USER, "Lists the versions of an agent")
                        .at("/v3/admin/ai/a2a/version/list", "/v3/console/ai/a2a/version/list")
                        .takes(AGENT)
                        .loadsContents()
                        .blocking(this::versions),
                get(USER, "Shows the agent card for one version of an agent")
                        .at(PATHS)
                        .takes(AGENT, VERSION, REGISTRATION)
                        .loadsContents()
                        .blocking(this::detail),
                post(USER, "Creates an agent")
                        .at(PATHS)
                        .takes(NAMESPACE, CARD, REGISTRATION)
                        .async(Responses.okAfter(this::create)),
                put(USER, "Adds or changes a version of an agent")
                        .at(PATHS)
                        .takes(NAMESPACE, CARD, REGISTRATION, LATEST, VersionDigests.EXPECTED)
                        .async(Responses.okAfter(this::update)),
                delete(USER, "Removes one version of an agent, or all of its versions")
                        .at(PATHS)
                        .takes(AGENT, VERSION, VersionDigests.EXPECTED)
                        .async(Responses.okAfter(this::remove)));
    }

    private HttpResponse list(Request request) {
        String name = request.get(NAME).orElse("");
        String part = name.toLowerCase(Locale.ROOT);
        Predicate<String> names =
                request.get(IS_PART) || name.isEmpty()
                        ? one -> one.toLowerCase(Locale.ROOT).contains(part)
                        : name::equals;
        List<Agent> found = agents.agents(request.aiCaller(), request.get(NAMESPACE), names);
        return Results.page(
                Page.of(found, request.get(PAGE)),
                (json, agent) -> json.members(AgentDocuments.index(agent)));
    }

    private HttpResponse versions(Request request) {
        Agent agent = agents.agent(request.aiCaller(), request.get(AGENT));
        return Results.list(AgentDocuments.versions(agent), JsonWriter::members);
    }

    private HttpResponse detail(Request request) {
        AgentService.Detail found =
                agents.detail(
                        request.aiCaller(),
                        request.get(AGENT),
                        request.get(VERSION),
                        request.get(REGISTRATION));
        JsonObject card = AgentJson.detail(found, request.caller().ip());
        HttpResponse response =
                Results.object(json -> json.members(card))
                        .withHeader(VersionDigests.HEADER, agents.digest(found.card()));
        return request.api() == Api.CONSOLE_V3
                ? response.withHeader(
                        VersionDigests.WHOLE_HEADER,
                        agents.wholeDigest(request.aiCaller(), request.get(AGENT)))
                : response;
    }

    private CompletionStage<?> create(Request request) {
        return agents.create(request.aiCaller(), request.get(NAMESPACE), card(request));
    }

    private CompletionStage<?> remove(Request request) {
        return agents.remove(request.aiCaller(), request.get(AGENT), request.get(VERSION));
    }

    private CompletionStage<Void> update(Request request) {
        return agents.update(
                request.aiCaller(),
                request.get(NAMESPACE),
                card(request),
                request.get(LATEST),
                request.get(REGISTRATION).isEmpty());
    }

    private static AgentCard card(Request request) {
        return AgentJson.card(
                request.get(CARD), request.get(REGISTRATION).orElse(Registration.URL));
    }
}
