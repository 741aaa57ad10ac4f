package dev.pharos.server.storage;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import java.util.concurrent.CompletionStage;

/**
 * Sends the commands for configurations and namespaces to the database, and the remaining commands
 * to the log {@code services}.
 *
 * @param services the log for the commands that do not go to the database, such as commands for
 *     services and accounts
 * @param waitsForServices whether {@link #barrier} waits for both the database and {@code
 *     services}, instead of only for the database
 */
public record RoutingCommandLog(
        CommandLog services, DatabaseStore configs, boolean waitsForServices)
        implements CommandLog {
    public RoutingCommandLog(CommandLog services, DatabaseStore configs) {
        this(services, configs, true);
    }

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        return (Command<?>) command instanceof ConfigCommand config
                ? CommitHandler.typed(configs.append(config, deadline))
                : services.append(command, deadline);
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return waitsForServices
                ? services.barrier(deadline).thenCombine(configs.barrier(deadline), (_, _) -> null)
                : configs.barrier(deadline);
    }

    @Override
    public void close() {
        configs.close();
        services.close();
    }

    /**
     * Returns a variant of this log in which {@link #barrier} waits only for the changes in the
     * database.
     */
    public RoutingCommandLog ofConfigs() {
        return new RoutingCommandLog(services, configs, false);
    }
}
