package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeadersFactory;
import org.junit.jupiter.api.Test;

final class HeaderValuesTest {
    @Test
    void judgesEachByteAsNettyDoes() {
        for (char c = 0; c < 256; c++) {
            String value = "a".repeat(c + 1) + c + "z";
            assertThat(
                            accepts(
                                    DefaultHttpHeadersFactory.headersFactory()
                                            .withValueValidator(HeaderValues::validate),
                                    value))
                    .as("byte %d", (int) c)
                    .isEqualTo(accepts(DefaultHttpHeadersFactory.headersFactory(), value));
        }
    }

    private static boolean accepts(HttpHeadersFactory factory, String value) {
        return catchThrowable(() -> factory.newHeaders().add("Name", value)) == null;
    }
}
