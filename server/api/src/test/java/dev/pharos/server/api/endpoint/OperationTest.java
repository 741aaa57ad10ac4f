package dev.pharos.server.api.endpoint;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OperationTest implements Endpoints {
    private static final Param<Integer> COUNT = text("count").integer().required();
    private static final Param<Boolean> ALL = text("show").is("all");

    private final List<Endpoint> declared = new ArrayList<>();

    @Override
    public List<Endpoint> endpoints() {
        return declared;
    }

    @Test
    void choosesAnEndpointByItsConditionAndReadsOnlyItsParameters() {
        declared.add(
                at(USER).takes(COUNT).immediate(request -> answer("some " + request.get(COUNT))));
        declared.add(at(USER).when(ALL).immediate(_ -> answer("all")));

        assertThat(ask("?count=2")).isEqualTo("some 2");
        assertThat(ask("?show=all&count=x")).isEqualTo("all");
    }

    @Test
    void refusesABadParameterBeforeTheHandlerRuns() {
        declared.add(at(USER).takes(COUNT).immediate(_ -> answer("ran")));

        assertThatThrownBy(() -> ask("")).hasMessage("count: missing (expected: a value)");
    }

    @Test
    void givesAHandlerNoParameterThatIsNotDeclared() {
        declared.add(at(USER).immediate(request -> answer("some " + request.get(COUNT))));

        assertThatThrownBy(() -> ask("?count=2")).hasMessageContaining("does not declare");
    }

    @Test
    void refusesEndpointsThatContradictEachOther() {
        Endpoint plain = at(USER).immediate(_ -> answer(""));
        for (List<Endpoint> wrong :
                List.of(
                        List.of(plain, plain),
                        List.of(at(USER).when(ALL).immediate(_ -> answer(""))),
                        List.of(plain, at(USER).when(ALL).blocking(_ -> answer(""))))) {
            assertThatThrownBy(() -> Operation.of("Test", () -> wrong))
                    .hasMessageStartingWith("GET /x needs ");
        }
    }

    private Endpoint.Builder at(Access access) {
        return get(access, "Answers").at("/x");
    }

    private static HttpResponse answer(String text) {
        return HttpResponse.text(200, text);
    }

    private String ask(String query) {
        HttpCall call = HttpCall.of("GET", "/nacos/x" + query, Map.of(), new byte[0]);
        return new String(EndpointCalls.serve(this, call).join().body(), UTF_8);
    }
}
