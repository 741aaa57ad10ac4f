package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.naming.PersistentCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Binary format of a Raft log entry. An entry begins with a one-byte format version, the two
 * numbers of its {@link ProposalId}, and the number of commands. Each command follows with its
 * length, a one-byte type, and its fields. Version 1 does not have the {@link ProposalId}.
 *
 * <p>If you add, move or remove a field, increase the version. A node reads its own version and all
 * earlier versions. Never reuse a type number.
 */
public final class CommandBatchCodec {
    private static final int VERSION = 2;
    private static final int WITHOUT_PROPOSAL = 1;

    private CommandBatchCodec() {}

    /** Encodes one command in the form that it has inside a log entry. */
    public static byte[] encode(Command<?> command, Subjects subjects) {
        ByteWriter out = new ByteWriter();
        switch (command) {
            case ConfigCommand config -> ConfigCommandCodec.COMMANDS.write(out, config);
            case PersistentCommand persistent ->
                    PersistentCommandCodec.COMMANDS.write(out, persistent);
            default -> write(out, subjects.of(command), command);
        }
        return out.toBytes();
    }

    /** Encodes one command with the standard codecs ({@link Subjects#STANDARD}). */
    public static byte[] encode(Command<?> command) {
        return encode(command, Subjects.STANDARD);
    }

    private static <C extends Command<?>> void write(
            ByteWriter out, SubjectCodec<C, ?> codec, Command<?> command) {
        codec.commands().write(out, codec.subject().commands().cast(command));
    }

    /**
     * Builds an entry from encoded commands. The backing array of the buffer contains only this
     * entry.
     */
    public static ByteBuffer entry(ProposalId proposal, List<byte[]> commands) {
        int size = 1 + 2 * Long.BYTES + Integer.BYTES;
        for (byte[] command : commands) {
            size = Math.addExact(size, Integer.BYTES + command.length);
        }
        ByteBuffer entry = ByteBuffer.allocate(size).put((byte) VERSION);
        entry.putLong(proposal.boot()).putLong(proposal.number()).putInt(commands.size());
        commands.forEach(command -> entry.putInt(command.length).put(command));
        return entry.flip();
    }

    /** Builds an entry that has no commands. No caller waits for its result. */
    public static ByteBuffer emptyEntry() {
        return entry(ProposalId.NONE, List.of());
    }

    /**
     * Decodes an entry without changing the position of the buffer.
     *
     * @throws CodecException if the entry is invalid
     */
    public static CommandBatch batch(ByteBuffer entry) {
        return batch(entry, null, Subjects.STANDARD);
    }

    /** Decodes an entry. If there is a pool, equal strings are reused to save memory. */
    public static CommandBatch batch(
            ByteBuffer entry, @Nullable StringPool strings, Subjects subjects) {
        ByteReader in = new ByteReader(entry, strings);
        ProposalId proposal = proposal(in);
        int count = in.int32();
        List<Command<?>> commands = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ByteReader one = in.enclosed();
            commands.add(command(one, subjects));
            one.end();
        }
        in.end();
        return new CommandBatch(proposal, commands);
    }

    private static ProposalId proposal(ByteReader in) {
        int version = in.int8();
        return switch (version) {
            case WITHOUT_PROPOSAL -> ProposalId.NONE;
            case VERSION -> new ProposalId(in.int64(), in.int64());
            default ->
                    throw in.broken(
                            "an entry of version "
                                    + version
                                    + " (expected: at most "
                                    + VERSION
                                    + "; it was written by a newer release of Pharos)");
        };
    }

    private static Command<?> command(ByteReader in, Subjects subjects) {
        int type = in.int8();
        if (ConfigCommandCodec.knows(type)) {
            return ConfigCommandCodec.COMMANDS.read(type, in);
        }
        if (PersistentCommandCodec.COMMANDS.has(type)) {
            return PersistentCommandCodec.COMMANDS.read(type, in);
        }
        return subjects.ofType(type, in).commands().read(type, in);
    }
}
