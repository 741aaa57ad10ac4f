package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import java.util.List;

/** Commands of one log entry in their order, and the proposal that they come from. */
public record CommandBatch(ProposalId proposal, List<Command<?>> commands) {
    public CommandBatch {
        commands = List.copyOf(commands);
    }
}
