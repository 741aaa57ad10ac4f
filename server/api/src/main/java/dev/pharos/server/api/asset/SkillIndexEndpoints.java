package dev.pharos.server.api.asset;

import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.asset.AssetService.Selector;
import dev.pharos.server.service.asset.SkillFiles;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import dev.pharos.server.spi.Caller;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the public skills to {@code npx skills add}, in the Agent Skills discovery format 0.2.0.
 * That client cannot log in.
 */
public record SkillIndexEndpoints(AssetService assets, SkillCache cache, boolean isOn)
        implements Endpoints {
    private static final String SCHEMA =
            "https://schemas.agentskills.io/discovery/0.2.0/schema.json";
    private static final Pattern FILE =
            Pattern.compile("([^/]+)/\\.well-known/agent-skills/(?:index\\.json|([^/]+)\\.zip)");
    private static final Param<String> PATH =
            Field.pathEnd("path")
                    .about("NAMESPACE/.well-known/agent-skills/ followed by index.json or NAME.zip")
                    .or("");

    /** {@code npx skills add} silently ignores an entry with a longer description. */
    private static final int DESCRIPTION_MAX = 1_024;

    private record Listed(
            String name, String description, String type, String url, String digest) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(NEIGHBOUR, "Serves the index of the public skills, and their zip files")
                        .at("/registry/**")
                        .takes(PATH)
                        .blocking(this::serve));
    }

    private HttpResponse serve(Request request) {
        if (!isOn) {
            return HttpResponse.text(
                    404,
                    "the public index of skills is off; set nacos.ai.skill.registry.enabled=true");
        }
        Matcher path = FILE.matcher(request.get(PATH));
        if (!path.matches()) {
            throw FaultException.notFound(new Phrase("file"), request.get(PATH));
        }
        Caller caller = request.caller();
        Namespace namespace = Namespace.of(path.group(1));
        if (path.group(2) != null) {
            var name = new AssetName(Kind.SKILL, namespace, path.group(2));
            if (!assets.get(caller, name).asset().isPublic()) {
                throw FaultException.notFound(new Phrase("skill"), name.name());
            }
            return cache.zip(name, assets.skill(caller, name, Selector.LATEST), "");
        }
        List<Listed> skills =
                assets.list(caller, Kind.SKILL, namespace, _ -> true).stream()
                        .filter(one -> one.asset().isPublic())
                        .flatMap(one -> listedIfIntact(caller, one.name()).stream())
                        .toList();
        return HttpResponse.json(
                200,
                JsonWriter.object(json -> json.text("$schema", SCHEMA).message("skills", skills)));
    }

    private Listed listed(Caller caller, AssetName name) {
        SkillFiles skill = assets.skill(caller, name, Selector.LATEST);
        return new Listed(
                name.name(),
                shortened(cache.description(name, skill)),
                "archive",
                URLEncoder.encode(name.name(), UTF_8) + ".zip",
                "sha256:" + cache.digest(name, skill));
    }

    /**
     * Leaves out a damaged skill, so that the other skills can be installed. A finding reports the
     * damage.
     */
    private Optional<Listed> listedIfIntact(Caller caller, AssetName name) {
        try {
            return Optional.of(listed(caller, name));
        } catch (FaultException _) {
            return Optional.empty();
        }
    }

    private static String shortened(String description) {
        if (description.length() <= DESCRIPTION_MAX) {
            return description;
        }
        return description.substring(0, description.offsetByCodePoints(DESCRIPTION_MAX, -1)) + "…";
    }
}
