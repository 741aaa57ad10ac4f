package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.command.Command;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.ProposalId;
import dev.pharos.server.storage.CommandCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Encodes commands for the database's change log, in the same format as in the Raft log. */
public final class ChangeLogCodec implements CommandCodec {
    @Override
    public byte[] encode(ConfigCommand command) {
        byte[] one = CommandBatchCodec.encode(command);
        return CommandBatchCodec.entry(ProposalId.NONE, List.of(one)).array();
    }

    @Override
    public ConfigCommand decode(byte[] bytes) throws IOException {
        try {
            List<Command<?>> commands = CommandBatchCodec.batch(ByteBuffer.wrap(bytes)).commands();
            if (commands.size() == 1 && commands.getFirst() instanceof ConfigCommand command) {
                return command;
            }
            throw new IOException("expected one configuration command, but found " + commands);
        } catch (CodecException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
