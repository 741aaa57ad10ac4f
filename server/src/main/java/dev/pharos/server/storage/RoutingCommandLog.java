package dev.pharos.server.storage;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import java.util.concurrent.CompletionStage;

/**
 * Log that hands configurations and namespaces to the database, and everything else to another log.
 *
 * @param services log of all other subjects
 * @param waitsForServices whether a barrier waits for both logs
 */
public record RoutingCommandLog(
        CommandLog services, DatabaseStore configs, boolean waitsForServices)
        implements CommandLog {
    public RoutingCommandLog(CommandLog services, DatabaseStore configs) {
        this(services, configs, true);
    }

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command) {
        return (Command<?>) command instanceof ConfigCommand config
                ? CommitHandler.typed(configs.append(config))
                : services.append(command);
    }

    @Override
    public CompletionStage<Void> barrier() {
        return waitsForServices
                ? services.barrier().thenCombine(configs.barrier(), (_, _) -> null)
                : configs.barrier();
    }

    @Override
    public void close() {
        configs.close();
        services.close();
    }

    /** Returns the same log with a barrier that waits for configurations alone. */
    public RoutingCommandLog ofConfigs() {
        return new RoutingCommandLog(services, configs, false);
    }
}
