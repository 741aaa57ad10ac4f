package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.account.AccountItem.Change;
import dev.pharos.server.service.account.AccountItem.Login;
import dev.pharos.server.service.account.AccountItem.Membership;
import dev.pharos.server.service.account.AccountItem.Right;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.NacosAccounts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the accounts of this cluster in sync with the accounts in Nacos' database. A Nacos server
 * can therefore use the same accounts, either alongside Pharos or after a rollback to Nacos.
 *
 * <p>Each node remembers the last state in which the cluster and the database agreed, so it can
 * tell which side has changed. It copies each change to the other side, unless another node has
 * already done so. Comparisons run one at a time.
 */
public final class AccountSync {
    private static final Logger LOG = LoggerFactory.getLogger(AccountSync.class);

    /**
     * The interval for checking whether the cluster's accounts have changed, and for retrying after
     * a failure.
     */
    private static final Duration TICK = Duration.ofSeconds(1);

    /** The number of ticks between two checks for changes in the database. */
    private static final int INTERVAL_TICKS = 10;

    /**
     * The number of ticks to wait before missing account rows count as deleted. The wait is needed
     * because the tables are empty for a moment while a database dump is loaded.
     */
    private static final int CONFIRMATION_TICKS = 5;

    private final NodeRuntime runtime;
    private final NacosAccounts nacosAccounts;
    private final AccountLog accounts;
    private final Findings findings;

    private final DefaultPasswords defaultPasswords;

    /** The messages that have already been logged, so that each is logged only once. */
    private final Set<String> logged = new HashSet<>();

    private boolean isFirst = true;
    private boolean isWaiting;
    private int ticksSinceComparison;

    /**
     * The number of the newest audit trail entry at the last sync. The account changes up to this
     * entry have been copied to the database.
     */
    private long comparedEntry = Long.MAX_VALUE;

    /**
     * The account data that was in sync before, but was missing from the database at the last
     * comparison.
     */
    private Set<AccountItem> missing = Set.of();

    public AccountSync(
            NodeRuntime runtime,
            NacosAccounts nacosAccounts,
            AccountLog accounts,
            LoginService logins,
            Findings findings) {
        this.runtime = runtime;
        this.nacosAccounts = nacosAccounts;
        this.accounts = accounts;
        this.findings = findings;
        this.defaultPasswords = new DefaultPasswords(logins, findings);
    }

    /** Starts the periodic sync. {@code done} runs on another thread after the first comparison. */
    public void start(Runnable done) {
        new RepeatingTimer().startNow(runtime, TICK, () -> run(done));
    }

    private void run(Runnable done) {
        ticksSinceComparison++;
        try {
            if (isDue() && compare()) {
                ticksSinceComparison = 0;
                if (isFirst) {
                    isFirst = false;
                    done.run();
                }
            }
            isWaiting = false;
        } catch (IOException | RuntimeException e) {
            // invalid rows in the database must not stop the node
            missing = Set.of();
            if (!isWaiting) {
                isWaiting = true;
                LOG.info(
                        "cannot sync the accounts with the database, will retry: {}",
                        StageFailures.cause(e).getMessage());
            }
        }
    }

    private boolean isDue() {
        if (!missing.isEmpty()) {
            return ticksSinceComparison >= CONFIRMATION_TICKS;
        }
        return isFirst
                || accounts.view().lastEntry() != comparedEntry
                || ticksSinceComparison >= INTERVAL_TICKS;
    }

    private void logOnce(String reason) {
        if (logged.add(reason)) {
            LOG.info("{}", reason);
        }
    }

    /**
     * Compares the cluster with the database and copies the changes. Returns false if another node
     * is doing so right now.
     */
    private boolean compare() throws IOException {
        // Catch up with the cluster before locking the tables. Waiting for the cluster while
        // holding the lock could block the restore of a backup.
        if (isFirst) {
            accounts.barrier().toCompletableFuture().join();
        }
        Optional<NacosAccounts.Exchange> opened = nacosAccounts.open();
        if (opened.isEmpty()) {
            return false;
        }
        try (NacosAccounts.Exchange tables = opened.get()) {
            Optional<NacosAccounts.Accounts> found = tables.read();
            // Catch up with the Raft log after reading the tables. Otherwise the tables could
            // contain a change from another node that this node has not applied yet.
            accounts.barrier().toCompletableFuture().join();
            long entry = accounts.view().lastEntry();
            if (found.isEmpty()) {
                missing = Set.of();
            } else if (isSettled(found.get())) {
                if (isFirst) {
                    nacosAccounts
                            .takeDropped()
                            .ifPresent(dropped -> AccountRestore.logLost(dropped, found.get()));
                }
                exchange(tables, found.get());
            } else {
                return true;
            }
            comparedEntry = entry;
            reportAdmin();
            return true;
        }
    }

    /**
     * Returns whether it is safe to sync the accounts now.
     *
     * <p>If account rows have disappeared from the database, somebody may be loading a dump, and
     * writing rows now would make that load fail. So the sync waits until two comparisons in a row
     * find the same rows missing.
     */
    private boolean isSettled(NacosAccounts.Accounts found) throws IOException {
        Set<AccountItem> now = new HashSet<>(items(nacosAccounts.common()).keySet());
        now.retainAll(items(accounts.view()).keySet());
        now.removeAll(AccountItem.of(found.users(), found.permissions()).keySet());
        missing = now.equals(missing) ? Set.of() : now;
        return missing.isEmpty();
    }

    /**
     * Warns the operator if the cluster has no administrator, and the first administrator cannot be
     * created because an ordinary user already has that name.
     */
    private void reportAdmin() {
        AccessView view = accounts.view();
        if (hasAdmin(view.users().values()) || view.awaitsFirstAdmin()) {
            findings.withdraw(FindingKind.NO_ADMINISTRATOR, "accounts");
            return;
        }
        String name = "admin";
        for (int i = 2; view.users().get(name).isPresent(); i++) {
            name = "admin" + i;
        }
        findings.report(FindingKind.NO_ADMINISTRATOR.at(new Phrase("accounts")).with("name", name));
    }

    private void exchange(NacosAccounts.Exchange tables, NacosAccounts.Accounts found)
            throws IOException {
        AccessView former = nacosAccounts.common();
        AccessView view = accounts.view();
        Map<AccountItem, String> common = items(former);
        if (found.users().isEmpty()
                || (hasAdmin(former.users().values()) && !hasAdmin(found.users()))) {
            // The tables were wiped. Forget the last synced state, so that the missing accounts are
            // not deleted from the cluster.
            common.clear();
        }
        Map<AccountItem, String> here = items(view);
        Map<AccountItem, String> there = AccountItem.of(found.users(), found.permissions());
        Set<String> excluded = excluded(found.users(), common, view);
        if (found.isBehind()) {
            // The promoted server lacks the cluster's later changes, so these items are not its own
            // changes.
            RecentChanges lacked = RecentChanges.since(found.syncedEntry(), view);
            common.keySet().removeIf(lacked::mayHaveChanged);
            there.forEach(
                    (item, value) -> {
                        if (lacked.mayHaveChanged(item)) {
                            common.put(item, value);
                        }
                    });
        }
        for (Map<AccountItem, String> side : List.of(common, here, there)) {
            side.keySet().removeIf(item -> isExcluded(item, excluded, found.hasPermissions()));
        }
        // Another node may have written an item, and somebody may have removed it again, since this
        // node's last sync.
        RecentChanges recent = RecentChanges.ofPeopleSince(comparedEntry, view);
        there.forEach(
                (item, value) -> {
                    if (!here.containsKey(item) && recent.haveRemoved(item)) {
                        common.put(item, value);
                    }
                });
        List<Change> changes = AccountItem.changes(common, here, there);
        Map<AccountItem, String> next = new HashMap<>(here);
        next.entrySet().retainAll(there.entrySet());
        int made = 0;
        for (Change change : changes) {
            boolean isMade = change.isOfTables() ? adopt(change) : write(tables, change);
            made += isMade ? 1 : 0;
            if (isMade && found.isBehind() && !change.isOfTables()) {
                LOG.warn(
                        "the accounts differed on the new primary of the database, so"
                                + " this change was written to it: {}",
                        command(change).change());
            }
            Optional<String> value =
                    isMade ? change.value() : Optional.ofNullable(common.get(change.item()));
            value.ifPresent(one -> next.put(change.item(), one));
        }
        boolean isNew = !items(AccountItem.toView(next)).equals(items(former));
        if (isNew || made > 0 || (changes.isEmpty() && found.syncedEntry() < view.lastEntry())) {
            tables.recordSync(lastSyncedEntry(view));
        }
        tables.commit();
        if (isNew) {
            nacosAccounts.rememberCommon(AccountItem.toView(next));
        }
        if (made > 0) {
            LOG.info(
                    "accounts: synced {} changes between the cluster and the database; the database"
                            + " has {} users",
                    made,
                    found.users().size());
        }
    }

    /** Returns the last audit entry that the tables now contain. */
    private long lastSyncedEntry(AccessView compared) {
        AccessView now = accounts.view();
        return RecentChanges.ofPeopleSince(compared.lastEntry(), now).changes().isEmpty()
                ? now.lastEntry()
                : compared.lastEntry();
    }

    private static Map<AccountItem, String> items(AccessView view) {
        return AccountItem.of(view.users().values(), view.permissions().values());
    }

    private static boolean hasAdmin(List<User> users) {
        return users.stream().anyMatch(User::isAdmin);
    }

    private static boolean isExcluded(AccountItem item, Set<String> users, boolean hasPermissions) {
        return switch (item) {
            case Login(String user) -> users.contains(user);
            case Membership(String user, String _) -> users.contains(user);
            case Right _ -> !hasPermissions;
        };
    }

    /**
     * Returns the names of the users that the sync skips, such as users with invalid rows. These
     * users stay unchanged in the cluster and in the database.
     */
    private Set<String> excluded(
            List<User> found, Map<AccountItem, String> common, AccessView view) {
        Set<String> excluded = new HashSet<>();
        List<User> open = new ArrayList<>();
        for (User user : found) {
            Optional<String> hash = view.users().get(user.name()).map(User::passwordHash);
            if (RefusedAccounts.isOfDirectory(user)
                    || hash.equals(Optional.of(user.passwordHash()))) {
                continue;
            }
            if (!isValid(user)) {
                excluded.add(user.name());
            } else if (defaultPasswords.isOpen(user)) {
                if (!DefaultPasswords.isReplaced(user.name(), view, comparedEntry)) {
                    excluded.add(user.name());
                    open.add(user);
                }
            } else if (hash.isPresent() && !common.containsKey(new Login(user.name()))) {
                logOnce(
                        "the user \""
                                + user.name()
                                + "\" has different passwords in the cluster and in the database,"
                                + " so this user is not synced");
                excluded.add(user.name());
            }
        }
        defaultPasswords.report(open, view);
        return excluded;
    }

    private boolean isValid(User user) {
        boolean isValid = RefusedAccounts.whyInvalid(user).isEmpty();
        if (!isValid) {
            logOnce(
                    "the user \""
                            + user.name()
                            + "\" in the database is not imported (expected: a valid user name and"
                            + " a bcrypt password hash)");
        }
        return isValid;
    }

    /** Applies a change from the database to the cluster. Returns whether it succeeded. */
    private boolean adopt(Change change) {
        boolean isTooEarly =
                change.value().isPresent()
                        && change.item() instanceof Right(var permission)
                        && !accounts.view().hasRole(permission.role());
        boolean isLastAdmin =
                change.value().isEmpty()
                        && change.item() instanceof Membership(var _, var role)
                        && role.equals(User.ADMIN_ROLE)
                        && accounts.view().users().values().stream().filter(User::isAdmin).count()
                                == 1;
        if (isTooEarly || isLastAdmin) {
            return false;
        }
        if (change.value().isEmpty() && change.item() instanceof Right(var permission)) {
            return permission.spellings().stream()
                    .filter(one -> accounts.view().permissions().get(one).isPresent())
                    .map(one -> new Change(new Right(one), Optional.empty(), true))
                    .allMatch(removal -> append(command(removal)));
        }
        return append(command(change));
    }

    private boolean append(AccessCommand command) {
        String refused =
                "an account was changed in the database, but the cluster rejected the change: "
                        + command.change();
        if (logged.contains(refused)) {
            return false;
        }
        try {
            accounts.append(Caller.NODE, command).toCompletableFuture().join();
            return true;
        } catch (CompletionException e) {
            return switch (StageFailures.fault(e).orElseThrow(() -> e)) {
                case Fault.FailedPrecondition _, Fault.NotFound _, Fault.TooLarge _ -> {
                    logOnce(refused);
                    yield false;
                }
                default -> throw e;
            };
        }
    }

    /**
     * Writes a change from the cluster to the database. Returns whether the database accepted it.
     */
    private boolean write(NacosAccounts.Exchange tables, Change change) throws IOException {
        AccessCommand command = command(change);
        Optional<String> refusal = tables.write(command);
        refusal.ifPresent(
                reason ->
                        logOnce(
                                "the database rejected an account change: "
                                        + command.change()
                                        + ": "
                                        + reason));
        return refusal.isEmpty();
    }

    private AccessCommand command(Change change) {
        return change.command(accounts.view(), runtime.millis());
    }
}
