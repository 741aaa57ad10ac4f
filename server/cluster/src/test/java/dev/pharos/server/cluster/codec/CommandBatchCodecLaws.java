package dev.pharos.server.cluster.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.PersistentCommand;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of the encoding, over random commands; {@code -Dseed=} repeats a failure. */
final class CommandBatchCodecLaws {
    private static final int CASES = 1_000;

    /** The types of commands that release 0.7.0 can read. */
    private static final Set<Integer> RELEASED =
            Stream.of(
                            IntStream.rangeClosed(1, 8),
                            IntStream.rangeClosed(10, 15),
                            IntStream.rangeClosed(33, 45),
                            IntStream.rangeClosed(65, 123))
                    .flatMap(IntStream::boxed)
                    .collect(Collectors.toSet());

    private final StringPool strings = new StringPool(); // shared by all entries of a test

    /** Holds for all commands, and for any number of them in an entry. */
    @Test
    void decodesWhatWasEncoded() {
        forEachSeed(
                random -> {
                    List<Command<?>> commands = new RandomCommands(random).some();
                    ByteBuffer entry = entry(commands);
                    CommandBatch written = new CommandBatch(new ProposalId(7, 8), commands);
                    assertThat(CommandBatchCodec.batch(entry)).isEqualTo(written);
                    assertThat(CommandBatchCodec.batch(entry, strings, Subjects.STANDARD))
                            .isEqualTo(written);
                    assertThat(entry.position()).as("the entry may be read again").isZero();
                });
    }

    @Test
    void coversEveryTypeOfCommand() {
        RandomCommands commands = new RandomCommands(new Random(1));
        Set<Class<?>> made = new HashSet<>();
        for (int i = 0; i < CASES; i++) {
            made.add(commands.any().getClass());
        }
        assertThat(made)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(
                                        Stream.of(ConfigCommand.class, PersistentCommand.class),
                                        Subjects.STANDARD.all().stream().map(Subject::commands))
                                .flatMap(CommandBatchCodecLaws::records)
                                .toList());
    }

    @Test
    void theCodeOfEachAuditEntryKeepsItsTranslation() {
        RandomCommands commands = new RandomCommands(new Random(1));
        for (int i = 0; i < CASES; i++) {
            Declaration declared = commands.any().declaration();
            if (declared.audit() == Declaration.Audit.TRAIL) {
                Phrase line = (Phrase) declared.line().get();
                assertThat(Phrase.decode(line.encode())).isEqualTo(line);
                assertThat(line.chinese()).isNotEqualTo(line.english());
            }
        }
    }

    /** A new command with the level of an old one would reach members that cannot read it. */
    @Test
    void givesEachNewTypeOfCommandANewLevel() {
        forEachSeed(
                random -> {
                    Command<?> command = new RandomCommands(random).any();
                    int level = command.declaration().level().number();
                    int released = releasedLevel(command);
                    assertThat(level).as("level of %s", command.getClass()).isEqualTo(released);
                    assertThat(level)
                            .as("FeatureLevel.CURRENT")
                            .isLessThanOrEqualTo(FeatureLevel.CURRENT.number());
                });
    }

    /**
     * Returns the level whose release can read the type of a command, and the types of its steps.
     */
    private static int releasedLevel(Command<?> command) {
        // Older releases can read this type, but do not compare the digest with a gray rule.
        if (command instanceof ConfigCommand.Publish publish
                && publish.gray().isPresent()
                && publish.expected().flatMap(one -> one.metadataDigest()).isPresent()) {
            return FeatureLevel.GRAY_CONDITIONS.number();
        }
        int type = Byte.toUnsignedInt(CommandBatchCodec.encode(command)[0]);
        int own = (RELEASED.contains(type) ? FeatureLevel.BASE : FeatureLevel.CURRENT).number();
        return command instanceof ConfigCommand.ChangeSet set
                ? set.steps().stream()
                        .mapToInt(CommandBatchCodecLaws::releasedLevel)
                        .reduce(own, Math::max)
                : own;
    }

    private static Stream<Class<?>> records(Class<?> family) {
        return family.isRecord()
                ? Stream.of(family)
                : Stream.of(family.getPermittedSubclasses())
                        .flatMap(CommandBatchCodecLaws::records);
    }

    /** No torn entry passes for a complete one, and each fails with the codec's own exception. */
    @Test
    void refusesATornEntry() {
        forEachSeed(
                random -> {
                    ByteBuffer entry = entry(new RandomCommands(random).some());
                    ByteBuffer torn = entry.slice(0, random.nextInt(entry.limit()));
                    assertThatThrownBy(() -> CommandBatchCodec.batch(torn))
                            .isInstanceOf(CodecException.class);
                });
    }

    /**
     * A changed byte leads to another command or to the codec's exception, never to another
     * failure.
     */
    @Test
    void decodesOrRefusesAChangedByte() {
        forEachSeed(
                random -> {
                    ByteBuffer entry = entry(new RandomCommands(random).some());
                    int at = random.nextInt(entry.limit());
                    entry.put(at, (byte) random.nextInt());
                    try {
                        assertThat(CommandBatchCodec.batch(entry).commands()).isNotNull();
                    } catch (CodecException refused) {
                        assertThat(refused).hasMessageContaining(" at byte ");
                    }
                });
    }

    @Test
    void namesAnUnknownVersionOrType() {
        ByteBuffer newer = entry(List.of()).put(0, (byte) 3);
        assertThatThrownBy(() -> CommandBatchCodec.batch(newer))
                .hasMessage(
                        "found an entry of version 3 (expected: at most 2; it was written by a"
                                + " newer release of Pharos) at byte 1 of 21");
        ByteBuffer unknown = CommandBatchCodec.entry(ProposalId.NONE, List.of(new byte[] {99}));
        assertThatThrownBy(() -> CommandBatchCodec.batch(unknown))
                .hasMessageStartingWith("found a command of the unknown type 99");
    }

    /** Version 1 has no origin. */
    @Test
    void decodesThePreviousVersion() {
        forEachSeed(
                random -> {
                    List<Command<?>> commands = new RandomCommands(random).some();
                    ByteBuffer entry = entry(commands);
                    ByteBuffer before = ByteBuffer.allocate(entry.limit() - 2 * Long.BYTES);
                    before.put((byte) 1).put(entry.slice(17, entry.limit() - 17)).flip();
                    assertThat(CommandBatchCodec.batch(before))
                            .isEqualTo(new CommandBatch(ProposalId.NONE, commands));
                });
    }

    private static ByteBuffer entry(List<Command<?>> commands) {
        return entry(new ProposalId(7, 8), commands);
    }

    private static ByteBuffer entry(ProposalId proposal, List<Command<?>> commands) {
        return CommandBatchCodec.entry(
                proposal, commands.stream().map(CommandBatchCodec::encode).toList());
    }

    private interface Law {
        void holds(Random random);
    }

    private static void forEachSeed(Law law) {
        long first = Long.getLong("seed", 1);
        int cases = Long.getLong("seed") == null ? CASES : 1;
        for (long seed = first; seed < first + cases; seed++) {
            try {
                law.holds(new Random(seed));
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("repeat with -Dseed=" + seed, broken);
            }
        }
    }
}
