package dev.pharos.server.api.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.service.Page;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestTest {
    private static Page.Request page(String query) {
        return EndpointCalls.value(CommonParams.REQUIRED_PAGE, "/v1/cs/configs?" + query);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.1.2.3 | 10.1.2.3",
                "10.1.2.3, 10.0.0.1 | 10.1.2.3",
                "unknown, 10.0.0.1 | 10.0.0.1",
                "10.1.2.3:5678 | 10.1.2.3",
                "[2001:db8::1]:80 | 2001:db8::1",
                "::ffff:10.1.2.3 | ::ffff:10.1.2.3",
                "admin user=root | 127.0.0.1",
                "fe80::1%x | 127.0.0.1",
                "1.2.3.999 | 127.0.0.1",
                "localhost | 127.0.0.1",
                "'' | 127.0.0.1"
            })
    void takesTheClientsAddressFromProxyHeaders(String forwarded, String ip) {
        for (String header : List.of("X-Forwarded-For", "X-Real-IP")) {
            Request request =
                    EndpointCalls.read(
                            CommonParams.PAGE, "GET", "/v1/cs/configs", Map.of(header, forwarded));
            assertThat(request.caller().ip()).isEqualTo(ip);
        }
    }

    @Test
    void readsNumberAndSizeOfAPage() {
        assertThat(page("pageNo=2&pageSize=10")).isEqualTo(new Page.Request(2, 10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"99999999999", "x", "", "0", "-1"})
    void refusesAnInvalidPage(String number) {
        assertThatThrownBy(() -> page("pageNo=" + number + "&pageSize=10"))
                .isInstanceOf(FaultException.class)
                .hasMessageStartingWith("pageNo: ")
                .hasMessageContaining("(expected: ");
        assertThatThrownBy(() -> page("pageNo=1&pageSize=" + number))
                .isInstanceOf(FaultException.class)
                .hasMessageStartingWith("pageSize: ");
    }
}
