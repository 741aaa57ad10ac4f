package dev.pharos.server.cli.change;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.config.GrayListEndpoints.GrayConfig;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.GrayClients;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Warns the user about clients that do not get the published content because they are in a gray
 * release.
 */
public record GrayWarnings(NodeCommand command) {
    private static final int NAMED_MAX = 10;

    private interface Lookup {
        List<Phrase> find() throws IOException;
    }

    /** A gray release whose content differs from the main version of the configuration. */
    private record Gray(GrayConfig config, GrayClients clients) {
        /** Fills in the configuration's name and the clients. */
        Phrase fill(Phrase message) {
            Phrase who =
                    clients.kind() == GrayClients.Kind.TAG
                            ? new Phrase("the tag {tag}").with("tag", clients.rule())
                            : RequestText.rule(clients.rule());
            return message.with("name", Words.name(config.key())).with("clients", who);
        }
    }

    /** Returns the option that selects a gray release in the command {@code config gray}. */
    public static String option(GrayClients clients) {
        return clients.kind() == GrayClients.Kind.TAG
                ? " --tag " + Words.quoted(clients.rule())
                : "";
    }

    /**
     * Warns about each gray release that keeps some clients from getting the changes of this
     * published change request.
     */
    public void print(RequestSummary request) {
        orFailure(() -> ofRequest(request)).forEach(command::note);
    }

    /** Warns about the gray releases of the configurations that match the filter. */
    public void print(Namespace namespace, Predicate<ConfigKey> filter) {
        orFailure(() -> warnings(grays(namespace, filter))).forEach(command::note);
    }

    public void print(ConfigKey key) {
        print(key.namespace(), key::equals);
    }

    /** Returns a line for each gray release that ends when these configurations are removed. */
    public List<Phrase> ofRemovals(Namespace namespace, Set<ConfigKey> removed) {
        Phrase removal =
                new Phrase(
                        "the removal of {name} also ends its gray release for {clients}. Rolling"
                                + " back the removal does not restart the gray release");
        Lookup lookup =
                () ->
                        grays(namespace, removed::contains).stream()
                                .map(one -> one.fill(removal))
                                .toList();
        return removed.isEmpty() ? List.of() : orFailure(lookup);
    }

    private List<Phrase> ofRequest(RequestSummary request) throws IOException {
        List<Gray> all = grays(request.namespaceId(), _ -> true);
        Set<ConfigKey> keys =
                all.isEmpty() ? Set.of() : Set.copyOf(command.ops().request(request.id()).keys());
        return warnings(all.stream().filter(one -> keys.contains(one.config().key())).toList());
    }

    private List<Gray> grays(Namespace namespace, Predicate<ConfigKey> filter) throws IOException {
        List<Gray> found = new ArrayList<>();
        for (GrayConfig config : command.ops().grays(Map.of("tenant", namespace.id()))) {
            config.grays().stream()
                    .filter(gray -> gray.differs() && filter.test(config.key()))
                    .forEach(gray -> found.add(new Gray(config, gray.clients())));
        }
        return found;
    }

    private List<Phrase> warnings(List<Gray> grays) {
        List<Phrase> lines = new ArrayList<>();
        for (Gray one : grays.subList(0, Math.min(NAMED_MAX, grays.size()))) {
            Phrase warning =
                    one.config().hasFormal()
                            ? new Phrase(
                                    "pharos: warning: {name} has a gray release for {clients}."
                                            + " These clients get the gray release, not the main"
                                            + " version. To stop the gray release, run: {command}")
                            : new Phrase(
                                    "pharos: warning: {name} has a gray release for {clients}."
                                            + " These clients get the gray release, although the"
                                            + " configuration has no main version. To stop the gray"
                                            + " release, run: {command}");
            String words = Words.grayCommand(one.config().key()) + option(one.clients());
            lines.add(one.fill(warning).with("command", command.suggest(words + " --stop")));
        }
        if (grays.size() > NAMED_MAX) {
            lines.add(
                    new Phrase(
                                    "pharos: warning: there are {count} more gray releases; config"
                                            + " list shows them")
                            .with("count", grays.size() - NAMED_MAX));
        }
        return lines;
    }

    /** A failed lookup is only a warning, and does not stop the command. */
    private static List<Phrase> orFailure(Lookup lookup) {
        try {
            return lookup.find();
        } catch (IOException | InvalidJsonException failure) {
            return List.of(
                    new Phrase(
                                    "pharos: warning: cannot check whether gray releases exist. If"
                                            + " one exists, its clients may get a different"
                                            + " content."
                                            + " The check failed with: {reason}")
                            .with("reason", Phrase.messageOf(failure)));
        }
    }
}
