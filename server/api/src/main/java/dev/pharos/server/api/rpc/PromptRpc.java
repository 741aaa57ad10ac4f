package dev.pharos.server.api.rpc;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.BuildLimit;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.asset.Prompt;
import dev.pharos.server.service.layout.AssetName;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Answers the gRPC request for a prompt, as Nacos 3.2 does.
 *
 * @param tasks the executor for the answer, because reading a prompt may block
 */
record PromptRpc(AssetService assets, Executor tasks, BuildLimit limit) implements Answerer {
    private static final int NOT_MODIFIED = 304;

    PromptRpc(AssetService assets, Executor tasks) {
        this(assets, tasks, new BuildLimit());
    }

    @Override
    public CompletionStage<Payload> answer(RpcCall call) {
        String key = call.text("promptKey").orElseThrow(() -> AiRequests.missing("promptKey"));
        var name = new AssetName(AssetName.Kind.PROMPT, AiRequests.namespace(call), key);
        var selector = new AssetService.Selector(call.text("version"), call.text("label"));
        String md5 = call.text("md5").orElse("");
        return CompletableFuture.supplyAsync(
                () ->
                        limit.build(
                                () ->
                                        response(
                                                call,
                                                assets.prompt(
                                                        call.caller().inAiApi(), name, selector),
                                                md5)),
                tasks);
    }

    private static Payload response(RpcCall call, Prompt prompt, String md5) {
        return prompt.hasMd5(md5)
                ? RpcResponses.refused(call, NOT_MODIFIED, "the prompt has not changed", _ -> {})
                : RpcResponses.ok(call, json -> json.message("promptInfo", prompt));
    }
}
