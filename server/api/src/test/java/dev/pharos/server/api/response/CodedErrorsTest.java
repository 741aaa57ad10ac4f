package dev.pharos.server.api.response;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CodedErrorsTest {
    private static final Map<String, String> ASKING = Map.of("Pharos-Errors", "coded");
    private static final String ERROR =
            """
            "error":{"code":"not-found","values":{"kind":"namespace","name":"dev"},\
            "en":"namespace dev not found","zh":"找不到命名空间 dev"}}\
            """;

    @Test
    void changesNothingForOtherCallers() {
        assertThat(answer(ApiErrors.OTHER_V1, Map.of())).isEqualTo("404 namespace dev not found");
        assertThat(answer(ApiErrors.ENVELOPE, Map.of())).doesNotContain("\"error\"");
    }

    @Test
    void addsTheErrorToAnEnvelope() {
        String plain = answer(ApiErrors.ENVELOPE, Map.of());
        assertThat(answer(ApiErrors.ENVELOPE, ASKING))
                .isEqualTo(plain.substring(0, plain.length() - 1) + "," + ERROR);
    }

    @Test
    void givesAPlainTextAnEnvelope() {
        assertThat(answer(ApiErrors.OTHER_V1, ASKING))
                .isEqualTo("404 {\"code\":404,\"message\":\"namespace dev not found\"," + ERROR);
    }

    @Test
    void codesBrokenJson() {
        HttpResponse response =
                ApiErrors.ENVELOPE.response(
                        HttpCall.of("GET", "/p", ASKING, new byte[0]),
                        catchThrowable(() -> Json.parse("[]")));
        assertThat(new String(response.body(), UTF_8)).contains("invalid-json", "JSON 值必须是对象");
    }

    private static String answer(ErrorResponder plain, Map<String, String> headers) {
        HttpResponse response =
                plain.response(
                        HttpCall.of("GET", "/p", headers, new byte[0]),
                        FaultException.notFound(Fault.Topic.NAMESPACE, "dev"));
        return response.status() + " " + new String(response.body(), UTF_8);
    }
}
