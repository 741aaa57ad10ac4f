package dev.pharos.server.service.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.RequestEvent;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers the tokens that only the operator of a node can create. */
final class SecondUserRuleTest {
    private static final long REQUEST_MILLIS = 10;

    private final AccessView accounts =
            AccessView.EMPTY
                    .with(token("admin", BuiltInUsers.OPERATOR, 1))
                    .with(token("child", "token:admin", 2))
                    .with(token("orphan", "token:revoked", 2))
                    .with(token("of-ann", "ann", 2))
                    .with(token("reused", "bob", REQUEST_MILLIS + 1));

    @ParameterizedTest
    @CsvSource({
        "token:admin, token:child, false",
        "token:child, token:admin, false",
        "token:child, token:orphan, false",
        "(operator), token:child, false",
        "token:reused, token:of-ann, false",
        "token:child, token:of-ann, true",
        "ann, token:child, true",
        "token:child, (operator), true"
    })
    void tokenCountsAsItsCreator(String author, String approver, boolean mayApprove) {
        var created =
                new RequestEvent(RequestEvent.Kind.CREATED, stamp(author, REQUEST_MILLIS), "", "");
        var request =
                new ChangeRequest(
                        1,
                        Namespace.PUBLIC,
                        ChangeRequest.Status.OPEN,
                        1,
                        new ChangeRequest.Proposal("", List.of()),
                        0,
                        List.of(created));

        assertThat(new SecondUserRule(accounts, request, approver).refusal().isEmpty())
                .isEqualTo(mayApprove);
    }

    private static ApiToken token(String name, String creator, long millis) {
        return new ApiToken(name, "", List.of(), stamp(creator, millis), 0, ApiToken.Use.NEVER);
    }

    private static AuditStamp stamp(String user, long millis) {
        return new AuditStamp(new Author(user, "127.0.0.1"), millis);
    }
}
