package dev.pharos.server.cluster.codec;

import dev.pharos.core.command.Command;
import java.util.List;

/** The commands of one log entry, in order, and the id of the proposal that contained them. */
public record CommandBatch(ProposalId proposal, List<Command<?>> commands) {
    public CommandBatch {
        commands = List.copyOf(commands);
    }
}
