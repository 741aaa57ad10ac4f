package dev.pharos.server.cli.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.RecoveryEndpoints.DiscardedConfigs;
import dev.pharos.server.api.review.RecoveryEndpoints.RecoveryChoices;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.recovery.RecoveryPreview;
import dev.pharos.server.service.recovery.RecoveryPreview.CachedVersion;
import dev.pharos.server.service.recovery.RecoveryPreview.HeldConfig;
import dev.pharos.server.service.recovery.RecoveryResult;
import dev.pharos.server.service.recovery.RecoveryResult.RecoveryRequest;
import dev.pharos.server.service.recovery.RecoveryResult.SkippedConfig;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code config recover}, which brings configurations back from applications. */
@Command(
        name = "recover",
        description = {
            "Show which lost configurations the running applications can return. With"
                    + " --apply, publish them as one change request per namespace.",
            "Pharos holds a configuration if an application has a content that a new or"
                    + " restored store does not know. Only Java clients since 2.0 can return"
                    + " contents."
        },
        footer = {
            "  pharos config recover                        show what can return",
            "  pharos config recover --apply                publish it",
            "  pharos config recover --show MD5             print one version",
            "  pharos config recover --choose MD5 --apply   if clients disagree",
            "  pharos config recover --discard old.yaml     show what would be given up",
            "",
            "Exit codes: 0 shown, or done; 1 not all was recovered, or a client or another",
            "node did not answer; 2 failure; 3 the node that you called is unreachable."
        })
final class ConfigRecoverCli implements Callable<Integer> {
    private static final String PATH = "/config/recovery";
    private static final String CHECK = "config recover";

    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(paramLabel = "DATA_ID", description = "Only these data IDs (default: all).")
    private List<String> dataIds = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "Only this group (default: all).")
    private Optional<String> group = Optional.empty();

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "Only this namespace (default: all).")
    private Optional<String> namespace = Optional.empty();

    @Option(names = "--apply", description = "Make the changes that the command shows.")
    private boolean applies;

    @Option(
            names = "--plan",
            paramLabel = "ID",
            description =
                    "With --apply: change nothing if the changes differ from the"
                            + " earlier run that printed this ID.")
    private Optional<String> planId = Optional.empty();

    @Option(
            names = "--choose",
            paramLabel = "MD5",
            description = "Recover this version of a configuration. You can repeat this option.")
    private List<String> chosen = new ArrayList<>();

    @Option(
            names = "--show",
            paramLabel = "MD5",
            description = "Print the content of this version, which may be secret.")
    private Optional<String> shown = Optional.empty();

    @Option(
            names = "--discard",
            description =
                    "Give up the contents that the applications have, so that they"
                            + " follow the store. This needs --apply too.")
    private boolean discards;

    @Override
    public Integer call() throws IOException {
        checkOptions();
        RecoveryPreview preview = command.ops().read(PATH, selection()).as(RecoveryPreview.class);
        ConfigRecoveryPlan plan =
                new ConfigRecoveryPlan(
                        preview,
                        chosen.stream()
                                .map(md5 -> ConfigRecoveryPlan.wholeMd5(preview, md5))
                                .toList());
        if (shown.isPresent()) {
            return show(plan, ConfigRecoveryPlan.wholeMd5(preview, shown.get()));
        }
        plan.checkChoices();
        String id = discards ? plan.discardId() : plan.id();
        Consumer<JsonWriter> members = json -> json.members(plan.preview()).text("plan", id);
        boolean isComplete = warnOfGaps(plan.preview());
        if (preview.configs().isEmpty() && preview.otherCount() > 0) {
            command.result(members);
            command.note(
                    new Phrase(
                                    "pharos: no held configuration has these names, but"
                                            + " {count} other {count:configuration"
                                            + " is|configurations are} held; run the command"
                                            + " without names to see them")
                            .with("count", preview.otherCount()));
            return ExitCodes.NEGATIVE;
        }
        if (preview.configs().isEmpty()) {
            command.line(new Phrase("nothing was changed: no configuration is held"));
            command.line(
                    new Phrase(
                            "Applications that need a login appear only after their"
                                    + " users and permissions exist again."));
            command.result(members);
            boolean isMissed = applies && (planId.isPresent() || !dataIds.isEmpty());
            return isMissed || !isComplete ? ExitCodes.NEGATIVE : 0;
        }
        if (discards) {
            new RecoveryText(command, plan).printDiscard();
        } else {
            new RecoveryText(command, plan).printRecovery();
        }
        if (!applies) {
            printNextStep(plan, id);
            command.result(members);
            boolean canAllReturn =
                    plan.unanswered().isEmpty() && (discards || plan.lost().isEmpty());
            return isComplete && canAllReturn ? 0 : ExitCodes.NEGATIVE;
        }
        if (!planId.orElse(id).equals(id)) {
            command.result(members);
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was changed: the changes differ from the"
                                            + " plan {old}; check them, and use --plan {id}")
                            .with("old", planId.orElse(""))
                            .with("id", id));
        }
        boolean isDone = discards ? discard(plan, members) : recover(plan, members);
        return isDone && isComplete ? 0 : ExitCodes.NEGATIVE;
    }

    private void checkOptions() throws PhrasedException {
        if (discards && !chosen.isEmpty()) {
            throw new PhrasedException(
                    new Phrase("--discard and --choose cannot be used together"));
        }
        if (shown.isPresent() && (applies || discards)) {
            throw new PhrasedException(
                    new Phrase("--show cannot be used together with --apply or --discard"));
        }
        // An unset variable in a script must not select everything.
        if (Stream.of(dataIds.stream(), group.stream(), namespace.stream())
                .flatMap(names -> names)
                .anyMatch(name -> name.isBlank() || name.contains(","))) {
            throw new PhrasedException(
                    new Phrase("a data ID, group or namespace is empty or contains a comma"));
        }
    }

    private Map<String, String> selection() {
        Map<String, String> query = new HashMap<>();
        namespace.ifPresent(id -> query.put("namespaceId", id));
        group.ifPresent(name -> query.put("groupName", name));
        if (!dataIds.isEmpty()) {
            query.put("dataIds", String.join(",", dataIds));
        }
        return query;
    }

    private boolean warnOfGaps(RecoveryPreview preview) {
        if (!preview.silentNodes().isEmpty()) {
            command.note(
                    new Phrase(
                                    "pharos: the result is incomplete, because these"
                                            + " nodes did not answer: {nodes}")
                            .with("nodes", Phrase.list(preview.silentNodes())));
        }
        if (preview.pendingClients() > 0) {
            command.note(
                    new Phrase(
                                    "pharos: the result is incomplete, because {count}"
                                            + " {count:client has|clients have} not listened again"
                                            + " yet. Repeat the command in five minutes")
                            .with("count", preview.pendingClients()));
        }
        if (preview.overflowed()) {
            command.note(
                    new Phrase(
                            "pharos: the result is incomplete, because the limits of"
                                    + " holds were reached"));
        }
        return preview.silentNodes().isEmpty()
                && preview.pendingClients() == 0
                && !preview.overflowed();
    }

    private void printNextStep(ConfigRecoveryPlan plan, String id) {
        if (discards) {
            command.line(
                    new Phrase(
                                    "nothing was changed: to give up exactly these"
                                            + " contents, add --apply --plan {id}; this cannot be"
                                            + " undone")
                            .with("id", id));
        } else if (!plan.ready().isEmpty()) {
            command.line(
                    new Phrase(
                                    "nothing was changed: to publish exactly these"
                                            + " versions, add --apply --plan {id}")
                            .with("id", id));
            command.line(
                    new Phrase(
                            "Wait until all applications have reconnected. A client"
                                    + " that returns after the recovery loses its own version."));
        }
    }

    private int show(ConfigRecoveryPlan plan, String md5) throws IOException {
        Predicate<CachedVersion> isWanted = one -> one.md5().equals(md5);
        Optional<HeldConfig> owner =
                plan.having(isWanted.and(CachedVersion::canReturn)).or(() -> plan.having(isWanted));
        if (owner.isEmpty()) {
            return command.negative(
                    new Phrase("pharos: no held configuration has a version with the md5 {md5}")
                            .with("md5", md5));
        }
        JsonObject found =
                command.ops()
                        .read(
                                PATH + "/content",
                                Forms.with(OpsClient.parameters(owner.get().key()), "md5", md5));
        command.result(json -> json.members(found));
        if (!command.json()) {
            command.out().print(found.text("content", ""));
            command.out().flush();
        }
        return 0;
    }

    private boolean discard(ConfigRecoveryPlan plan, Consumer<JsonWriter> members)
            throws IOException {
        for (var held : ConfigRecoveryPlan.byNamespace(plan.preview().configs()).entrySet()) {
            List<ConfigName> names =
                    held.getValue().stream().map(one -> ConfigName.of(one.key())).toList();
            post(PATH + "/discard", held.getKey(), new DiscardedConfigs(names));
            command.line(
                    new Phrase(
                                    "gave up {count}"
                                            + " {count:configuration|configurations} in"
                                            + " {namespace}")
                            .with("count", names.size())
                            .with("namespace", held.getKey().id()));
        }
        command.result(members);
        return true;
    }

    /** Returns whether every selected configuration is published. */
    private boolean recover(ConfigRecoveryPlan plan, Consumer<JsonWriter> members)
            throws IOException {
        Map<Namespace, RecoveryResult> results = new TreeMap<>();
        for (var ready : ConfigRecoveryPlan.byNamespace(plan.ready()).entrySet()) {
            var choices = new RecoveryChoices(ready.getValue().stream().map(plan::choice).toList());
            RecoveryResult result =
                    command.node()
                            .data(post(PATH, ready.getKey(), choices))
                            .as(RecoveryResult.class);
            print(ready.getKey(), result);
            results.put(ready.getKey(), result);
        }
        command.result(
                members.andThen(
                        json ->
                                json.objects(
                                        "results",
                                        results.entrySet(),
                                        (one, result) ->
                                                one.text("namespaceId", result.getKey().id())
                                                        .members(result.getValue()))));
        int left =
                plan.preview().configs().size()
                        - results.values().stream()
                                .flatMap(result -> result.requests().stream())
                                .filter(RecoveryRequest::published)
                                .mapToInt(RecoveryRequest::changeCount)
                                .sum();
        if (left > 0) {
            command.note(
                    new Phrase(
                                    "pharos: {count} {count:configuration"
                                            + " is|configurations are} not recovered yet")
                            .with("count", left));
        }
        return left == 0;
    }

    private JsonObject post(String path, Namespace target, Record body) throws IOException {
        return command.ops().post(path, Map.of("namespaceId", target.id()), body, CHECK);
    }

    private void print(Namespace target, RecoveryResult result) {
        for (RecoveryRequest request : result.requests()) {
            Phrase done =
                    request.published()
                            ? new Phrase("published request {id}")
                            : new Phrase("created request {id}");
            command.line(
                    new Phrase(
                                    "{done}: {count}"
                                            + " {count:configuration|configurations} in"
                                            + " {namespace}")
                            .with("done", done.with("id", request.id()))
                            .with("count", request.changeCount())
                            .with("namespace", target.id()));
            if (!request.published()) {
                command.line(
                        new Phrase("the request needs the approval of a second user: {command}")
                                .with("command", command.suggest("request show " + request.id())));
            }
        }
        for (SkippedConfig one : result.skipped()) {
            command.note(
                    new Phrase("pharos: {key} was not recovered: {reason}")
                            .with("key", new ConfigKey(target, one.groupName(), one.dataId()))
                            .with("reason", one.reason()));
        }
    }
}
