package dev.pharos.server.api.asset;

import static dev.pharos.server.api.asset.AssetParams.COMMIT_MESSAGE;
import static dev.pharos.server.api.asset.AssetParams.MD5;
import static dev.pharos.server.api.asset.AssetParams.SELECTOR;
import static dev.pharos.server.api.asset.AssetParams.TARGET_VERSION;
import static dev.pharos.server.api.asset.AssetParams.paths;
import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.UnsupportedPaths;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.asset.Asset;
import dev.pharos.server.service.asset.Asset.Scope;
import dev.pharos.server.service.asset.Asset.Status;
import dev.pharos.server.service.asset.Asset.Version;
import dev.pharos.server.service.asset.AssetFile;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.asset.AssetService.Entry;
import dev.pharos.server.service.asset.SkillFiles;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.text.TextEncoding;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves skills, with the API of Nacos 3.2 and 3.3. */
public record SkillEndpoints(AssetService assets, SkillCache cache) implements Endpoints {
    private static final Param<AssetName> SKILL = AssetParams.name(Kind.SKILL, "skillName");
    private static final Param<AssetName> READ_SKILL = AssetParams.name(Kind.SKILL, "name");
    private static final Param<Predicate<String>> NAMES =
            AssetParams.filter("skillName", text("search").is("accurate").map(exact -> !exact));
    private static final Param<HttpCall.Upload> FILE = Field.file("file").required();
    private static final Param<Boolean> OVERWRITE =
            text("overwrite").about("whether to replace an existing draft").flag().or(false);
    private static final Param<Scope> SCOPE = text("scope").oneOf(Scope.class).required();

    /**
     * A skill without its versions.
     *
     * @param description from the SKILL.md of the latest version, or else of the highest version
     * @param editingVersion the draft
     * @param problem why the skill cannot be read
     */
    record SkillSummary(
            Namespace namespaceId,
            String name,
            String description,
            boolean enable,
            Scope scope,
            String bizTags,
            Map<String, String> labels,
            Optional<String> editingVersion,
            int onlineCnt,
            long updateTime,
            Optional<Phrase> problem) {}

    /** A skill with its versions, highest number first. */
    record SkillMeta(@JsonUnwrapped SkillSummary summary, List<Version> versions, String digest) {}

    /**
     * The files of one version.
     *
     * @param resource all files except SKILL.md, by path
     */
    record SkillContent(
            Namespace namespaceId,
            String name,
            String description,
            String skillMd,
            Map<String, SkillResource> resource) {}

    /**
     * A file of a skill.
     *
     * @param type the folder
     * @param metadata has {@code encoding=base64} if the file is not UTF-8 text
     */
    record SkillResource(String name, String type, String content, Map<String, String> metadata) {
        static SkillResource of(AssetFile file) {
            int slash = file.path().lastIndexOf('/');
            Optional<String> text =
                    TextEncoding.utf8(file.bytes()).filter(one -> one.indexOf(0) < 0);
            return new SkillResource(
                    file.path().substring(slash + 1),
                    file.path().substring(0, Math.max(slash, 0)),
                    text.orElseGet(() -> Base64.getEncoder().encodeToString(file.bytes())),
                    text.isPresent() ? Map.of() : Map.of("encoding", "base64"));
        }
    }

    @Override
    public List<Endpoint> endpoints() {
        var lifecycle = new LifecycleEndpoints(assets, SKILL, "skills", "skill");
        Stream<Endpoint> own =
                Stream.of(
                        get(APPLICATION, "Downloads an online version of a skill as a zip file")
                                .at("/v3/client/ai/skills")
                                .errors(ErrorRule.GENERIC_NOT_FOUND)
                                .takes(READ_SKILL, SELECTOR, MD5)
                                .blocking(this::download),
                        get(USER, "Searches for skills")
                                .at(paths("skills/list"))
                                .takes(NAMESPACE, NAMES, PAGE)
                                .answersPage(SkillSummary.class, this::list),
                        get(USER, "Shows a skill with its versions and labels")
                                .at(paths("skills"))
                                .takes(SKILL)
                                .answers(SkillMeta.class, this::meta),
                        get(USER, "Shows the files of any version of a skill")
                                .at(paths("skills/version"))
                                .takes(SKILL, SELECTOR)
                                .returns(Form.ONE, SkillContent.class)
                                .blocking(this::content),
                        get(USER, "Downloads any version of a skill as a zip file")
                                .at(paths("skills/version/download"))
                                .takes(SKILL, SELECTOR)
                                .blocking(r -> zipFile(r.get(SKILL), anyVersion(r))),
                        post(
                                        USER,
                                        "Stores a zip file as the draft of a skill,"
                                                + " and returns the skill's name")
                                .at(paths("skills/upload"))
                                .takes(NAMESPACE, FILE, OVERWRITE, TARGET_VERSION, COMMIT_MESSAGE)
                                .answers(String.class, this::upload),
                        post(USER, "Answers 501, because a draft of a skill must be uploaded")
                                .at(paths("skills/draft"))
                                .alsoAs("PUT", paths("skills/draft"))
                                .immediate(
                                        _ ->
                                                UnsupportedPaths.refusal(
                                                        "editing the draft of a"
                                                                + " skill; upload a zip file"
                                                                + " instead")),
                        put(USER, "Sets whether the public index lists a skill")
                                .at(paths("skills/scope"))
                                .takes(SKILL, SCOPE, EXPECTED)
                                .blocking(
                                        r ->
                                                lifecycle.changeDetails(
                                                        r, one -> one.withScope(r.get(SCOPE)))),
                        delete(USER, "Removes a skill with all its versions")
                                .at(paths("skills"))
                                .takes(SKILL, AssetParams.VERSION, EXPECTED)
                                .blocking(lifecycle::remove));
        return Stream.concat(own, lifecycle.endpoints().stream())
                .map(one -> one.withErrors(ErrorRule.REASON_AS_MESSAGE))
                .toList();
    }

    private HttpResponse download(Request request) {
        AssetName name = request.get(READ_SKILL);
        SkillFiles skill = assets.skill(request.aiCaller(), name, request.get(SELECTOR));
        String md5 = skill.md5();
        HttpResponse response =
                md5.equals(request.get(MD5)) ? HttpResponse.empty(304) : zipFile(name, skill);
        return response.withHeader("ETag", '"' + md5 + '"').withHeader("X-Nacos-Skill-Md5", md5);
    }

    private HttpResponse zipFile(AssetName name, SkillFiles skill) {
        String file = URLEncoder.encode(name.name(), UTF_8) + ".zip";
        return cache.zip(name, skill, name.name() + "/")
                .withHeader("Content-Disposition", "attachment;filename=" + file)
                .withHeader("X-Nacos-Skill-Resolved-Version", skill.version());
    }

    private Page<SkillSummary> list(Request request) {
        List<Entry> all =
                assets.list(
                        request.aiCaller(), Kind.SKILL, request.get(NAMESPACE), request.get(NAMES));
        return Page.of(all, request.get(PAGE)).map(one -> summary(request.aiCaller(), one));
    }

    private SkillMeta meta(Request request) {
        Entry entry = assets.get(request.aiCaller(), request.get(SKILL));
        return new SkillMeta(
                summary(request.aiCaller(), entry),
                entry.asset().versions().reversed(),
                entry.digest());
    }

    private SkillSummary summary(Caller caller, Entry entry) {
        Asset asset = entry.asset();
        Optional<Phrase> problem = entry.problem();
        String description = "";
        try {
            description =
                    asset.shown()
                            .map(one -> assets.skill(caller, entry.name(), one))
                            .map(skill -> cache.description(entry.name(), skill))
                            .orElse("");
        } catch (FaultException unreadable) {
            problem = Optional.of(unreadable.phrase());
        }
        return new SkillSummary(
                entry.name().namespace(),
                entry.name().name(),
                description,
                asset.details().enable(),
                asset.details().scope(),
                asset.details().bizTags(),
                asset.labels(),
                asset.draft(),
                asset.numbers(Status.ONLINE).size(),
                entry.updateTime(),
                problem);
    }

    private SkillFiles anyVersion(Request request) {
        AssetName name = request.get(SKILL);
        Caller caller = request.aiCaller();
        return assets.skill(caller, name, assets.version(caller, name, request.get(SELECTOR)));
    }

    private HttpResponse content(Request request) {
        AssetName name = request.get(SKILL);
        SkillFiles skill = anyVersion(request);
        return cache.json(
                name, skill, () -> Results.of(json -> json.message("data", content(name, skill))));
    }

    private static SkillContent content(AssetName name, SkillFiles skill) {
        Map<String, SkillResource> resources = new TreeMap<>();
        skill.files().forEach(file -> resources.put(file.path(), SkillResource.of(file)));
        resources.remove(SkillFiles.MAIN);
        return new SkillContent(
                name.namespace(),
                name.name(),
                SkillHeader.descriptionOf(skill),
                new String(skill.main(), UTF_8),
                resources);
    }

    private String upload(Request request) {
        SkillArchive archive = SkillArchive.read(request.get(FILE).content());
        var name = new AssetName(Kind.SKILL, request.get(NAMESPACE), archive.header().name());
        var draft =
                new AssetService.Draft(
                        archive.version().or(() -> request.get(TARGET_VERSION)),
                        request.get(OVERWRITE),
                        request.get(COMMIT_MESSAGE));
        assets.draftSkill(request.aiCaller(), name, draft, archive.files());
        return name.name();
    }
}
