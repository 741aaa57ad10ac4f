package dev.pharos.server.remote.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.link.side.RefusedException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kind of server on the other side, which decides the APIs that a link uses.
 *
 * @param name the product and its version, for the operator
 * @param number the version of a Nacos, such as 2,005,001 for 2.5.1, or 0 for other products
 * @param pharosId the id of the cluster if the server is a Pharos
 */
record Product(Kind kind, String name, int number, Optional<String> pharosId) {
    /** The path at which a Pharos tells its id. */
    static final String IDENTITY = "/v3/admin/ops/link/identity";

    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3}).*");

    /** The number of Nacos 2.1.1, which is the first version that accepts batches. */
    private static final int FIRST_WITH_BATCHES = 2_001_001;

    private static final int NACOS_1_4 = 1_004_000;
    private static final int FIRST_WITH_GRPC = 2_000_000;

    /** The number of Nacos 2.5.1, which stores the tenant {@code public} as an empty tenant. */
    private static final int FIRST_WITH_ONE_PUBLIC = 2_005_001;

    enum Kind {
        /** Nacos 1, or any server with the option {@code --protocol http}. */
        HTTP_ONLY,
        /** Nacos 2.0 to 2.1.0. */
        NACOS_2_0,
        NACOS_2,
        NACOS_3,
        R_NACOS,
        PHAROS;

        boolean pushes() {
            return this != HTTP_ONLY;
        }

        /**
         * Returns whether a batch replaces the previous batch. In r-nacos, a batch only adds
         * instances.
         */
        boolean takesBatches() {
            return this == NACOS_2 || this == NACOS_3 || this == PHAROS;
        }
    }

    /** Finds out which server answers. */
    static Product detect(RemoteHttp http, Link.Protocol protocol) throws IOException {
        Product found = detect(http);
        if (protocol == Link.Protocol.AUTO) {
            return found;
        }
        if (found.kind == Kind.NACOS_3 || found.kind == Kind.R_NACOS) {
            throw new RefusedException(
                    new Phrase("the link needs gRPC for {product}; use --protocol auto")
                            .with("product", found.name));
        }
        return new Product(Kind.HTTP_ONLY, found.name, found.number, found.pharosId);
    }

    private static Product detect(RemoteHttp http) throws IOException {
        Optional<JsonObject> pharos = find(http, IDENTITY);
        if (pharos.flatMap(json -> json.scalar("id")).isPresent()) {
            return new Product(
                    Kind.PHAROS, "Pharos " + version(pharos), 0, pharos.get().scalar("id"));
        }
        String version = version(find(http, "/v1/console/server/state"));
        if (version.isEmpty()) {
            version = version(find(http, "/v3/admin/core/state"));
        }
        Matcher parts = VERSION.matcher(version);
        if (parts.matches()) {
            int number =
                    Integer.parseInt(parts.group(1)) * 1_000_000
                            + Integer.parseInt(parts.group(2)) * 1_000
                            + Integer.parseInt(parts.group(3));
            return new Product(nacos(number), "Nacos " + version, number, Optional.empty());
        }
        // r-nacos does not tell its version, but only r-nacos has this path.
        RemoteHttp.Response health = http.get("/health", Map.of());
        if (health.isSuccess() && health.body().equals("success")) {
            return new Product(Kind.R_NACOS, "r-nacos", 0, Optional.empty());
        }
        throw new RefusedException(
                new Phrase(
                        "no Nacos, r-nacos or Pharos answers at this address. Check the port and"
                                + " the context path, which is /nacos by default"));
    }

    private static Kind nacos(int number) {
        if (number < FIRST_WITH_BATCHES) {
            return number < FIRST_WITH_GRPC ? Kind.HTTP_ONLY : Kind.NACOS_2_0;
        }
        return number < 3_000_000 ? Kind.NACOS_2 : Kind.NACOS_3;
    }

    private static String version(Optional<JsonObject> state) {
        return RemoteHttp.brief(state.flatMap(json -> json.scalar("version")).orElse(""));
    }

    private static Optional<JsonObject> find(RemoteHttp http, String path) throws IOException {
        RemoteHttp.Response response = http.get(path, Map.of());
        return response.isSuccess()
                ? Json.read(response.body(), json -> json.object("data").orElse(json))
                : Optional.empty();
    }

    /**
     * Returns the path for this product. Nacos 3 has turned off the v1 API that the other products
     * have.
     */
    String path(String v1, String v3) {
        return isV3() ? "/v3/admin" + v3 : "/v1" + v1;
    }

    /**
     * Returns whether the server keeps an operator's edit apart from the instance. The other
     * servers change the instance itself.
     */
    boolean hasOverrides() {
        return number >= FIRST_WITH_GRPC || pharosId.isPresent();
    }

    /**
     * Returns whether the server has two public namespaces. Its console uses an empty id, and gRPC
     * clients can use the id {@code public}.
     */
    boolean splitsPublic() {
        return number >= FIRST_WITH_GRPC && number < FIRST_WITH_ONE_PUBLIC;
    }

    /**
     * Returns whether the server keeps the listeners of the tenant {@code public} apart from the
     * listeners of the empty tenant. Nacos 2.5.1 still does, although both get the same content.
     */
    boolean splitsPublicListeners() {
        return number > 0 && !isV3();
    }

    boolean isBefore14() {
        return number > 0 && number < NACOS_1_4;
    }

    boolean isV3() {
        return kind == Kind.NACOS_3;
    }

    /** Returns the data of a response, which the v3 API wraps in an envelope. */
    JsonObject data(JsonObject response) {
        return isV3() ? response.object("data").orElse(JsonObject.EMPTY) : response;
    }
}
