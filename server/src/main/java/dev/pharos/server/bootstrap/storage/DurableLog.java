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
 * The logs for durable commands, with their status and access to backups.
 *
 * @param commands the log for all commands
 * @param configs the log for configurations and namespaces, whose barrier does not wait for other
 *     commands
 * @param services the log for all other commands, whose barrier does not wait for a database
 * @param raft the control of this Raft member
 * @param health the health of this member, or empty on a standalone node
 * @param status returns this member's Raft status, or empty if it is not in a Raft group yet
 * @param refusal returns why writes are refused, or empty if they are accepted
 * @param servicesRefusal returns why the log {@code services} refuses writes, or empty if it
 *     accepts them
 * @param accounts the accounts in Nacos' tables, or empty without a database
 * @param contents the stores that hold configuration contents, which encryption must convert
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
    /** Uses a single log for all commands. */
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

    /** Returns a copy in which each of the three logs is wrapped by {@code front}. */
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
