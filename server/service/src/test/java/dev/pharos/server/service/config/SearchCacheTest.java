package dev.pharos.server.service.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.StateSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SearchCacheTest {
    private static final Namespace SHOP = new Namespace("shop");
    private static final List<String> PATTERNS =
            List.of(
                    "", "*", "%", "a-1", "a-*", "*-1", "a_1", "b*", "none", "*none*", "___",
                    "*a-1*", "**");

    private final ManualRuntime runtime = new ManualRuntime();
    private final ConfigStateMachine stateMachine =
            new ConfigStateMachine(
                    runtime,
                    StateSettings.STANDARD,
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh()),
                    new InMemoryHistoryStore());
    private final SearchCache searches = new SearchCache(stateMachine);

    @Test
    void findsTheSameAsAFullScan() {
        for (int i = 0; i < 60; i++) {
            publish(i % 7 == 0 ? SHOP : Namespace.PUBLIC, "b-" + i % 5, "a-" + i, i);
        }
        assertAllFound();
        publish(Namespace.PUBLIC, "b-1", "a-1", 100);
        remove(Namespace.PUBLIC, "b-2", "a-2");
        publish(Namespace.PUBLIC, "b-2", "a-2", 101);
        remove(SHOP, "b-0", "a-0");
        assertAllFound();
    }

    private void assertAllFound() {
        for (Namespace namespace : List.of(SHOP, Namespace.PUBLIC, new Namespace("empty"))) {
            for (String dataId : PATTERNS) {
                for (String group : PATTERNS) {
                    for (boolean like : new boolean[] {true, false}) {
                        assertFound(search(namespace, dataId, group, List.of(), like));
                        assertFound(search(namespace, dataId, group, List.of("json"), like));
                    }
                }
            }
        }
    }

    private void assertFound(ConfigSearch search) {
        List<Configuration> expected =
                stateMachine.configs(search.namespace()).stream()
                        .flatMap(view -> view.value().formal().stream())
                        .filter(search.matcher())
                        .sorted(Comparator.comparingLong(Configuration::id))
                        .toList();
        for (int time = 1; time <= 2; time++) {
            assertThat(searches.find(search)).as("%s, time %d", search, time).isEqualTo(expected);
        }
    }

    private static ConfigSearch search(
            Namespace namespace, String dataId, String group, List<String> types, boolean like) {
        return new ConfigSearch(namespace, dataId, group, "", List.of(), types, like);
    }

    private void publish(Namespace namespace, String group, String dataId, int number) {
        stateMachine
                .committed(
                        new ConfigCommand.Publish(
                                new ConfigKey(namespace, group, dataId),
                                ConfigContent.of(
                                        "v" + number, number % 2 == 0 ? "json" : "text", ""),
                                ConfigMetadata.NONE,
                                Optional.empty(),
                                Optional.empty(),
                                new Author("", "10.0.0.1"),
                                number))
                .toCompletableFuture()
                .join();
    }

    private void remove(Namespace namespace, String group, String dataId) {
        stateMachine
                .committed(
                        new ConfigCommand.Remove(
                                new ConfigKey(namespace, group, dataId), new Author("", ""), 200))
                .toCompletableFuture()
                .join();
    }
}
