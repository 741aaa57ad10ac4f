package dev.pharos.server.cluster.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.ChangeSetting;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Properties of snapshots, over states that random commands lead to; {@code -Dseed=} repeats a
 * failure.
 */
final class StateSnapshotCodecLaws {
    private static final int CASES = 300;
    private static final int COMMANDS = 60;

    /**
     * A state restored from a snapshot behaves as the one that the snapshot was taken of. (A
     * service without anything durable may exist in one of them only, as it is not part of a
     * snapshot.)
     */
    @Test
    void restoresTheStateOfASnapshot() {
        long first = Long.getLong("seed", 0);
        for (long seed = first; seed < (Long.getLong("seed") == null ? CASES : first + 1); seed++) {
            RandomCommands commands = new RandomCommands(new Random(seed));
            State one = new State();
            for (int i = 0; i < COMMANDS; i++) {
                one.apply(commands.any());
            }
            StateSnapshot image = one.image();
            StateSnapshotCodec.SnapshotBuilder snapshotBuilder =
                    new StateSnapshotCodec.SnapshotBuilder();
            StateSnapshotCodec.write(image, part -> snapshotBuilder.add(ByteBuffer.wrap(part)));
            assertThat(snapshotBuilder.snapshot()).as("seed %s", seed).isEqualTo(image);

            State other = new State();
            for (int i = 0; i < COMMANDS / 4; i++) {
                other.apply(commands.any()); // replaced by the snapshot
            }
            other.restore(snapshotBuilder.snapshot());
            assertThat(other.image()).as("seed %s", seed).isEqualTo(image);
            assertThat(other.configState.bytes())
                    .as("seed %s", seed)
                    .isEqualTo(one.configState.bytes());
            assertThat(other.configState.historyBytes()).isEqualTo(one.configState.historyBytes());
            for (int i = 0; i < COMMANDS; i++) {
                Command<?> next = commands.any();
                one.apply(next);
                other.apply(next);
            }
            assertThat(other.image()).as("seed %s", seed).isEqualTo(one.image());
        }
    }

    /**
     * Snapshots of earlier versions had no settings of naming, and still have none if none is set.
     */
    @Test
    void includesOnlyNamingSettingsThatAreSet() {
        State state = new State();
        assertThat(kinds(state.image())).doesNotContain((byte) 8);
        state.namingState.apply(new ChangeSetting(NamingSetting.HEARTBEAT_INTERVAL, "7000"));
        assertThat(kinds(state.image())).containsOnlyOnce((byte) 8);
    }

    private static List<Byte> kinds(StateSnapshot image) {
        List<Byte> kinds = new ArrayList<>();
        StateSnapshotCodec.write(image, part -> kinds.add(part[0]));
        return kinds;
    }

    private record SubjectState<C extends Command<?>, V>(
            Subject<C, V> subject, Subject.State<C, V> state) {
        static <C extends Command<?>, V> SubjectState<C, V> of(Subject<C, V> subject) {
            return new SubjectState<>(subject, subject.states().get());
        }

        void applyIfOwn(Command<?> command) {
            if (subject.commands().isInstance(command)) {
                state.apply(subject.commands().cast(command));
            }
        }

        void restore(StateSnapshot image) {
            state.restore(image.of(subject));
        }
    }

    private static final class State {
        private final ConfigState configState = new ConfigState();
        private final NamingState namingState = new NamingState(60_000, true);
        private final List<SubjectState<?, ?>> subjects =
                Subjects.STANDARD.all().stream().<SubjectState<?, ?>>map(SubjectState::of).toList();
        private int level;

        void apply(Command<?> command) {
            level = Math.max(level, command.declaration().level().number());
            switch (command) {
                case ConfigCommand config -> configState.apply(config);
                case PersistentCommand service -> namingState.apply(service);
                default -> subjects.forEach(one -> one.applyIfOwn(command));
            }
        }

        StateSnapshot image() {
            Map<Subject<?, ?>, Object> views = new HashMap<>();
            subjects.forEach(one -> views.put(one.subject(), one.state().view()));
            return new StateSnapshot(configState.snapshot(), namingState.snapshot(), views, level);
        }

        void restore(StateSnapshot image) {
            configState.restore(image.configs());
            namingState.restore(image.services());
            subjects.forEach(one -> one.restore(image));
            level = image.level();
        }
    }
}
