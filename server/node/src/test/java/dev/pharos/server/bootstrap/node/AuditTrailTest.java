package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each acknowledged change has one audit entry, whatever happens to the entry's first attempt. */
final class AuditTrailTest {
    private static final String NAMESPACE =
            "/v3/admin/core/namespace?namespaceId=dev&namespaceName=dev";

    private final RunningNode node;

    /** The faults that the next audit entries will suffer. */
    private final Queue<Trouble> troubles = new ConcurrentLinkedQueue<>();

    private volatile boolean hasLeader = true;

    private enum Trouble {
        ENTRY_LOST,
        ANSWER_LOST
    }

    AuditTrailTest() throws Exception {
        Settings settings =
                Settings.standard()
                        .with(SettingKeys.AUTH_ADMIN, false)
                        .with(SettingKeys.AUTH_CONSOLE, false)
                        .with(SettingKeys.FIRST_ADMIN, false);
        var components =
                new NodeComponents(
                        Optional.empty(),
                        () -> new TroubledStorage(new InMemoryHistoryStore()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        AccessListener.NONE,
                        new FindingRegistry(),
                        Optional.empty(),
                        new PasswordHasher(/* cost= */ 4));
        node = new RunningNode(settings, components);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @EnumSource(Trouble.class)
    void recordsAChangeOnce(Trouble trouble) {
        troubles.add(trouble);

        assertThat(node.answer("POST", NAMESPACE, "")).startsWith("200 ");
        assertThat(trail()).containsOnlyOnce("create-namespace");
    }

    @Test
    void recordsEachOfSeveralEqualChanges() {
        node.answer("POST", NAMESPACE, "");
        IntStream.range(0, 50)
                .mapToObj(_ -> node.askAsync("PUT", NAMESPACE, ""))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(trail().split("update-namespace", -1)).hasSize(51);
    }

    @Test
    void recordsTheRemovalOfANamespaceThatIsInUse() {
        node.answer("POST", NAMESPACE, "");
        node.answer("POST", "/v1/cs/configs?tenant=dev&group=g&dataId=a&content=1", "");

        assertThat(node.answer("DELETE", NAMESPACE, "")).startsWith("200 ");
        assertThat(trail()).containsOnlyOnce("remove-namespace id=dev");
    }

    /** The leader settles the publication while the first node still repeats its entry. */
    @Test
    void acknowledgesNoPublicationWithoutItsEntry() {
        String changes = "{\"changes\":[{\"dataId\":\"a\",\"content\":\"1\"}]}";
        troubles.addAll(Collections.nCopies(1_000, Trouble.ENTRY_LOST));

        assertThat(node.answer("POST", "/v3/admin/ops/request?publish=true", changes))
                .contains("the change was made", "audit entry");
        troubles.clear();
        await().until(
                        () -> node.answer("GET", "/v3/admin/ops/request?id=1", ""),
                        seen -> seen.contains("\"status\":\"PUBLISHED\""));
        assertThat(trail()).containsOnlyOnce("publish request=1");
    }

    /** A database would accept the namespace, but nothing could record it. */
    @Test
    void refusesANamespaceWithoutALeader() {
        hasLeader = false;

        assertThat(node.answer("POST", NAMESPACE, "")).startsWith("503 ");
        assertThat(node.answer("GET", "/v3/admin/core/namespace/list", "")).doesNotContain("dev");
    }

    private String trail() {
        return node.answer("GET", "/v3/console/ops/audit", "");
    }

    private static <T> CompletionStage<T> failed(Fault fault) {
        return CompletableFuture.failedStage(new FaultException(fault));
    }

    private final class TroubledStorage implements DurableStorage {
        private final ConfigHistoryStore history;

        TroubledStorage(ConfigHistoryStore history) {
            this.history = history;
        }

        @Override
        public ConfigHistoryStore historyStore() {
            return history;
        }

        @Override
        public DurableLog start(NodeRuntime used, StateMachines state, LogMeter meter) {
            return InMemoryStorage.withoutBackups(
                    new TroubledLog(new InMemoryCommandLog(used, state)));
        }
    }

    private final class TroubledLog implements CommandLog {
        private final CommandLog log;

        TroubledLog(CommandLog log) {
            this.log = log;
        }

        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            Trouble trouble =
                    command instanceof AccessCommand.RecordChange ? troubles.poll() : null;
            CompletionStage<O> unknown = failed(new Fault.OutcomeUnknown(Duration.ZERO));
            return switch (trouble) {
                case null -> log.append(command);
                case ENTRY_LOST -> unknown;
                case ANSWER_LOST -> log.append(command).thenCompose(_ -> unknown);
            };
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return hasLeader
                    ? log.barrier()
                    : failed(new Fault.Unavailable(Phrase.of("no leader"), Phrase.of("wait")));
        }

        @Override
        public void close() {
            log.close();
        }
    }
}
