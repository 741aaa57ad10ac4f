package dev.pharos.server.service.link.move;

import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.link.move.MoveScan.Found;
import dev.pharos.server.service.link.side.StoredAccounts;
import dev.pharos.server.service.link.side.ThisSide;
import dev.pharos.server.spi.link.LinkStatus;
import dev.pharos.server.spi.link.MoveStep;
import dev.pharos.server.spi.link.MoveStep.State;
import dev.pharos.server.spi.link.MoveStep.Topic;
import dev.pharos.server.text.ShellWords;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the results of a {@link MoveScan} into the checklist for a move.
 *
 * @param isComplete whether the scan has ended
 * @param logins the logins of this cluster
 * @param applications the services that have ephemeral instances on the other side now
 */
public record MoveChecklist(
        MoveScan scan, boolean isComplete, ThisSide.Logins logins, List<ServiceName> applications) {
    /** The most names in one command. The next status prints the command for further names. */
    private static final int NAMED_MAX = 50;

    private static final Phrase REPLACES_HERE =
            new Phrase(
                    ". The command replaces the values of this cluster. To keep a value, set it at"
                            + " {link} too");

    public List<MoveStep> steps() {
        return List.of(
                applicationStep(),
                configurationStep(),
                importStep(
                        Topic.GRAY_RELEASES,
                        "gray-releases",
                        new Phrase(
                                "{count} {count:configuration has|configurations have} a gray"
                                        + " release that this cluster lacks. End it at {link}, or"
                                        + " copy it")),
                importStep(
                        Topic.SERVICE_SETTINGS,
                        "services",
                        new Phrase(
                                "{count} {count:service has|services have} a protection threshold,"
                                        + " a health check or metadata that this cluster lacks")),
                importStep(
                        Topic.PERSISTENT_INSTANCES,
                        "services,instances",
                        new Phrase(
                                "{count} {count:instance is|instances are} registered only at"
                                        + " {link}, or with other values. Persistent instances do"
                                        + " not move with the applications, so import them")),
                withAccountsOnlyHere(accountStep()),
                historyStep());
    }

    private String name() {
        return scan.link.name();
    }

    private MoveStep applicationStep() {
        Set<String> services = new TreeSet<>(scan.found(Topic.APPLICATIONS).missing);
        applications.forEach(service -> services.add(service.toString()));
        LinkStatus.Names clients = scan.clients().found();
        if (services.isEmpty() && clients.count() == 0) {
            return nothingFound(
                    Topic.APPLICATIONS,
                    State.DONE,
                    new Phrase(
                                    "none found. The link cannot see a client that only reads from"
                                            + " {link}, without listening")
                            .with("link", name()));
        }
        Phrase text =
                new Phrase(
                                "{services} {services:service|services} still {services:has|have}"
                                        + " instances at {link}; {clients} {clients:client|clients}"
                                        + " still {clients:listens|listen} there. Restart these"
                                        + " applications with the address of this cluster")
                        .with("services", services.size())
                        .with("link", name())
                        .with("clients", clients.count());
        List<String> names =
                Stream.concat(services.stream(), clients.first().stream())
                        .limit(LinkStatus.LISTED_MAX)
                        .toList();
        return new MoveStep(
                Topic.APPLICATIONS,
                State.OPEN,
                text,
                "",
                new LinkStatus.Names(services.size() + clients.count(), names));
    }

    private MoveStep configurationStep() {
        Found found = scan.found(Topic.CONFIGURATIONS);
        Link.Direction direction = scan.link.configs().direction();
        if (!found.missing.isEmpty()) {
            Phrase text =
                    new Phrase(
                            "only {link} has these configurations or namespaces ({count} in total)."
                                    + " Delete them there, or copy them");
            Phrase refused =
                    new Phrase(". If a problem above names them, fix that problem instead");
            Phrase further = new Phrase(". Further configurations differ");
            boolean lacksNamespace = found.missing.stream().anyMatch(name -> name.endsWith("/"));
            return open(
                    Topic.CONFIGURATIONS,
                    text.plus(direction.imports() ? refused : Phrase.EMPTY)
                            .plus(found.different.isEmpty() ? Phrase.EMPTY : further),
                    found.missing,
                    importCommand(lacksNamespace ? "namespaces,configurations" : "configurations"));
        }
        if (found.different.isEmpty() && !scan.promptsWithoutLabels.isEmpty()) {
            return open(
                    Topic.CONFIGURATIONS,
                    new Phrase(
                            "the link cannot copy the labels of these prompts from"
                                    + " {link} ({count} in total). Set the labels of each"
                                    + " prompt here, in the console or with PUT"
                                    + " /v3/admin/ai/prompt/labels. If a prompt has no labels,"
                                    + " send an empty JSON object"),
                    scan.promptsWithoutLabels,
                    "");
        }
        Phrase text =
                new Phrase(
                        "{count} {count:configuration has|configurations have} a different content,"
                                + " type, description or tags at {link}");
        if (found.different.isEmpty() || direction == Link.Direction.NONE) {
            return importStep(Topic.CONFIGURATIONS, "configurations", text);
        }
        Phrase loss =
                direction.imports()
                        ? REPLACES_HERE
                        : new Phrase(
                                ". The command replaces the values of {link}, so first enter here"
                                        + " what you want to keep");
        String names =
                found.different.stream()
                        .sorted()
                        .limit(NAMED_MAX)
                        .map(ShellWords::quoted)
                        .collect(Collectors.joining(" "));
        return open(
                Topic.CONFIGURATIONS,
                text.plus(loss),
                found.different,
                "pharos link overwrite " + name() + " " + names);
    }

    /**
     * Returns a step that {@code pharos migrate import} does.
     *
     * @param kinds the kinds of objects to import. Only the last kind is ever overwritten.
     */
    private MoveStep importStep(Topic topic, String kinds, Phrase text) {
        Found found = scan.found(topic);
        if (!found.different.isEmpty()) {
            Set<String> all = new HashSet<>(found.missing);
            all.addAll(found.different);
            return open(
                    topic,
                    text.plus(REPLACES_HERE),
                    all,
                    importCommand(kinds.substring(kinds.indexOf(',') + 1)) + " --overwrite");
        }
        if (found.missing.isEmpty()
                && topic == Topic.GRAY_RELEASES
                && !scan.grayFailure.isEmpty()) {
            return nothingFound(
                    topic,
                    State.STAYS_BEHIND,
                    new Phrase(
                                    "{link} does not show its gray releases ({reason}). If you have"
                                            + " any, publish them here too")
                            .with("link", name())
                            .with("reason", scan.grayFailure));
        }
        return found.missing.isEmpty()
                ? nothingFound(topic, State.DONE, limitOf(topic))
                : open(topic, text, found.missing, importCommand(kinds));
    }

    /** Returns what the link could not check for a step that is done. */
    private Phrase limitOf(Topic topic) {
        if (topic == Topic.GRAY_RELEASES && !scan.revealsTagGrays && !scan.sharesDatabase) {
            return new Phrase(
                            "{link} does not reveal gray releases by tag. If you use them, publish"
                                    + " them here too")
                    .with("link", name());
        }
        return scan.other.configs().revealsDetails() || topic == Topic.PERSISTENT_INSTANCES
                ? Phrase.EMPTY
                : new Phrase(
                                "{link} reveals only contents and instances, so check the rest"
                                        + " yourself")
                        .with("link", name());
    }

    private MoveStep accountStep() {
        Found found = scan.found(Topic.ACCOUNTS);
        List<User> users = scan.accounts.map(StoredAccounts::users).orElse(List.of());
        boolean hidesPasswords = users.stream().anyMatch(user -> user.passwordHash().isEmpty());
        String command = migrateCommand("accounts");
        if (found.missing.isEmpty() && !found.different.isEmpty()) {
            return passwordStep(found.different);
        }
        if (!found.missing.isEmpty()) {
            Phrase text =
                    new Phrase(
                            "{count} {count:user lacks|users lack} an account, a role or a"
                                    + " permission here");
            Phrase advice =
                    new Phrase(
                            ". {link} does not reveal passwords, so first create missing users with"
                                    + " pharos user add");
            // A user with a different password gets no roles, so the passwords must come first.
            return Collections.disjoint(found.missing, found.different)
                    ? open(
                            Topic.ACCOUNTS,
                            hidesPasswords ? text.plus(advice) : text,
                            found.missing,
                            command + option("--users", first(found.missing)))
                    : passwordStep(found.different);
        }
        if (scan.requiresLogin && !logins.isRequired()) {
            return open(
                    Topic.ACCOUNTS,
                    new Phrase(
                            "{link} requires its clients to log in, but this cluster does not. Set"
                                    + " nacos.core.auth.enabled=true, and restart the nodes"),
                    Set.of(),
                    "");
        }
        Set<String> ofDirectory =
                users.stream()
                        .filter(User::isOfDirectory)
                        .map(User::name)
                        .collect(Collectors.toSet());
        if (!ofDirectory.isEmpty() && !logins.usesDirectory()) {
            return open(
                    Topic.ACCOUNTS,
                    new Phrase(
                            "{count} {count:user logs|users log} in to {link} with LDAP, but this"
                                    + " cluster has no LDAP directory. Copy the settings"
                                    + " nacos.core.auth.system.type and nacos.core.auth.ldap.*"),
                    ofDirectory,
                    "");
        }
        List<String> expressions =
                scan.accounts.stream()
                        .flatMap(all -> all.permissions().stream())
                        .filter(one -> Permission.isExpression(one.resource()))
                        .map(one -> one.role() + " " + one.resource())
                        .toList();
        if (!expressions.isEmpty() && found.failure.isEmpty()) {
            return new MoveStep(
                    Topic.ACCOUNTS,
                    State.STAYS_BEHIND,
                    new Phrase(
                            "these permissions are regular expressions, but Pharos treats only * as"
                                    + " a wildcard. Grant the same rights here with further"
                                    + " permissions"),
                    "",
                    LinkStatus.Names.of(expressions));
        }
        if (scan.accounts.isEmpty() || hidesPasswords) {
            Phrase reason =
                    hidesPasswords
                            ? new Phrase(
                                    "{link} does not reveal passwords, so the users must use the"
                                            + " passwords that they have here")
                            : new Phrase(
                                    "{link} does not list its accounts, so create them yourself");
            return nothingFound(Topic.ACCOUNTS, State.STAYS_BEHIND, reason.with("link", name()));
        }
        return nothingFound(Topic.ACCOUNTS, State.DONE, Phrase.EMPTY);
    }

    /**
     * An open step lists other names, so its text names the accounts that only this cluster has.
     */
    private MoveStep withAccountsOnlyHere(MoveStep step) {
        Set<String> notable = scan.found(Topic.ACCOUNTS).notable;
        if (step.state() != State.OPEN || notable.isEmpty()) {
            return step;
        }
        Phrase text =
                new Phrase(
                                "{step}. Only this cluster has: {names}. If you have removed one at"
                                        + " {link}, remove it here too")
                        .with("step", step.text())
                        .with("names", Phrase.list(LinkStatus.Names.of(notable).first()))
                        .with("link", name());
        return new MoveStep(step.topic(), step.state(), text, step.command(), step.items());
    }

    private MoveStep passwordStep(Set<String> users) {
        Phrase text =
                new Phrase(
                        "{count} {count:user has|users have} a password here that was not copied"
                                + " from {link}, or that has changed since. The command replaces it"
                                + " with the password of {link}. To keep the password of this"
                                + " cluster, first set it at {link} too");
        return open(
                Topic.ACCOUNTS,
                text,
                users,
                migrateCommand("accounts") + option("--users", first(users)) + " --overwrite");
    }

    private static String first(Set<String> names) {
        return names.stream().sorted().limit(NAMED_MAX).collect(Collectors.joining(","));
    }

    private MoveStep historyStep() {
        if (scan.sharesDatabase) {
            return plain(Topic.HISTORY, State.DONE, Phrase.EMPTY);
        }
        Phrase text =
                new Phrase(
                        "the earlier versions of configurations are not copied. If"
                                + " you need them, keep the database or the data"
                                + " folder of {link}");
        return plain(Topic.HISTORY, State.STAYS_BEHIND, text.with("link", name()));
    }

    /** Returns a step without a command and without items. */
    private static MoveStep plain(Topic topic, State state, Phrase text) {
        return new MoveStep(topic, state, text, "", new LinkStatus.Names(0, List.of()));
    }

    private MoveStep open(Topic topic, Phrase text, Set<String> items, String command) {
        Phrase filled = text.with("count", items.size()).with("link", name());
        return new MoveStep(topic, State.OPEN, filled, command, LinkStatus.Names.of(items));
    }

    /** Returns a step with the given state, unless the scan has failed or is still running. */
    private MoveStep nothingFound(Topic topic, State state, Phrase text) {
        Phrase failure = scan.found(topic).failure;
        if (!failure.isEmpty()) {
            return plain(
                    topic,
                    State.OPEN,
                    new Phrase("the link could not check this: {reason}").with("reason", failure));
        }
        LinkStatus.Clients progress = scan.clients();
        return isComplete
                ? closed(topic, state, text)
                : plain(
                        topic,
                        State.CHECKING,
                        new Phrase(
                                        "{checked} of {total} services and configurations are"
                                                + " checked. Ask again in a moment")
                                .with("checked", progress.checked())
                                .with("total", progress.total()));
    }

    /**
     * Returns a step that does not block the move, with the items that the operator should know.
     */
    private MoveStep closed(Topic topic, State state, Phrase text) {
        Set<String> notable = scan.found(topic).notable;
        if (notable.isEmpty()) {
            return plain(topic, state, text);
        }
        Phrase note =
                topic == Topic.ACCOUNTS
                        ? new Phrase(
                                "only this cluster has these users, roles and permissions. If you"
                                        + " have removed one at {link}, remove it here too")
                        : topic == Topic.CONFIGURATIONS
                                ? new Phrase(
                                        "these skills are public at {link}, but"
                                                + " private here. If clients download them"
                                                + " without a login, make them public here too")
                                : new Phrase(
                                        "these instances are registered on both"
                                                + " sides. Delete them at"
                                                + " {link}, so that a change here applies to"
                                                + " both sides");
        List<Phrase> parts =
                Stream.of(text, note.with("link", name())).filter(one -> !one.isEmpty()).toList();
        return new MoveStep(topic, state, Phrase.clauses(parts), "", LinkStatus.Names.of(notable));
    }

    private String importCommand(String kinds) {
        Link.Scope scope = scan.link.scope();
        String namespaces =
                scope.namespaces().stream().map(Namespace::id).collect(Collectors.joining(","));
        String services =
                kinds.matches(".*(services|instances)") ? String.join(",", scope.services()) : "";
        return migrateCommand("import")
                + option("--only", kinds)
                + option("--namespaces", namespaces)
                + option("--services", services);
    }

    private static String option(String name, String value) {
        return value.isEmpty() ? "" : " " + name + " " + ShellWords.quoted(value);
    }

    private String migrateCommand(String verb) {
        return "pharos migrate "
                + verb
                + option("--nacos", scan.other.address())
                + option("--user", scan.link.connection().user());
    }
}
