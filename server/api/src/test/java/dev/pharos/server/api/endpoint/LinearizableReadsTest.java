package dev.pharos.server.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LinearizableReadsTest {
    private static final HttpResponse SEEN = HttpResponse.text(200, "seen");

    private final CompletableFuture<Void> barrier = new CompletableFuture<>();
    private int barriers;

    @Test
    void answersAStrongReadAfterTheBarrier() {
        CompletableFuture<HttpResponse> response = ask("GET", "?consistency=strong");

        assertThat(response).isNotDone();
        barrier.complete(null);
        assertThat(response).isCompletedWithValue(SEEN);
    }

    @Test
    void refusesAStrongReadWithoutALeader() {
        CompletableFuture<HttpResponse> response = ask("GET", "?consistency=strong");

        barrier.completeExceptionally(
                new FaultException(
                        new Fault.NoLeader(Phrase.of("no leader"), Phrase.of("try again"))));

        assertThat(response).isCompletedExceptionally();
    }

    @Test
    void answersOtherCallsWithoutABarrier() {
        assertThat(ask("GET", "")).isCompletedWithValue(SEEN);
        assertThat(ask("GET", "?consistency=local")).isCompletedWithValue(SEEN);
        assertThat(ask("POST", "?consistency=strong")).isCompletedWithValue(SEEN);
        assertThat(barriers).isZero();
    }

    @Test
    void refusesAnUnknownConsistency() {
        assertThatThrownBy(() -> ask("GET", "?consistency=eventual"))
                .isInstanceOf(FaultException.class)
                .hasMessageContaining("consistency")
                .hasMessageContaining("eventual");
    }

    @Test
    void isOfferedForServicesAndConfigurationsInEveryGeneration() {
        assertThat(
                        List.of(
                                "/v1/cs/configs",
                                "/v2/cs/config",
                                "/v3/admin/cs/config",
                                "/v3/client/cs/config"))
                .allMatch(LinearizableReads::isOfConfigs)
                .noneMatch(LinearizableReads::isOfServices);
        assertThat(List.of("/v1/ns/instance", "/v2/ns/service", "/v3/console/ns/instance/list"))
                .allMatch(LinearizableReads::isOfServices);
        assertThat(LinearizableReads.isOffered("/v3/admin/core/namespace", "GET")).isFalse();
    }

    private CompletableFuture<HttpResponse> ask(String method, String query) {
        Endpoint seen =
                new Endpoint.Start(method, Access.USER, "Answers")
                        .at("/v1/cs/y")
                        .immediate(_ -> SEEN);
        LinearizableReads strong =
                new LinearizableReads(
                        () -> {
                            barriers++;
                            return barrier;
                        },
                        Runnable::run);
        Route route = strong.over(EndpointCalls.routes(() -> List.of(seen)).getFirst());
        return route.handler()
                .serve(HttpCall.of(method, "/nacos/v1/cs/y" + query, Map.of(), new byte[0]))
                .toCompletableFuture();
    }
}
