package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.text.ShellWords;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Administrators in the tables who still have the password that Nacos gave them before 2.4. They
 * are not taken over, and their rows stay as they are until somebody chooses another password.
 *
 * <p>Thread: one at a time; blocks.
 */
final class DefaultPasswords {
    static final String WELL_KNOWN = "nacos";

    private final LoginService logins;
    private final Findings findings;

    /** Whether a hash is that of the well-known password. */
    private final Map<String, Boolean> hashes = new HashMap<>();

    private Set<String> reported = Set.of();

    DefaultPasswords(LoginService logins, Findings findings) {
        this.logins = logins;
        this.findings = findings;
    }

    /** Returns whether anybody could log in as this administrator. */
    boolean isOpen(User user) {
        return user.isAdmin()
                && hashes.computeIfAbsent(
                        user.passwordHash(),
                        _ -> logins.isSame(WELL_KNOWN, user).toCompletableFuture().join());
    }

    /**
     * Returns whether an operator or administrator has chosen a password for a user, after an entry
     * of the audit trail. The password that a start makes up is nobody's choice.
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

    /** Reports these users, and withdraws the findings of all others. */
    void report(List<User> open, AccessView view) {
        Set<String> places = new HashSet<>();
        for (User user : open) {
            String place = "user " + user.name();
            places.add(place);
            findings.report(FindingKind.DEFAULT_PASSWORD.at(place, command(user, view)));
        }
        reported.stream()
                .filter(place -> !places.contains(place))
                .forEach(place -> findings.withdraw(FindingKind.DEFAULT_PASSWORD, place));
        reported = places;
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
