package dev.pharos.server.bootstrap.settings;

import static dev.pharos.server.cluster.raft.ReplyAssertions.answer;
import static dev.pharos.server.cluster.raft.ReplyAssertions.insist;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.membership.MembershipChange;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfer of the configuration history with a snapshot to a new or returning node. */
final class HistoryCatchUpTest {
    private static final int KEYS = 3;
    private static final int ROUND = 200;

    private final List<Throwable> broken = new CopyOnWriteArrayList<>();
    private final InProcessNetworks hub = new InProcessNetworks();
    private final List<Inside> running = new ArrayList<>();
    private final NodeId leading = new NodeId(UUID.randomUUID().toString());
    private final NodeId late = new NodeId(UUID.randomUUID().toString());

    @TempDir Path folder;

    /** Replicated configuration state without any client API. */
    private final class Inside implements AutoCloseable {
        private final NodeId id;
        private final SystemRuntime runtime =
                new SystemRuntime((_, failure) -> broken.add(failure));
        private final ConfigStateMachine stateMachine;
        private final RaftLog log;

        Inside(NodeId id) throws IOException {
            this.id = id;
            RaftSettings settings = settings(id, folder.resolve(id.value()));
            HistoryFiles files = HistoryFiles.open(settings.member().history(), 1000);
            PushDispatcher watching =
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
            StateSettings standard = StateSettings.STANDARD;
            LogMeter meter = LogMeter.fresh();
            this.stateMachine = new ConfigStateMachine(runtime, standard, watching, files);
            StateMachines state =
                    new StateMachines(
                            new NamingStateMachine(runtime, standard, watching),
                            stateMachine,
                            List.of());
            Fault noLeader = new Fault.NoLeader(Phrase.of("none"), Phrase.of("wait"));
            this.log =
                    RaftLog.start(
                            runtime,
                            settings,
                            new RaftLog.Dependencies(
                                    state,
                                    Optional.of(
                                            new NodeSnapshotSource(
                                                    state, files, Subjects.STANDARD)),
                                    (path, diskSpace) ->
                                            new SegmentLogStorage(
                                                    path,
                                                    new SegmentLogSettings(1 << 12),
                                                    meter,
                                                    diskSpace),
                                    Optional.of(new ClusterAccess(hub.network(id), () -> noLeader)),
                                    meter,
                                    Subjects.STANDARD));
            running.add(this);
        }

        RaftStatus status() {
            return log.group().status().orElseThrow();
        }

        void publish(int from, int to) throws Exception {
            for (int i = from; i < to; i++) {
                publish(publication(i));
            }
        }

        /** A node that has caught up refuses commands until its next sample shows that. */
        private void publish(ConfigCommand command) {
            await().pollDelay(Duration.ZERO)
                    .pollInSameThread()
                    .ignoreExceptionsMatching(
                            failure ->
                                    failure.getCause() instanceof FaultException refused
                                            && refused.fault() instanceof Fault.Unavailable)
                    .untilAsserted(() -> answer(log.append(command)));
        }

        /** Returns number and content of all history rows. */
        List<String> past() {
            List<String> all = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                for (HistoryRow row : stateMachine.history(key(i))) {
                    HistoryRow.RowWithBody withBody =
                            stateMachine.historyRow(row.number()).orElseThrow();
                    all.add(row.number() + " " + withBody.body().content().text());
                }
            }
            return all;
        }

        @Override
        public void close() {
            running.remove(this);
            hub.drop(id);
            log.close();
            runtime.close();
        }
    }

    @AfterEach
    void close() {
        List.copyOf(running).forEach(Inside::close);
        hub.close();
        assertThat(broken).isEmpty();
    }

    @Test
    void newAndReturningNodesReceiveTheWholeHistory() throws Exception {
        Inside first = new Inside(leading);
        first.log.group().bootstrap();
        await().until(() -> first.status().role(), seen -> seen == RaftRole.LEADER);
        first.publish(0, ROUND);
        Inside second = new Inside(late);
        second.log.group().join();
        insist(() -> first.log.group().change(new MembershipChange.Add(late)));
        check(first, second);
        second.publish(ROUND, 2 * ROUND);
        check(first, second);
        insist(() -> first.log.group().change(new MembershipChange.Remove(late)));
        second.close();
        first.publish(2 * ROUND, 3 * ROUND);
        Inside again = new Inside(late);
        again.log.group().join();
        insist(() -> first.log.group().change(new MembershipChange.Add(late)));
        check(first, again);
        again.publish(3 * ROUND, 3 * ROUND + KEYS);
        check(first, again);
    }

    private static void check(Inside one, Inside other) throws Exception {
        insist(one.log::barrier);
        insist(other.log::barrier);
        assertThat(other.past()).hasSizeGreaterThan(ROUND - KEYS).isEqualTo(one.past());
    }

    private static ConfigCommand publication(int number) {
        return new ConfigCommand.Publish(
                key(number % KEYS),
                ConfigContent.of("text " + number, "text", ""),
                ConfigMetadata.NONE,
                Optional.empty(),
                Optional.empty(),
                new Author("", "10.0.0.1"),
                number);
    }

    private static ConfigKey key(int number) {
        return new ConfigKey(Namespace.PUBLIC, "g", "d" + number);
    }

    private static RaftSettings settings(NodeId id, Path folder) {
        return new RaftSettings(
                new RaftMemberSettings(
                        id.value(),
                        List.of(id.value()),
                        folder,
                        Duration.ofSeconds(5), // outlasts a pause of the JVM
                        Duration.ofMillis(150)),
                new RaftSettings.QueueLimits(1024, 1 << 20),
                Duration.ofMinutes(3),
                new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, 40, Duration.ofDays(1)));
    }
}
