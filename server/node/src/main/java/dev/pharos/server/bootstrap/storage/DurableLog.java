package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.spi.store.DatabaseControl;
import dev.pharos.server.spi.store.NacosAccounts;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The command logs that store changes durably, with their status and access to backups.
 *
 * <p>With a database, configurations go to the database and all other data goes to the Raft log.
 * Without a database, {@code commands}, {@code configs} and {@code services} are all the same Raft
 * log.
 *
 * @param commands the log that accepts any command, and passes it to the database or to the Raft
 *     log
 * @param configs the log for configurations and namespaces. With a database, its {@code barrier()}
 *     waits only for the changes in the database
 * @param services the log for services and other data that is never stored in the database. Its
 *     {@code barrier()} waits only for the changes in the Raft log
 * @param refusal returns why writes are refused, or empty if they are accepted
 */
public record DurableLog(
        CommandLog commands,
        CommandLog configs,
        CommandLog services,
        BackupSource backups,
        Supplier<Optional<Fault>> refusal,
        Member member,
        Optional<Tables> tables) {
    /**
     * This node as a member of its Raft group.
     *
     * @param raft the operations on this member, such as taking a snapshot
     * @param health the health of this member, or empty on a standalone node
     * @param status returns this member's Raft status, or empty if it is not in a Raft group yet
     * @param refusal returns why the Raft log refuses writes, or empty if it accepts them
     * @param contents the stores whose contents must be rewritten when encryption is turned on or
     *     off
     */
    public record Member(
            RaftControl raft,
            Optional<MemberHealth> health,
            Supplier<Optional<RaftStatus>> status,
            Supplier<Optional<Fault>> refusal,
            List<ContentStore> contents) {}

    /** The tables of a node that has a database. */
    public record Tables(
            DatabaseControl control,
            NacosAccounts accounts,
            ContentStore contents,
            Freshness freshness) {}

    /**
     * Creates an instance for a node without a database, in which one command log stores all
     * commands.
     */
    public DurableLog(CommandLog commands, BackupSource backups, Member member) {
        this(commands, commands, commands, backups, member.refusal(), member, Optional.empty());
    }

    public Optional<DatabaseControl> database() {
        return tables.map(Tables::control);
    }

    /**
     * Returns a copy of this record in which the logs {@code commands}, {@code configs} and {@code
     * services} are each wrapped by {@code front}.
     */
    public DurableLog wrapped(UnaryOperator<CommandLog> front) {
        return new DurableLog(
                front.apply(commands),
                front.apply(configs),
                front.apply(services),
                backups,
                refusal,
                member,
                tables);
    }
}
