package dev.pharos.server.api.review;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.server.service.config.ConfigAttributes;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.review.RequestService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A change request with its changes and its discussion. */
@JsonTypeName("ChangeRequest")
public record RequestDetail(
        @JsonUnwrapped RequestSummary summary, List<Change> changes, List<Event> events) {
    /**
     * The change of one configuration.
     *
     * @param outdated whether the configuration differs from the version that the change is based
     *     on
     * @param before absent for a new configuration
     * @param after absent for a removal
     */
    public record Change(
            @JsonUnwrapped ConfigName name,
            boolean outdated,
            Optional<ChangedVersion> before,
            Optional<ChangedVersion> after,
            Optional<Problem> problem) {
        static Change of(ConfigChange change, Set<ConfigKey> outdated) {
            return new Change(
                    ConfigName.of(change.key()),
                    outdated.contains(change.key()),
                    change.before().map(ChangedVersion::of),
                    change.after().map(ChangedVersion::of),
                    change.problem().map(Problem::of));
        }
    }

    /** A configuration before or after a change. */
    public record ChangedVersion(
            String content,
            String md5,
            @JsonUnwrapped ConfigAttributes attributes,
            String use,
            String effect,
            String schema) {
        static ChangedVersion of(ConfigChange.Version version) {
            return new ChangedVersion(
                    version.content().text(),
                    version.content().md5(),
                    ConfigAttributes.of(version.content(), version.metadata()),
                    version.metadata().use().orElse(""),
                    version.metadata().effect().orElse(""),
                    version.metadata().schema().orElse(""));
        }
    }

    /** A syntax error in a new content. Its line and column start at 1. */
    @JsonTypeName("SyntaxProblem")
    public record Problem(String format, int line, int column, Phrase reason) {
        static Problem of(SyntaxProblem found) {
            return new Problem(found.format(), found.line(), found.column(), found.reasonText());
        }

        public SyntaxProblem found() {
            return new SyntaxProblem(format, line, column, reason.english());
        }
    }

    /**
     * An event in the history of a change request, such as an approval or a comment.
     *
     * @param text a comment, the reason for a decision, or the reason why a publication failed
     * @param place GROUP/DATA_ID or GROUP/DATA_ID:LINE, or empty for the whole change request
     */
    @JsonTypeName("RequestEvent")
    public record Event(
            RequestEvent.Kind kind, @JsonUnwrapped AuditStamp by, Phrase text, String place) {}

    /** Fails if this node cannot decrypt one of the contents. */
    static RequestDetail of(RequestService requests, Caller caller, ChangeRequest request) {
        Set<ConfigKey> outdated = Set.copyOf(requests.outdated(caller, request));
        return new RequestDetail(
                RequestSummary.of(requests, caller, request),
                request.proposal().changes().stream().map(one -> Change.of(one, outdated)).toList(),
                request.events().stream()
                        .map(one -> new Event(one.kind(), one.by(), one.phrase(), one.place()))
                        .toList());
    }

    public List<ConfigKey> keys() {
        return changes.stream().map(one -> one.name().in(summary.namespaceId())).toList();
    }
}
