package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import java.util.List;

/**
 * The content of one Raft log entry: its commands in order, and the id by which the proposing node
 * recognizes the entry.
 */
public record CommandBatch(ProposalId proposal, List<Command<?>> commands) {
    public CommandBatch {
        commands = List.copyOf(commands);
    }
}
