package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.text.ShellWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds administrators in the database who still have the default password that Nacos used before
 * version 2.4. These users are not imported, and their rows remain unchanged until somebody sets
 * another password.
 *
 * <p>The class is not thread-safe, and its methods may block.
 */
final class DefaultPasswords {
    static final String WELL_KNOWN = "nacos";

    private final LoginService logins;
    private final Findings findings;

    /** Caches for each hash whether it matches the default password. */
    private final Map<String, Boolean> hashes = new HashMap<>();

    DefaultPasswords(LoginService logins, Findings findings) {
        this.logins = logins;
        this.findings = findings;
    }

    /** Returns whether this user is an administrator with the default password. */
    boolean isOpen(User user) {
        return user.isAdmin()
                && hashes.computeIfAbsent(
                        user.passwordHash(),
                        _ -> logins.isSame(WELL_KNOWN, user).toCompletableFuture().join());
    }

    /**
     * Returns whether the audit trail shows that an operator or an administrator has set a new
     * password for the user. A random password that a node generated at startup does not count.
     *
     * @param sinceEntry only audit entries with a higher number are searched
     */
    static boolean isReplaced(String user, AccessView view, long sinceEntry) {
        boolean isAdmin = view.users().get(user).filter(User::isAdmin).isPresent();
        return view.audit().values().stream()
                .filter(entry -> entry.number() > sinceEntry)
                .anyMatch(
                        entry -> {
                            Author by = entry.author();
                            boolean isOperator = by.user().equals(Caller.OPERATOR);
                            return ((isOperator || isAdmin)
                                            && isOf(entry, new ChangePassword(user, "", by, 0)))
                                    || (isOperator && isOf(entry, new CreateUser(user, "", by, 0)))
                                    || (isOperator
                                            && isOf(entry, new CreateFirstAdmin(user, "", by, 0)));
                        });
    }

    private static boolean isOf(AuditEntry entry, AccessCommand command) {
        return entry.change().equals(command.change());
    }

    /**
     * Warns the operator about users who still have the default password, and withdraws the
     * warnings about all other users.
     *
     * @param open the users who still have the default password
     */
    void report(List<User> open, AccessView view) {
        findings.replace(
                FindingKind.DEFAULT_PASSWORD,
                open.stream().map(user -> finding(user, view)).toList());
    }

    private static Findings.Finding finding(User user, AccessView view) {
        FindingKind kind = FindingKind.DEFAULT_PASSWORD;
        return kind.at(new Phrase("user {name}").with("name", user.name()))
                .with("command", command(user, view))
                .naming(
                        List.of(Resource.EVERYTHING),
                        kind.at(Findings.HIDDEN).with("command", "pharos user reset NAME"));
    }

    private static String command(User user, AccessView view) {
        String name = ShellWords.quoted(user.name());
        boolean canReset =
                view.users().get(user.name()).isPresent()
                        || (user.name().equals(User.FIRST_ADMIN) && !view.isClaimed());
        return canReset
                ? "pharos user reset " + name
                : "pharos user add " + name + (user.isAdmin() ? " --admin" : "");
    }
}
