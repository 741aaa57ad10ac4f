package dev.pharos.server.service.review;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Manages the gray release of a change request.
 *
 * <p>The gray release is first recorded in the change request, and only then written to the
 * configurations. So even after a failure, the gray release can be found and stopped. A gray
 * release that was started outside the request does not belong to it, even if the content is the
 * same.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and changes block the
 * caller.
 */
public record RequestGray(ReviewLog log, ApprovedChanges approved) {

    /** Returns the rule of the request's current gray release, if it has one. */
    public Optional<GrayRelease.Rule> rule(ChangeRequest request) {
        if (!request.wasReleased(request.revision())) {
            return Optional.empty();
        }
        return owned(request).stream()
                .flatMap(change -> approved.gray(change).stream())
                .map(GrayRelease::rule)
                .findFirst();
    }

    /**
     * Returns the configurations that still have the gray release of a rejected or withdrawn
     * request. Never blocks.
     */
    List<ConfigKey> ofClosedRequests() {
        return log.stateMachine().view().requests().values().stream()
                .filter(request -> !request.status().isPending())
                .filter(request -> request.wasReleased(request.revision()))
                .flatMap(request -> owned(request.map(log.decryption())).stream())
                .filter(change -> approved.gray(change).isPresent())
                .map(ConfigChange::key)
                .distinct()
                .toList();
    }

    void release(Caller caller, ChangeRequest request, GrayRelease.AddressRule rule) {
        List<ConfigEdit> release = approved.planRelease(request.proposal().changes(), rule);
        log.append(
                caller,
                new ReviewCommand.RecordRelease(
                        request.id(), request.revision(), rule.ips(), log.stamp(caller)));
        approved.release(caller, release);
        log.catchUp();
        ChangeRequest now = log.find(request.id());
        if (now.revision() != request.revision() || !now.status().isPending()) {
            stop(caller, request);
            throw now.refusal(
                    new Phrase(
                            "it was changed while its gray release was starting; review it again"));
        }
    }

    /**
     * Stops the gray release that was started for this revision of the request, if there is one.
     * The revision does not have to be the newest.
     */
    void stop(Caller caller, ChangeRequest request) {
        if (log.find(request.id()).wasReleased(request.revision())) {
            approved.catchUp();
            approved.stopGray(caller, owned(request));
        }
    }

    /**
     * Returns the changes of a request, without those whose gray release belongs to another
     * request. For example, request A was rejected, and the pending request B now has a gray
     * release of app.yaml. Then A's change of app.yaml is left out. For a pending request, all
     * changes are returned.
     */
    private List<ConfigChange> owned(ChangeRequest request) {
        if (request.status().isPending()) {
            return request.proposal().changes();
        }
        Set<ConfigKey> taken =
                log.stateMachine().view().requests().values().stream()
                        .filter(
                                other ->
                                        other.status().isPending()
                                                && other.wasReleased(other.revision()))
                        .flatMap(other -> other.map(log.decryption()).proposal().changes().stream())
                        .filter(change -> approved.gray(change).isPresent())
                        .map(ConfigChange::key)
                        .collect(Collectors.toSet());
        return request.proposal().changes().stream()
                .filter(change -> !taken.contains(change.key()))
                .toList();
    }
}
