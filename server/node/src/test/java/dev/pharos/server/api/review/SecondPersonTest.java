package dev.pharos.server.api.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An API token counts as the person who has created it, so it is no second user for them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SecondPersonTest {
    private static final String NOTE = "created the API token that made this request";

    private final ReviewNode at = new ReviewNode();

    @AfterAll
    void stop() {
        at.close();
    }

    private String token(String name) {
        String answer = at.ask(at.admin, "POST", "/v3/auth/token", "roles=r-ann&name=" + name);
        return Json.parse(answer.substring(4)).object("data").orElseThrow().text("secret", "");
    }

    private String request(String author) {
        String body = "{'changes':[{'dataId':'a','content':'1'}]}";
        return "?id=" + at.data(author, "POST", "/request", body).text("id", "");
    }

    private String approve(String approver, String id) {
        boolean isOffered =
                at.data(approver, "GET", "/request" + id, "")
                        .texts("operations")
                        .contains("APPROVE");
        String answer = at.step(approver, "approve" + id + "&revision=1");
        assertThat(answer.startsWith("200 ")).as(answer).isEqualTo(isOffered);
        return answer;
    }

    private String newestEntry() {
        return at.ask(at.admin, "GET", "/v3/auth/audit?pageSize=1", "");
    }

    @Test
    void tokenCannotApproveForItsCreator() {
        String first = token("first");

        assertThat(approve(first, request(at.admin))).contains("second user", "nacos");
        assertThat(approve(token("second"), request(first))).contains("second user", "nacos");
        assertThat(approve(first, request(at.ann))).contains("APPROVED");
    }

    @Test
    void creatorMayApproveTheRequestOfTheirToken() {
        String pipeline = token("pipeline");
        String own = request(pipeline);

        assertThat(approve(at.admin, own)).contains("APPROVED");
        assertThat(at.data(at.admin, "GET", "/request" + own, "").json()).contains(NOTE);
        assertThat(newestEntry()).contains("approve request=", "own-token=true");

        String other = request(pipeline);
        assertThat(approve(at.bob, other)).contains("APPROVED");
        assertThat(at.data(at.bob, "GET", "/request" + other, "").json()).doesNotContain(NOTE);
        assertThat(newestEntry()).contains("approve request=").doesNotContain("own-token");
    }

    @Test
    void revokingTheAuthorHidesNothing() {
        String id = request(token("revoked"));
        at.ask(at.admin, "DELETE", "/v3/auth/token?name=revoked", "");

        assertThat(approve(token("next"), id)).contains("has been revoked");
        assertThat(approve(at.admin, id)).contains("APPROVED");
        assertThat(newestEntry()).contains("own-token=unknown");
    }
}
