package dev.pharos.server.cluster.codec;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.fixtures.Parser;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parsers of log entries and of the parts of snapshots. */
public final class CodecParsers {
    /** Enough for every type of command, and every kind of part. */
    private static final int COMMANDS = 300;

    private CodecParsers() {}

    public static List<Parser> all() {
        RandomCommands commands = new RandomCommands(new Random(1));
        List<byte[]> entries =
                Stream.generate(commands::any)
                        .limit(COMMANDS)
                        .map(
                                command ->
                                        CommandBatchCodec.entry(
                                                        ProposalId.NONE,
                                                        List.of(CommandBatchCodec.encode(command)))
                                                .array())
                        .toList();
        List<byte[]> parts = new ArrayList<>();
        StateSnapshotCodec.write(snapshot(COMMANDS / 5), parts::add);
        return List.of(
                Parser.of(
                                "log-entry",
                                input -> CommandBatchCodec.batch(ByteBuffer.wrap(input)),
                                entries)
                        .refusingWith(CodecException.class),
                Parser.of("snapshot-part", CodecParsers::part, parts)
                        .refusingWith(CodecException.class));
    }

    /**
     * Describes several readers of fields as one parser, whose first byte selects the reader.
     *
     * @param samples one for each reader, in the same order
     */
    public static Parser ofFields(
            String name,
            List<Function<ByteReader, ?>> readers,
            List<Consumer<ByteWriter>> samples) {
        List<byte[]> written = new ArrayList<>();
        for (Consumer<ByteWriter> sample : samples) {
            ByteWriter out = new ByteWriter();
            out.int8(written.size());
            sample.accept(out);
            written.add(out.toBytes());
        }
        Parser.Parse parse =
                input -> {
                    ByteReader in = new ByteReader(ByteBuffer.wrap(input));
                    var _ = readers.get(in.int8() % readers.size()).apply(in);
                };
        return Parser.of(name, parse, written).refusingWith(CodecException.class);
    }

    /** Returns the state after so many random commands. */
    public static StateSnapshot snapshot(int count) {
        RandomCommands commands = new RandomCommands(new Random(1));
        ConfigState configs = new ConfigState();
        NamingState naming = new NamingState(60_000, true);
        AccessState access = new AccessState();
        for (int i = 0; i < count; i++) {
            var _ = configs.apply(commands.config(i % RandomCommands.CONFIG_TYPES));
            var _ = naming.apply(commands.service(i % RandomCommands.SERVICE_TYPES));
            var _ = access.apply(commands.access(i % RandomCommands.ACCESS_TYPES));
        }
        return new StateSnapshot(configs.snapshot(), naming.snapshot(), access.view());
    }

    private static void part(byte[] input) {
        StateSnapshotCodec.SnapshotBuilder builder = new StateSnapshotCodec.SnapshotBuilder();
        builder.add(ByteBuffer.wrap(input));
        var _ = builder.snapshot();
    }
}
