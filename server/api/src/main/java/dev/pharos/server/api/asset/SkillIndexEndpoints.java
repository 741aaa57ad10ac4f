package dev.pharos.server.api.asset;

import static dev.pharos.server.api.endpoint.Access.ANYONE;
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
import dev.pharos.server.files.Sha256;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.asset.AssetService.Selector;
import dev.pharos.server.service.asset.SkillFiles;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import dev.pharos.server.spi.Caller;
import java.net.URLEncoder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the public skills to {@code npx skills add}, in the Agent Skills discovery format 0.2.0.
 * That client cannot log in.
 */
public record SkillIndexEndpoints(AssetService assets, boolean isOn) implements Endpoints {
    private static final String SCHEMA =
            "https://schemas.agentskills.io/discovery/0.2.0/schema.json";
    private static final Pattern FILE =
            Pattern.compile("([^/]+)/\\.well-known/agent-skills/(?:index\\.json|([^/]+)\\.zip)");
    private static final Param<String> PATH =
            Field.pathEnd("path")
                    .about("NAMESPACE/.well-known/agent-skills/ followed by index.json or NAME.zip")
                    .or("");

    private record Listed(
            String name, String description, String type, String url, String digest) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ANYONE, "Serves the index of the public skills, and their zip files")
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
            return HttpResponse.of(
                    200,
                    "application/zip",
                    SkillArchive.write("", assets.skill(caller, name, Selector.LATEST)));
        }
        List<Listed> skills =
                assets.list(caller, Kind.SKILL, namespace, _ -> true).stream()
                        .filter(one -> one.asset().isPublic())
                        .map(one -> listed(caller, one.name()))
                        .toList();
        return HttpResponse.json(
                200,
                JsonWriter.object(json -> json.text("$schema", SCHEMA).message("skills", skills)));
    }

    private Listed listed(Caller caller, AssetName name) {
        SkillFiles skill = assets.skill(caller, name, Selector.LATEST);
        return new Listed(
                name.name(),
                SkillHeader.descriptionOf(skill),
                "archive",
                URLEncoder.encode(name.name(), UTF_8) + ".zip",
                "sha256:" + Sha256.hex(SkillArchive.write("", skill)));
    }
}
