package dev.pharos.server.service.review;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.server.service.config.PastState;
import dev.pharos.server.service.config.PastStates.Past;
import dev.pharos.server.state.HistoryCut;
import java.util.HashMap;
import java.util.Map;

/**
 * The configurations that were recovered from applications after the time of a rollback. Before a
 * recovery, the applications ran with contents that the store lacked. So the history does not show
 * the state at that time.
 *
 * @param requests the id of the change request that has recovered each configuration
 */
public record Recoveries(Map<ConfigKey, Long> requests) {

    /** The note that marks a change request as a recovery. */
    public static final String NOTE = "Recover from the caches of applications";

    /** Finds none for a cut at a history entry, because the user has named that change. */
    static Recoveries after(HistoryCut cut, Iterable<ChangeRequest> all) {
        Map<ConfigKey, Long> requests = new HashMap<>();
        for (ChangeRequest request : all) {
            if (cut.isByTime()
                    && request.proposal().note().equals(NOTE)
                    && request.events().stream().anyMatch(event -> publishesAfter(cut, event))) {
                request.proposal().keys().forEach(key -> requests.put(key, request.id()));
            }
        }
        return new Recoveries(requests);
    }

    private static boolean publishesAfter(HistoryCut cut, RequestEvent event) {
        return event.kind() == RequestEvent.Kind.PUBLISHED && event.by().atMillis() >= cut.millis();
    }

    /** Makes the former state of a recovered configuration unknown. */
    Past applyTo(Past past) {
        Long request = requests.get(past.key());
        if (request == null || past.state() instanceof PastState.Unchanged) {
            return past;
        }
        return past.with(
                new PastState.Unknown(
                        PastState.Cause.DATA_LOSS,
                        new Phrase(
                                        "the store lacked the content of the applications at that"
                                                + " time, and request {id} has recovered it."
                                                + " Choose a time after that request")
                                .with("id", request)));
    }
}
