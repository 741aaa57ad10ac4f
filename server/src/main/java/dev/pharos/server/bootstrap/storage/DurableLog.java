package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.spi.store.DatabaseControl;
import dev.pharos.server.spi.store.NacosAccounts;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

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
 * @param contents places that keep contents, for their encryption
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
        Optional<DatabaseControl> database,
        List<ContentStore> contents) {
    /** Log that orders all commands together. */
    public DurableLog(
            CommandLog commands,
            BackupSource backups,
            RaftControl raft,
            Optional<MemberHealth> health,
            Supplier<Optional<RaftStatus>> status,
            Supplier<Optional<Fault>> refusal,
            List<ContentStore> contents) {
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
                Optional.empty(),
                contents);
    }

    /** Returns the same log behind a gate or a filter, whichever store takes the command. */
    public DurableLog wrapped(UnaryOperator<CommandLog> front) {
        return new DurableLog(
                front.apply(commands),
                front.apply(configs),
                front.apply(services),
                backups,
                raft,
                health,
                status,
                refusal,
                servicesRefusal,
                accounts,
                database,
                contents);
    }
}
