package dev.pharos.server.healthcheck;

import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.Prober;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Returns scripted answers by type and port; all other targets are silent. */
final class ScriptedProber implements Prober {
    private final NodeRuntime runtime;
    private final Executor loop;
    private final Map<String, Result> script = new ConcurrentHashMap<>();

    ScriptedProber(NodeRuntime runtime) {
        this.runtime = runtime;
        this.loop = runtime.loop("script");
    }

    void respondWith(String type, int port, Result result) {
        script.put(type + port, result);
    }

    @Override
    public CompletionStage<Outcome> probe(
            InstanceCluster.HealthChecker checker, String ip, int port, Duration deadline) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        Result answered = script.getOrDefault(checker.type() + port, Result.NO_RESPONSE);
        Duration pause = answered == Result.NO_RESPONSE ? deadline : Duration.ZERO;
        runtime.after(pause, loop, () -> result.complete(new Outcome(answered)));
        return result;
    }
}
