package dev.pharos.server.api.review;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Writes change requests as JSON, with the details that the caller may see. */
record RequestJson(RequestService requests, Caller caller) {

    /** The maximum number of data ids in the summary of a change request. */
    private static final int NAMED_MAX = 5;

    JsonWriter summary(JsonWriter json, ChangeRequest request) {
        List<ConfigKey> keys = request.proposal().keys();
        json.number("id", request.id())
                .text("namespaceId", request.namespace().id())
                .text("status", request.status().name())
                .number("revision", request.revision())
                .text("note", request.proposal().note())
                .text("author", request.author())
                .number("createTime", request.events().getFirst().by().atMillis())
                .number("modifyTime", request.events().getLast().by().atMillis())
                .number("changeCount", keys.size())
                .flag("outdated", !requests.outdated(caller, request).isEmpty())
                .texts("dataIds", keys.stream().limit(NAMED_MAX).map(ConfigKey::dataId).toList())
                .texts(
                        "operations",
                        requests.operations(caller, request).stream().map(Enum::name).toList());
        if (request.reverts() != 0) {
            json.number("reverts", request.reverts());
        }
        if (requests.gray().rule(request).orElse(null)
                instanceof GrayRelease.AddressRule(String rule)) {
            json.text("gray", rule);
        }
        return json;
    }

    /**
     * Returns a writer for all fields of a change request. This method first checks that all
     * contents are readable. The writer may run after the response has started, and then it is too
     * late to report an error.
     */
    Consumer<JsonWriter> detail(ChangeRequest request) {
        request.proposal()
                .changes()
                .forEach(change -> change.contents().forEach(ConfigContent::requireReadable));
        Set<ConfigKey> outdated = Set.copyOf(requests.outdated(caller, request));
        return json ->
                summary(json, request)
                        .objects(
                                "changes",
                                request.proposal().changes(),
                                (to, change) -> change(to, change, outdated.contains(change.key())))
                        .objects("events", request.events(), RequestJson::event);
    }

    private static void change(JsonWriter json, ConfigChange change, boolean isOutdated) {
        json.text("groupName", change.key().group())
                .text("dataId", change.key().dataId())
                .flag("outdated", isOutdated);
        change.before().ifPresent(before -> json.object("before", to -> version(to, before)));
        change.after().ifPresent(after -> json.object("after", to -> version(to, after)));
        change.problem().ifPresent(problem -> json.object("problem", to -> problem(to, problem)));
    }

    private static void problem(JsonWriter json, SyntaxProblem problem) {
        json.text("format", problem.format())
                .number("line", problem.line())
                .number("column", problem.column())
                .phrase("reason", problem.reasonText());
    }

    private static void version(JsonWriter json, Version version) {
        ConfigMetadata metadata = version.metadata();
        json.text("content", version.content().text())
                .text("md5", version.content().md5())
                .text("type", version.content().type())
                .text("desc", metadata.desc().orElse(""))
                .text("use", metadata.use().orElse(""))
                .text("effect", metadata.effect().orElse(""))
                .text("schema", metadata.schema().orElse(""))
                .text("appName", metadata.app().orElse(""))
                .text("configTags", String.join(",", metadata.tags().orElse(List.of())));
    }

    private static void event(JsonWriter json, RequestEvent event) {
        json.text("kind", event.kind().name())
                .number("at", event.by().atMillis())
                .text("user", event.by().author().user())
                .text("ip", event.by().author().ip())
                .text("text", event.text())
                .text("place", event.place());
    }
}
