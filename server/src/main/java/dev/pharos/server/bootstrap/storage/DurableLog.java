package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.BackupSource;
import dev.pharos.server.spi.ClusterView.RaftStatus;
import dev.pharos.server.spi.CommandLog;
import dev.pharos.server.spi.DatabaseControl;
import dev.pharos.server.spi.MemberHealth;
import dev.pharos.server.spi.NacosAccounts;
import dev.pharos.server.spi.RaftControl;
import dev.pharos.server.state.LevelGate;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Log of durable commands, with access to backups and its status.
 *
 * @param commands log of all commands
 * @param configs log of configurations and namespaces alone, whose barrier waits for no other
 *     commands
 * @param services log of all other commands, whose barrier does not wait for a database
 * @param raft control over this member of the Raft group
 * @param health health of this member; absent if the node runs alone
 * @param status status of this member in its Raft group, if it has one
 * @param refusal reason why the log refuses writes now, if it does
 * @param servicesRefusal the same for {@code services} alone
 * @param accounts accounts in the tables of a Nacos, if there is a database
 */
public record DurableLog(
        CommandLog commands,
        CommandLog configs,
        CommandLog services,
        BackupSource backups,
        RaftControl raft,
        Optional<MemberHealth> health,
        Supplier<Optional<RaftStatus>> status,
        Supplier<Optional<Fault>> refusal,
        Supplier<Optional<Fault>> servicesRefusal,
        Optional<NacosAccounts> accounts,
        Optional<DatabaseControl> database) {
    /** Log that orders all commands together. */
    public DurableLog(
            CommandLog commands,
            BackupSource backups,
            RaftControl raft,
            Optional<MemberHealth> health,
            Supplier<Optional<RaftStatus>> status,
            Supplier<Optional<Fault>> refusal) {
        this(
                commands,
                commands,
                commands,
                backups,
                raft,
                health,
                status,
                refusal,
                refusal,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the same log behind a gate, whichever store takes the command. */
    public DurableLog behind(LevelGate gate) {
        return new DurableLog(
                gate.guard(commands),
                gate.guard(configs),
                gate.guard(services),
                backups,
                raft,
                health,
                status,
                refusal,
                servicesRefusal,
                accounts,
                database);
    }
}
