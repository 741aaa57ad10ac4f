package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Converts the values of the provider's roles claim to roles.
 *
 * @param claim the name of the roles claim
 * @param adminGroup the value that makes an administrator
 * @param rules the operator's rules. Without rules, each value is the name of a role.
 */
public record RoleMapping(String claim, String adminGroup, List<Rule> rules) {
    /**
     * If a person has more roles than this, only the roles with permissions count. People in large
     * companies belong to hundreds of groups.
     */
    private static final int UNFILTERED_MAX = 20;

    /** Gives a role to everybody whose roles claim contains {@code group}. */
    public record Rule(String role, String group) {}

    /** Returns the roles in alphabetical order. */
    List<String> roles(List<String> groups, AccessView view) {
        Set<String> roles = new TreeSet<>();
        if (rules.isEmpty()) {
            // The comparison ignores case and outer spaces, because MySQL ignores them too.
            groups.stream()
                    .filter(
                            group ->
                                    AccountService.isName(group)
                                            && !group.equals(adminGroup)
                                            && !group.strip().equalsIgnoreCase(User.ADMIN_ROLE))
                    .forEach(roles::add);
            if (roles.size() > UNFILTERED_MAX) {
                roles.removeIf(role -> view.permissions(role).isEmpty());
            }
        }
        rules.stream()
                .filter(rule -> groups.contains(rule.group()))
                .forEach(rule -> roles.add(rule.role()));
        if (!adminGroup.isEmpty() && groups.contains(adminGroup)) {
            roles.add(User.ADMIN_ROLE);
        }
        return List.copyOf(roles);
    }
}
