package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigValidator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that the validator computes the size that the encoder gives to a text. */
final class MessageSizeLaws {
    private static final List<String> WIDE = List.of("é", "߿", "ࠀ", "中", "\u2028", "😀");

    @Test
    void acceptsExactlyTheTextsThatFit() {
        Random random = new Random(Long.getLong("seed", 20_261_230L));
        for (int round = 0; round < 500; round++) {
            StringBuilder builder = new StringBuilder();
            for (int i = random.nextInt(1, 20); i > 0; i--) {
                builder.append((char) random.nextInt(128));
                builder.append(WIDE.get(random.nextInt(WIDE.size())));
            }
            String text = builder.toString();
            int bytes = ConfigValidator.ENVELOPE_BYTES + encoded(text) - encoded("");

            assertThat(new ConfigValidator(1000, bytes).message(text, "")).as(text).isEmpty();
            assertThat(new ConfigValidator(1000, bytes - 1).message("", text)).as(text).isPresent();
        }
    }

    private static int encoded(String text) {
        return RpcResponses.success(json -> json.text("content", text)).length;
    }
}
