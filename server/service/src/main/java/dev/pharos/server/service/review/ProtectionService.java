package dev.pharos.server.service.review;

import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.Protection;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.spi.Caller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the write protection and the syntax check of namespaces on and off.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and changes block the
 * caller.
 *
 * @param hasDatabase whether the configurations are stored in Nacos' database tables
 */
public record ProtectionService(
        ReviewLog log, NamespaceGuard guard, NamespaceService namespaces, boolean hasDatabase) {

    private static final int ROLES_MAX = 50;
    private static final int ROLE_MAX = 128;

    /** Returns the protections of the namespaces that the caller may see. */
    public List<Protection> all(Caller caller) {
        Stream<Protection> lost =
                lost(Safeguard.Kind.PROTECTION)
                        .filter(namespace -> !log.view().isProtected(namespace))
                        .map(ProtectionService::standard);
        return Stream.concat(log.view().protections().values().stream(), lost)
                .filter(one -> namespaces.isVisible(caller, one.namespace()))
                .sorted(Comparator.comparing(Protection::namespace))
                .toList();
    }

    /**
     * Returns the namespaces in which the syntax of each written content is checked, as far as the
     * caller may see them.
     */
    public List<Namespace> syntaxChecked(Caller caller) {
        return Stream.concat(
                        log.view().syntaxChecked().values().stream(),
                        lost(Safeguard.Kind.SYNTAX_CHECK))
                .filter(one -> namespaces.isVisible(caller, one))
                .distinct()
                .sorted()
                .toList();
    }

    private static Protection standard(Namespace namespace) {
        return new Protection(namespace, Protection.COLORS.getFirst(), List.of());
    }

    private Stream<Namespace> lost(Safeguard.Kind kind) {
        return guard.copy().lost().stream()
                .filter(one -> one.kind() == kind)
                .map(Safeguard::namespace);
    }

    /** Turns the syntax check of a namespace on or off. */
    public void checkSyntax(Caller given, Namespace namespace, boolean isOn) {
        Caller caller = administrator(given, namespace);
        if (!guard.checksSyntax(namespace)) {
            namespaces.requireKnown(namespace);
        }
        ReviewCommand command =
                new ReviewCommand.SetSyntaxCheck(namespace, isOn, log.stamp(caller));
        if (isOn) {
            append(caller, command);
        } else {
            end(caller, new Safeguard(Safeguard.Kind.SYNTAX_CHECK, namespace), command);
        }
    }

    private void append(Caller caller, ReviewCommand command) {
        log.append(caller, command);
        guard.copy().updateOrPostpone();
    }

    /**
     * Turns off the protection or the syntax check of a namespace.
     *
     * <p>The setting is stored in the replicated log, with a copy in the database. Normally, {@code
     * command} leads to the removal of both. If only the copy is left, this method must remove the
     * copy itself.
     */
    private void end(Caller caller, Safeguard safeguard, ReviewCommand command) {
        if (guard.isLost(safeguard.kind(), safeguard.namespace())) {
            guard.copy().remove(safeguard);
        }
        append(caller, command);
    }

    public boolean isExempt(Caller caller, Namespace namespace) {
        return guard.isExempt(log.access().identify(caller), namespace);
    }

    /**
     * Protects a namespace, or changes its protection. Returns notices to show to the
     * administrator.
     *
     * @param color the color, or empty to keep the current or default color
     * @param exemptRoles the exempt roles, or empty to keep the current roles
     */
    public List<Phrase> protect(
            Caller given,
            Namespace namespace,
            Optional<String> color,
            Optional<List<String>> exemptRoles) {
        Caller caller = administrator(given, namespace);
        requireExpected(caller, namespace);
        Protection before = log.view().protections().get(namespace).orElse(standard(namespace));
        if (!guard.isProtected(namespace)) {
            namespaces.requireKnown(namespace);
        }
        List<String> roles =
                exemptRoles.orElse(before.exemptRoles()).stream().distinct().sorted().toList();
        Protection protection = new Protection(namespace, color.orElse(before.color()), roles);
        check(protection);
        append(caller, new ReviewCommand.Protect(protection, log.stamp(caller)));
        return notices(protection);
    }

    /**
     * Turns off the protection of a namespace. Fails with {@code NotFound} if the namespace is not
     * protected.
     */
    public void unprotect(Caller given, Namespace namespace) {
        Caller caller = administrator(given, namespace);
        requireExpected(caller, namespace);
        if (!guard.isProtected(namespace)) {
            throw FaultException.notFound(
                    new Phrase("protection of the namespace"), namespace.id());
        }
        end(
                caller,
                new Safeguard(Safeguard.Kind.PROTECTION, namespace),
                new ReviewCommand.Unprotect(namespace, log.stamp(caller)));
    }

    /**
     * Checks that the caller is an administrator, and returns the caller with its user name filled
     * in. In a protected namespace the caller must be logged in, even if it used an API that needs
     * no login.
     */
    private Caller administrator(Caller caller, Namespace namespace) {
        log.access().requireAdmin(caller, new Phrase("namespaces"));
        guard.catchUp();
        Caller known = guard.requireLogin(caller, namespace);
        log.access().requireAdmin(known, new Phrase("namespaces"));
        return known;
    }

    /** Returns the digest for an {@link ExpectedVersion}. */
    public static String digest(Protection protection) {
        return ExpectedVersion.digestOf(protection.color(), protection.exemptRoles());
    }

    private void requireExpected(Caller caller, Namespace namespace) {
        Optional<Protection> found =
                all(caller).stream().filter(one -> one.namespace().equals(namespace)).findAny();
        caller.expected()
                .require(
                        found.map(ProtectionService::digest).orElse(ExpectedVersion.NONE),
                        namespace.id());
    }

    private static void check(Protection protection) {
        if (!Protection.COLORS.contains(protection.color())) {
            throw FaultException.invalid(
                    "color",
                    protection.color(),
                    new Phrase("one of {list}").with("list", String.join(", ", Protection.COLORS)));
        }
        List<String> roles = protection.exemptRoles();
        FaultException.requireAtMost("exemptRoles", roles.size(), ROLES_MAX);
        for (String role : roles) {
            FaultException.requireAtMost(
                    new Phrase("length of a role name"), role.length(), ROLE_MAX);
        }
    }

    private List<Phrase> notices(Protection protection) {
        List<Phrase> notices = new ArrayList<>();
        notices.add(
                new Phrase(
                        "Every API now refuses direct writes to this namespace, even APIs that can"
                                + " be used without a login. Programs that publish to this"
                                + " namespace (pipelines, Dubbo, Sentinel) must log in as a user"
                                + " who has write permission and a role that is exempt from the"
                                + " protection. MCP servers and agents must also log in as such a"
                                + " user to register their endpoints."));
        notices.add(
                hasDatabase
                        ? new Phrase(
                                "Protection does not stop changes made by SQL, or by a Nacos that"
                                        + " uses the same tables.")
                        : new Phrase(
                                "If you move to a database, protection will not stop changes made"
                                        + " by SQL, or by a Nacos that uses the same tables."));
        for (String role : protection.exemptRoles()) {
            if (!log.access().isKnownRole(role)) {
                notices.add(new Phrase("No user has the role {role} yet.").with("role", role));
            }
        }
        return notices;
    }
}
