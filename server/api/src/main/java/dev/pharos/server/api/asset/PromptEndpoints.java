package dev.pharos.server.api.asset;

import static dev.pharos.server.api.asset.AssetParams.COMMIT_MESSAGE;
import static dev.pharos.server.api.asset.AssetParams.MD5;
import static dev.pharos.server.api.asset.AssetParams.SELECTOR;
import static dev.pharos.server.api.asset.AssetParams.TAGS;
import static dev.pharos.server.api.asset.AssetParams.paths;
import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE_NUMBER;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.asset.Asset;
import dev.pharos.server.service.asset.Asset.Status;
import dev.pharos.server.service.asset.Asset.Version;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.asset.AssetService.Entry;
import dev.pharos.server.service.asset.AssetService.Selector;
import dev.pharos.server.service.asset.Prompt;
import dev.pharos.server.service.asset.Prompt.Variable;
import dev.pharos.server.service.asset.VersionNumbers;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Serves prompts, with the API of Nacos 3.2 and 3.3. */
public record PromptEndpoints(AssetService assets) implements Endpoints {
    private static final Param<AssetName> PROMPT = AssetParams.name(Kind.PROMPT, "promptKey");
    private static final Param<Predicate<String>> NAMES =
            AssetParams.filter("promptKey", text("search").is("blur"));
    private static final Param<Optional<String>> DESCRIPTION = raw("description").optional();
    private static final Param<Optional<String>> TEMPLATE = exact("template").nonBlank().optional();
    private static final Param<Optional<String>> BASE =
            text("basedOnVersion")
                    .about("the version that provides an omitted template or omitted variables")
                    .optional();
    private static final Param<Optional<String>> NEW_VERSION =
            text("version").formerly("targetVersion").as(VersionNumbers::require).optional();
    private static final Param<Optional<List<Variable>>> VARIABLES =
            text("variables")
                    .about("a JSON list of objects with name, defaultValue and description")
                    .as(
                            text ->
                                    Json.listParameter("variables", text).stream()
                                            .map(one -> one.as(Variable.class))
                                            .toList())
                    .optional();

    /** For prompts, Nacos corrects a page number or a page size below 1 instead of refusing it. */
    private static final Param<Page.Request> PAGE =
            Param.of(
                    PAGE_NUMBER,
                    text("pageSize").integer().or(100),
                    (number, size) -> Page.Request.of(Math.max(1, number), size < 1 ? 10 : size));

    private static final Param<?>[] DRAFT = {
        PROMPT, NEW_VERSION, TEMPLATE, VARIABLES, BASE, COMMIT_MESSAGE, DESCRIPTION, TAGS, EXPECTED
    };

    /**
     * A prompt without the details of its versions.
     *
     * @param editingVersion the draft
     * @param versions the numbers of all versions, highest first
     * @param problem why the prompt cannot be read
     */
    record PromptSummary(
            String promptKey,
            String description,
            List<String> bizTags,
            Optional<String> latestVersion,
            Optional<String> editingVersion,
            int onlineCnt,
            Map<String, String> labels,
            List<String> versions,
            long gmtModified,
            Optional<Phrase> problem) {
        static PromptSummary of(Entry entry) {
            Asset asset = entry.asset();
            return new PromptSummary(
                    entry.name().name(),
                    asset.details().description(),
                    tags(asset.details().bizTags()),
                    asset.latest(),
                    asset.draft(),
                    asset.numbers(Status.ONLINE).size(),
                    asset.labels(),
                    asset.versions().reversed().stream().map(Version::version).toList(),
                    entry.updateTime(),
                    entry.problem());
        }
    }

    /** A prompt with its versions, highest number first. */
    record PromptMeta(
            @JsonUnwrapped PromptSummary summary,
            List<PromptVersion> versionDetails,
            String digest) {}

    /** A version of a prompt without its template. */
    record PromptVersion(
            String promptKey,
            String version,
            Status status,
            String commitMsg,
            String srcUser,
            long gmtModified) {
        static PromptVersion of(AssetName name, Version one) {
            return new PromptVersion(
                    name.name(),
                    one.version(),
                    one.status(),
                    one.commitMsg(),
                    one.author(),
                    one.updateTime());
        }
    }

    /** A version of a prompt with its template. */
    record PromptDetail(
            @JsonUnwrapped PromptVersion head,
            String template,
            List<Variable> variables,
            String md5) {}

    @Override
    public List<Endpoint> endpoints() {
        var lifecycle = new LifecycleEndpoints(assets, PROMPT, "prompt", "prompt");
        Stream<Endpoint> own =
                Stream.of(
                        get(APPLICATION, "Returns an online version of a prompt")
                                .at("/v3/client/ai/prompt")
                                .errors(ErrorRule.GENERIC_NOT_FOUND)
                                .takes(PROMPT, SELECTOR, MD5)
                                .loadsContents()
                                .blocking(this::read),
                        get(USER, "Searches for prompts")
                                .at(paths("prompt/list"))
                                .takes(NAMESPACE, NAMES, TAGS, PAGE)
                                .loadsContents()
                                .answersPage(PromptSummary.class, this::list),
                        get(USER, "Shows a prompt with its versions and labels")
                                .at(paths("prompt/governance"))
                                .alsoAs("GET", paths("prompt/metadata"))
                                .takes(PROMPT)
                                .loadsContents()
                                .answers(PromptMeta.class, this::meta),
                        get(USER, "Lists the versions of a prompt")
                                .at(paths("prompt/versions"))
                                .takes(PROMPT, PAGE)
                                .loadsContents()
                                .answersPage(
                                        PromptVersion.class,
                                        r -> Page.of(meta(r).versionDetails(), r.get(PAGE))),
                        get(USER, "Shows any version of a prompt")
                                .at(paths("prompt/version"))
                                .alsoAs("GET", paths("prompt/detail"))
                                .takes(PROMPT, SELECTOR)
                                .loadsContents()
                                .answers(PromptDetail.class, r -> detail(r, r.get(SELECTOR))),
                        post(USER, "Publishes a new version of a prompt in one step")
                                .at(paths("prompt"))
                                .takes(DRAFT)
                                .confirms(r -> save(r, false, one -> one.submit(Optional.empty()))),
                        post(USER, "Creates the draft of a prompt, and returns its version")
                                .at(paths("prompt/draft"))
                                .takes(DRAFT)
                                .answers(String.class, r -> saveDraft(r, false)),
                        put(USER, "Replaces the draft of a prompt, and returns its version")
                                .at(paths("prompt/draft"))
                                .takes(DRAFT)
                                .answers(String.class, r -> saveDraft(r, true)),
                        put(USER, "Changes the description and the tags of a prompt")
                                .at(paths("prompt/metadata"))
                                .takes(PROMPT, DESCRIPTION, TAGS)
                                .confirms(r -> lifecycle.change(r, asset -> described(r, asset))),
                        put(USER, "Changes the description of a prompt")
                                .at(paths("prompt/description"))
                                .takes(PROMPT, DESCRIPTION, TAGS)
                                .blocking(r -> lifecycle.change(r, asset -> described(r, asset))),
                        delete(USER, "Removes a prompt with all its versions")
                                .at(paths("prompt"))
                                .takes(PROMPT, AssetParams.VERSION, EXPECTED)
                                .confirms(lifecycle::remove));
        return Stream.concat(own, lifecycle.endpoints().stream()).toList();
    }

    private HttpResponse read(Request request) {
        Prompt prompt =
                assets.prompt(request.aiCaller(), request.get(PROMPT), request.get(SELECTOR));
        return prompt.hasMd5(request.get(MD5))
                ? HttpResponse.empty(304)
                : Results.of(json -> json.message("data", prompt));
    }

    private Page<PromptSummary> list(Request request) {
        List<String> wanted = tags(request.get(TAGS).orElse(""));
        List<PromptSummary> all =
                assets
                        .list(
                                request.aiCaller(),
                                Kind.PROMPT,
                                request.get(NAMESPACE),
                                request.get(NAMES))
                        .stream()
                        .map(PromptSummary::of)
                        .filter(one -> one.bizTags().containsAll(wanted))
                        .toList();
        return Page.of(all, request.get(PAGE));
    }

    private PromptMeta meta(Request request) {
        Entry entry = assets.get(request.aiCaller(), request.get(PROMPT));
        return new PromptMeta(
                PromptSummary.of(entry),
                entry.asset().versions().reversed().stream()
                        .map(one -> PromptVersion.of(entry.name(), one))
                        .toList(),
                entry.digest());
    }

    private PromptDetail detail(Request request, Selector selector) {
        AssetName name = request.get(PROMPT);
        Version version = assets.version(request.aiCaller(), name, selector);
        Prompt prompt = assets.prompt(request.aiCaller(), name, version);
        return new PromptDetail(
                PromptVersion.of(name, version),
                prompt.template(),
                prompt.variables(),
                prompt.md5());
    }

    /** Stores a draft, and returns its version. */
    private String saveDraft(Request request, boolean replaces) {
        return save(request, replaces, asset -> asset).draft().orElseThrow();
    }

    private Asset save(Request request, boolean replaces, UnaryOperator<Asset> then) {
        Optional<PromptDetail> base =
                request.get(BASE)
                        .map(number -> new Selector(Optional.of(number), Optional.empty()))
                        .map(selector -> detail(request, selector));
        return assets.draftPrompt(
                request.aiCaller(),
                request.get(PROMPT),
                new AssetService.Draft(
                        request.get(NEW_VERSION), replaces, request.get(COMMIT_MESSAGE)),
                request.get(TEMPLATE)
                        .or(() -> base.map(PromptDetail::template))
                        .orElseThrow(() -> Field.invalid("template", "", new Phrase("a value"))),
                request.get(VARIABLES)
                        .or(() -> base.map(PromptDetail::variables))
                        .orElse(List.of()),
                asset -> then.apply(described(request, asset)));
    }

    private static Asset described(Request request, Asset asset) {
        return asset.withDetails(
                one -> one.describedAs(request.get(DESCRIPTION), request.get(TAGS)));
    }

    /** Splits tags, which tools send with commas or as a JSON list. */
    private static List<String> tags(String text) {
        return Json.read("{\"tags\":" + text + "}", json -> json.texts("tags"))
                .orElseGet(() -> CommaList.parse(text));
    }
}
