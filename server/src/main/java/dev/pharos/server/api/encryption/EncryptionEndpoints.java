package dev.pharos.server.api.encryption;

import static dev.pharos.server.api.endpoint.Access.ADMIN;

import dev.pharos.core.encryption.EncryptionView;
import dev.pharos.core.encryption.EncryptionView.Phase;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.encryption.EncryptionService;
import java.util.List;

/**
 * Encryption at rest. {@code hasDatabase}: whether the configurations are in the tables of a Nacos.
 */
public record EncryptionEndpoints(EncryptionService encryption, boolean hasDatabase)
        implements Endpoints {
    private static final String PATH = "/v3/admin/ops/encryption";

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                ADMIN,
                                "Tells whether cipher- configurations are encrypted, and"
                                        + " how far their conversion is")
                        .at(PATH)
                        .blocking(request -> answer(encryption.status(request.caller()))),
                put(ADMIN, "Begins to encrypt cipher- configurations with the newest key")
                        .at(PATH)
                        .blocking(request -> answer(encryption.start(request.caller()))),
                delete(ADMIN, "Begins to store cipher- configurations in clear again")
                        .at(PATH)
                        .blocking(request -> answer(encryption.stop(request.caller()))));
    }

    private HttpResponse answer(EncryptionView view) {
        boolean isUnderWay = view.phase() == Phase.CONVERTING || view.phase() == Phase.ERASING;
        List<String> waitingFor = isUnderWay ? encryption.silentNodes(view) : List.of();
        String trouble = isUnderWay ? view.trouble() : troubleNow(view);
        return Results.object(
                json ->
                        json.text("phase", view.phase().name())
                                .text("key", view.key())
                                .texts("keys", encryption.keys().ids())
                                .texts("waitingFor", waitingFor)
                                .text("trouble", trouble)
                                .flag("database", hasDatabase));
    }

    /** Adds to what the last conversion has left out. */
    private String troubleNow(EncryptionView view) {
        List<ConfigKey> others = encryption.unconverted(view);
        if (others.isEmpty()) {
            return view.trouble();
        }
        String now = describeUnconverted(view, ConfigKey.brief(others));
        return view.trouble().isEmpty() ? now : now + "; " + view.trouble();
    }

    private static String describeUnconverted(EncryptionView view, String names) {
        if (view.phase() == Phase.UNUSED) {
            return "these configurations are encrypted, but encryption is off in the cluster: "
                    + names
                    + ". This can happen after the data folders were lost. Run pharos encryption"
                    + " start to keep them encrypted, or pharos encryption stop to store them in"
                    + " clear";
        }
        return view.key().isEmpty()
                ? "these configurations are still encrypted: "
                        + names
                        + ". Make sure that the key file has their key, and run pharos encryption"
                        + " stop again"
                : "these are stored in clear or with another key: "
                        + names
                        + ". Run pharos encryption start to convert them";
    }
}
