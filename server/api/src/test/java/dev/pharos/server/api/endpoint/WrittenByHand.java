package dev.pharos.server.api.endpoint;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.EnumNamingStrategies.KebabCaseStrategy;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes the JSON that a node writes without Jackson, because it writes it on event loops. */
final class WrittenByHand {
    private WrittenByHand() {}

    /**
     * A refusal.
     *
     * @param code the result code, as in Nacos' APIs v2 and v3
     * @param message the name of the result code
     * @param data the reason for the refusal, in English
     */
    @JsonTypeName("Error")
    record Failure(int code, String message, String data, Optional<CodedError> error) {}

    /**
     * Present only if the request has the header Pharos-Errors with the value coded. Some errors
     * never have it, such as an unknown path.
     *
     * @param values the parts of the message. Their names depend on the code.
     * @param en the whole message in English
     * @param zh the whole message in Chinese
     */
    record CodedError(Code code, Map<String, String> values, String en, String zh) {}

    @EnumNaming(KebabCaseStrategy.class)
    enum Code {
        INVALID,
        TOO_LARGE,
        NOT_FOUND,
        FAILED_PRECONDITION,
        UNCONFIRMED,
        CHANGED,
        CONFLICT,
        UNAUTHENTICATED,
        DENIED,
        BUSY,
        NO_LEADER,
        UNAVAILABLE,
        OUTCOME_UNKNOWN
    }

    /**
     * A problem that an operator should know about.
     *
     * @param outage whether writes are refused or a node is unreachable
     * @param refusesWrites whether the finding says why a node refuses writes
     * @param advice whether everything works, and the finding only names a risk of the set-up
     * @param consequence whether this finding follows from the nearest earlier finding without this
     *     field
     * @param nodes the nodes that report the finding. Absent on a standalone node.
     * @param since a time in the format of ISO 8601
     * @param zh the texts in Chinese
     */
    record Finding(
            String name,
            @JsonUnwrapped FindingTexts english,
            Optional<Boolean> urgent,
            Optional<Boolean> outage,
            Optional<Boolean> refusesWrites,
            Optional<Boolean> advice,
            Optional<Boolean> consequence,
            Optional<List<String>> nodes,
            Optional<String> since,
            FindingTexts zh) {}

    /**
     * The texts of a finding in one language.
     *
     * @param cause the whole description of the problem
     * @param remedy the whole remedy
     * @param summary one sentence that says what is broken, and with which result
     * @param action the first step of the remedy
     * @param details the rest of the cause, and the rest of the remedy
     */
    record FindingTexts(
            String place,
            String cause,
            String remedy,
            String summary,
            String action,
            List<String> details) {}
}
