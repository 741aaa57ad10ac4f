package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Listing;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.service.link.side.IoTask;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the results of an import, and lists the objects that were not imported. Thread-safe. */
public final class ImportReport {
    /** The kinds of objects, in the order in which they are imported. */
    public enum Kind {
        NAMESPACES(new Phrase("namespaces")),
        CONFIGURATIONS(new Phrase("configurations")),
        GRAY_RELEASES(new Phrase("gray releases")),
        SERVICES(new Phrase("services")),
        INSTANCES(new Phrase("instances")),
        USERS(new Phrase("users")),
        ROLES(new Phrase("roles")),
        PERMISSIONS(new Phrase("permissions"));

        static final List<Kind> DATA =
                List.of(NAMESPACES, CONFIGURATIONS, GRAY_RELEASES, SERVICES, INSTANCES);

        static final List<Kind> ACCOUNTS = List.of(USERS, ROLES, PERMISSIONS);

        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase label;

        Kind(Phrase label) {
            this.label = label;
        }

        public Phrase label() {
            return label;
        }

        /** Returns the word that selects this kind on the command line. */
        String word() {
            return label.english().replace(' ', '-');
        }
    }

    private final List<Kind> kinds;
    private final Map<Count, Integer> counts = new HashMap<>();
    private final SortedMap<Phrase, Phrase> open =
            new TreeMap<>(Comparator.comparing(Phrase::english));

    private record Count(Kind kind, ImportResult result) {}

    ImportReport(List<Kind> kinds) {
        this.kinds = kinds;
    }

    /**
     * Runs one step of an import. If a server refuses the step, this method records the failure,
     * and the import continues.
     */
    void guard(Kind kind, Phrase name, IoTask step) throws IOException {
        try {
            step.run();
        } catch (NodeClient.UnreachableException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // A RuntimeException can occur if a response is not JSON.
            add(kind, ImportResult.FAILED, name, Phrase.messageOf(e));
        }
    }

    synchronized void add(Kind kind, ImportResult result) {
        counts.merge(new Count(kind, result), 1, Integer::sum);
    }

    synchronized void add(Kind kind, ImportResult result, Phrase name, Phrase reason) {
        add(kind, result);
        open.put(name, reason);
    }

    /** Records an object that was not imported, because the node keeps its own version. */
    void kept(Kind kind, Phrase name, Phrase reason) {
        add(kind, ImportResult.KEPT, name, reason);
    }

    /** Counts an object that was written, as updated if the node had it before. */
    void written(Kind kind, Optional<?> before) {
        add(kind, before.isPresent() ? ImportResult.UPDATED : ImportResult.ADDED);
    }

    /**
     * Records an object that was skipped, but does not count as a failure. Use it for objects that
     * the source server does not serve to its clients.
     */
    synchronized void leaveOut(Phrase name, Phrase reason) {
        open.put(name, reason);
    }

    /** Returns whether an object is listed as not imported. */
    synchronized boolean isOpen(Phrase name) {
        return open.containsKey(name);
    }

    private int count(Kind kind, ImportResult result) {
        return counts.getOrDefault(new Count(kind, result), 0);
    }

    private boolean has(ImportResult result) {
        return counts.keySet().stream().anyMatch(one -> one.result() == result);
    }

    /** Prints the report, and returns the exit code. */
    synchronized int finish(OutputFormat format) {
        format.result(this::write);
        Listing<Kind> table = format.listing(kinds).column("", Kind::label);
        for (ImportResult result : ImportResult.values()) {
            table.column(title(result), kind -> count(kind, result));
        }
        table.print();
        if (!open.isEmpty()) {
            format.line("");
            TextTable reasons = new TextTable(new Phrase("NOT IMPORTED"), new Phrase("REASON"));
            open.forEach(reasons::row);
            format.table(reasons);
        }
        if (has(ImportResult.KEPT) && !format.json()) {
            format.note(
                    new Phrase(
                            "pharos: some objects were not imported, because this node has its own"
                                    + " version of them; add --overwrite to replace these"
                                    + " versions"));
        }
        if (has(ImportResult.FAILED)) {
            return ExitCodes.FAILED;
        }
        return has(ImportResult.KEPT) ? ExitCodes.NEGATIVE : 0;
    }

    private void write(JsonWriter json) {
        for (Kind kind : kinds) {
            json.object(kind.label().english().replace(" r", "R"), to -> writeCounts(to, kind));
        }
        json.objects("notImported", open.entrySet(), ImportReport::writeOpen);
    }

    private void writeCounts(JsonWriter json, Kind kind) {
        for (ImportResult one : ImportResult.values()) {
            json.number(one.name().toLowerCase(Locale.ROOT), count(kind, one));
        }
    }

    private static void writeOpen(JsonWriter json, Map.Entry<Phrase, Phrase> entry) {
        json.text("name", entry.getKey().english()).text("reason", entry.getValue().english());
    }

    private static Phrase title(ImportResult result) {
        return switch (result) {
            case ADDED -> new Phrase("ADDED");
            case UPDATED -> new Phrase("UPDATED");
            case UNCHANGED -> new Phrase("UNCHANGED");
            case KEPT -> new Phrase("KEPT");
            case FAILED -> new Phrase("FAILED");
        };
    }
}
