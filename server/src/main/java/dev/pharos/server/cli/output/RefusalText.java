package dev.pharos.server.cli.output;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;

/**
 * Extracts the bare reason from a refusal of the v1 API. Unlike {@code NodeClient.refused}, it adds
 * no address, no status and no advice.
 */
public final class RefusalText {
    private RefusalText() {}

    /** Returns the reason in a body that is either plain text or a coded error. */
    public static Phrase of(String body) {
        Phrase plain = Phrase.of(body.strip());
        if (!body.startsWith("{\"code\":")) {
            return plain;
        }
        try {
            JsonObject envelope = Json.parse(body);
            String english = envelope.text("message", "").strip();
            return envelope.object("error")
                    .map(error -> new Phrase(english, error.text("zh", english)))
                    .orElse(plain);
        } catch (InvalidJsonException _) {
            // The body may come from a proxy or from another kind of server.
            return plain;
        }
    }
}
