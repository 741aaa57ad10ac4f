package dev.pharos.server.api.review;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ChangeRequest.Status;
import dev.pharos.server.service.config.GrayClients;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.service.review.RequestService.Operation;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;

/**
 * A change request without its contents and its discussion.
 *
 * @param createTime milliseconds since 1970
 * @param modifyTime milliseconds since 1970
 * @param outdated whether a later change of a configuration prevents the publication
 * @param dataIds the data ids of the first five changes
 * @param operations the operations that the caller may do now
 * @param reverts the id of the change request that this change request rolls back
 * @param gray the rule of the gray release that has the contents of this change request
 */
public record RequestSummary(
        long id,
        Namespace namespaceId,
        Status status,
        int revision,
        Optional<String> digest,
        String note,
        String author,
        long createTime,
        long modifyTime,
        int changeCount,
        boolean outdated,
        List<String> dataIds,
        List<Operation> operations,
        Optional<Long> reverts,
        Optional<String> gray) {
    private static final int NAMED_MAX = 5;

    static RequestSummary of(RequestService requests, Caller caller, ChangeRequest request) {
        List<ConfigKey> keys = request.proposal().keys();
        return new RequestSummary(
                request.id(),
                request.namespace(),
                request.status(),
                request.revision(),
                Optional.of(requests.digest(request)),
                request.proposal().note(),
                request.author(),
                request.events().getFirst().by().atMillis(),
                request.events().getLast().by().atMillis(),
                keys.size(),
                !requests.outdated(caller, request).isEmpty(),
                keys.stream().limit(NAMED_MAX).map(ConfigKey::dataId).toList(),
                requests.operations(caller, request),
                Optional.of(request.reverts()).filter(id -> id != 0),
                requests.gray().rule(request).map(rule -> GrayClients.of(rule).rule()));
    }

    /**
     * Returns whether the change request has been published. The status {@code PUBLISHING} counts
     * too, because the node may answer a successful publish before it has recorded the final
     * status.
     */
    public boolean isPublished() {
        return status == Status.PUBLISHED || status == Status.PUBLISHING;
    }
}
