package dev.pharos.server.service.rollback;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ConfigVersionService;
import dev.pharos.server.service.config.PastState.Cause;
import dev.pharos.server.service.config.PastState.Unknown;
import dev.pharos.server.service.config.PastStates.Past;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the gray releases that make a rollback incomplete. A rollback changes no gray release, so
 * their clients do not get the former content.
 *
 * @param user counts only the gray releases that this user has changed
 */
record ChangedGrays(ConfigService configs, Caller caller, Optional<String> user) {
    private static final Phrase BEGUN =
            new Phrase(
                    "its gray release {gray} began after that time, and is still running. To"
                            + " complete the rollback, stop the gray release");
    private static final Phrase CHANGED =
            new Phrase(
                    "its gray release {gray} has changed since that time, and is still running."
                            + " Stop the gray release, or publish the content and the rule that it"
                            + " had before history entry {entry}");
    private static final Phrase LOST =
            new Phrase(
                    "its gray release {gray} has disappeared from the database since that time."
                            + " `pharos config history` lists its versions");
    private static final Phrase UNRECORDED =
            new Phrase(
                    "tables older than Nacos 2.5 have no history for gray releases, so check the"
                            + " content of the gray release {gray} yourself");
    private static final Phrase VANISHED =
            new Phrase(
                    "its gray release {gray} has disappeared from the database since that time."
                            + " The nodes have saved it in data/set-aside");

    /** Returns one reason for each such gray release of a configuration. */
    List<Unknown> of(Past past) {
        return Stream.concat(runningOrRecorded(past).stream(), vanished(past)).toList();
    }

    private Stream<Unknown> vanished(Past past) {
        return past.vanishedGrays().stream()
                .filter(_ -> user.map(BuiltInUsers.DATABASE::equals).orElse(true))
                .map(name -> new Unknown(Cause.OLD_TABLES, VANISHED.with("gray", name)));
    }

    private List<Unknown> runningOrRecorded(Past past) {
        if (past.grayRows().isEmpty()
                && stored().view(past.key()).filter(one -> !one.grays().isEmpty()).isEmpty()) {
            return List.of();
        }
        Optional<ConfigView> view = configs.find(caller, past.key()).map(EncodedValue::value);
        return Stream.concat(
                        view.stream()
                                .flatMap(one -> one.grays().stream())
                                .map(gray -> gray.rule().name()),
                        past.grayRows().stream().map(HistoryRow::grayName))
                .distinct()
                .flatMap(name -> examine(past, name, view.flatMap(one -> one.gray(name))).stream())
                .toList();
    }

    private Optional<Unknown> examine(Past past, String name, Optional<GrayRelease> running) {
        List<HistoryRow> rows =
                past.grayRows().stream().filter(row -> row.grayName().equals(name)).toList();
        if (rows.isEmpty()) {
            return stored().historyArchive().map(HistoryArchive::recordsGrays).orElse(true)
                    ? Optional.empty()
                    : Optional.of(new Unknown(Cause.OLD_TABLES, UNRECORDED.with("gray", name)));
        }
        if (user.isPresent()
                && rows.stream().map(ChangedGrays::user).noneMatch(user.get()::equals)) {
            return Optional.empty();
        }
        try {
            return difference(rows.getFirst(), rows.getLast(), running)
                    .map(reason -> new Unknown(Cause.GRAY, reason));
        } catch (FaultException e) {
            return Optional.of(new Unknown(Cause.UNREADABLE, e.phrase()));
        }
    }

    /** The first row after the cut holds the former version, unless it records the beginning. */
    private Optional<Phrase> difference(
            HistoryRow first, HistoryRow last, Optional<GrayRelease> running) {
        String name = first.grayName();
        if (first.operation() == Operation.INSERT) {
            return running.map(_ -> BEGUN.with("gray", name));
        }
        if (running.isEmpty()) {
            // A user who has stopped or promoted a gray release does not want it back.
            return Optional.of(LOST.with("gray", name))
                    .filter(_ -> user(last).equals(BuiltInUsers.DATABASE));
        }
        HistoryRow.Body former =
                new ConfigVersionService(configs).version(caller, first.key(), first.number());
        boolean isSame =
                former.content().text().equals(running.get().content().text())
                        && first.gray().equals(Optional.of(running.get().rule()));
        return Optional.of(CHANGED.with("gray", name).with("entry", first.number()))
                .filter(_ -> !isSame);
    }

    private ConfigStateMachine stored() {
        return configs.history().stateMachine();
    }

    private static String user(HistoryRow row) {
        return row.changed().author().user();
    }
}
