package dev.pharos.server.api.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.endpoint.FieldSpec;
import dev.pharos.server.api.endpoint.FieldSpec.Place;
import dev.pharos.server.api.endpoint.Operation;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Pharos' own API never ignores a parameter or a field silently. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OwnParametersTest {
    private static final String CHANGES = "'changes':[{'dataId':'a','content':'1'}]";

    private final ReviewNode at = new ReviewNode();
    private final List<Operation> own =
            at.node.assembly().operations().stream()
                    .filter(
                            one ->
                                    one.path()
                                            .matches(
                                                    "/v3/(admin|console)/ops/.*|/v1/pharos/.*"
                                                            + "|/v3/auth/(token|audit)"))
                    // The stream of events has no end.
                    .filter(one -> !one.path().endsWith("/events"))
                    .toList();

    @AfterAll
    void stop() {
        at.close();
    }

    private HttpResponse<String> call(Operation operation, String query, String body)
            throws Exception {
        return at.node.ask(
                operation.method(),
                operation.path() + "?" + query,
                body.replace('\'', '"'),
                "accessToken",
                at.admin);
    }

    @Test
    void everyEndpointNamesWhatItIgnores() throws Exception {
        int succeeded = 0;
        for (Operation operation : own) {
            HttpResponse<String> response = call(operation, "typo=1", "{'misplaced':1}");
            if (response.statusCode() == 200) {
                succeeded++;
                assertThat(response.headers().firstValue("Warning").orElse(""))
                        .as("%s %s", operation.method(), operation.path())
                        .contains("typo", "misplaced");
            }
        }
        assertThat(succeeded).isGreaterThan(30);
    }

    /** The two values can conflict only if the endpoint reads the value in the body. */
    @Test
    void everyEndpointReadsItsParametersFromAJsonBody() throws Exception {
        int fields = 0;
        for (Operation operation : own) {
            for (FieldSpec field : operation.variants().getLast().fields()) {
                if (field.place() == Place.PARAMETER) {
                    fields++;
                    String name = field.name();
                    assertThat(call(operation, name + "=1", "{'" + name + "':2}").body())
                            .as("%s of %s %s", name, operation.method(), operation.path())
                            .contains(name, "different values");
                }
            }
        }
        assertThat(fields).isGreaterThan(200);
    }

    @Test
    void usesAParameterInTheBody() {
        String body = "{'namespaceId':'dev','publish':true," + CHANGES + "}";

        assertThat(at.ask(at.ann, "POST", ReviewNode.OPS + "/request", body))
                .contains("\"namespaceId\":\"dev\"", "PUBLISHED")
                .doesNotContain("warning");
        assertThat(at.read("dev", "a")).isEqualTo("200 1");
    }

    @Test
    void refusesAKnownFieldThatItCannotUse() {
        String path = ReviewNode.OPS + "/request";

        assertThat(at.ask(at.ann, "POST", path + "?note=n", "{" + CHANGES + "}"))
                .startsWith("400 ")
                .contains("note", "JSON body");
        assertThat(at.ask(at.ann, "POST", path, "{'namespaceId':{}," + CHANGES + "}"))
                .startsWith("400 ")
                .contains("namespaceId");
        assertThat(
                        at.ask(
                                at.ann,
                                "POST",
                                path,
                                "{'changes':[{'dataId':'a','content':'1','fromMd5':'0'}]}"))
                .startsWith("400 ")
                .contains("fromMd5");
    }

    @Test
    void warnsInTheEnvelopeToo() {
        String list = ReviewNode.OPS + "/request/list";

        assertThat(at.ask(at.ann, "GET", list + "?namespace=dev", ""))
                .startsWith("200 {\"code\":0,")
                .endsWith("\"warning\":\"ignored unknown parameters: namespace\"}");
        assertThat(at.ask(at.ann, "GET", list, "status=OPEN")).contains("ignored the request body");
        assertThat(at.ask("", "GET", list + "?accessToken=" + at.ann, ""))
                .doesNotContain("warning");
    }
}
