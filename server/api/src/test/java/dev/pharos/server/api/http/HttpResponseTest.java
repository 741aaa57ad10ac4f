package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class HttpResponseTest {
    @Test
    void replacesControlCharactersInHeaders() {
        HttpResponse response =
                HttpResponse.text(200, "x")
                        .withHeader("A", "b\r\nSet-Cookie: c")
                        .withContentType("text/a\nb");
        assertThat(response.headers())
                .containsExactly(new HttpResponse.Header("A", "b  Set-Cookie: c"));
        assertThat(response.contentType()).isEqualTo("text/a b");
    }

    @Test
    void addsHeadersInOrder() {
        HttpResponse plain = HttpResponse.empty(204);
        HttpResponse two = plain.withHeader("A", "1").withHeader("A", "2");
        assertThat(two.headers()).extracting(HttpResponse.Header::value).containsExactly("1", "2");
        assertThat(plain.headers()).isEmpty();
        assertThat(two.status()).isEqualTo(204);
    }

    @Test
    void refusesAnInvalidStatus() {
        assertThatThrownBy(() -> HttpResponse.empty(99)).hasMessageContaining("99");
        assertThatThrownBy(() -> HttpResponse.empty(600)).hasMessageContaining("600");
    }
}
