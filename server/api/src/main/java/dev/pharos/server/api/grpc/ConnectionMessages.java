package dev.pharos.server.api.grpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientConnection.Setup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes the messages that the gRPC server handles itself: connection set-up requests,
 * health checks, acknowledgements and errors.
 */
final class ConnectionMessages {
    static final Payload HEALTHY =
            constant(
                    "HealthCheckResponse", "{\"resultCode\":200,\"errorCode\":0,\"success\":true}");

    static final Payload DETECTION =
            constant("ClientDetectionRequest", "{\"module\":\"internal\"}");

    private static final JsonFactory JSON = new JsonFactory();

    /**
     * A client's acknowledgement of a push. It has the id of the push, and says whether the client
     * accepted the push.
     */
    record Ack(String requestId, boolean positive) {}

    private interface Fields {
        void write(JsonGenerator out) throws IOException;
    }

    private ConnectionMessages() {}

    /**
     * Returns the answer to a client's {@code ConnectionSetupRequest}. It lists the abilities of
     * this server. An unsupported ability must be listed as false. If it were left out, clients
     * would try to use it.
     */
    static Payload setupAck(boolean servesAi) {
        return constant(
                "SetupAckRequest",
                """
                {"headers":{},"abilityTable":{"supportPersistentInstanceByGrpc":true,\
                "fuzzyWatch":true,"mcp":AI,"mcpDraftRelease":false,\
                "lock":true,"agent":AI,"agentCardV1":AI,\
                "radV1":false,"radWatchV1":false},"module":"internal"}\
                """
                        .replace("AI", Boolean.toString(servesAi)));
    }

    static Payload serverCheck(String connectionId) {
        return object(
                "ServerCheckResponse",
                out -> {
                    writeOutcome(out, 0);
                    out.writeStringField("connectionId", connectionId);
                    out.writeBooleanField("supportAbilityNegotiation", true);
                });
    }

    /**
     * Returns a generic {@code ErrorResponse}. Clients retry a call after this type of response.
     */
    static Payload error(int errorCode, String message) {
        return refusal("ErrorResponse", errorCode, message);
    }

    /**
     * Returns the error response for an unknown request type.
     *
     * <p>Before the connection is set up, this is an {@code ErrorResponse}. Afterwards, the error
     * is sent in a {@code HealthCheckResponse}, a type that all clients know. An {@code
     * ErrorResponse} or an unknown type would make the client treat its connection as broken.
     */
    static Payload unknown(String requestType, boolean isSetUp) {
        String name = Payload.printable(requestType);
        String message = "Pharos does not support this unknown request type: " + name;
        return refusal(isSetUp ? HEALTHY.type() : "ErrorResponse", 302, message);
    }

    /**
     * Returns an error response.
     *
     * @param type the type that a successful response would have had
     */
    static Payload refusal(String type, int errorCode, String message) {
        return object(
                        type,
                        out -> {
                            writeOutcome(out, errorCode);
                            out.writeStringField("message", message);
                        })
                .withErrorCode(errorCode);
    }

    static Payload reset(Optional<NodeAddress> target) {
        return object(
                "ConnectResetRequest",
                out -> {
                    if (target.isPresent()) {
                        out.writeStringField("serverIp", target.get().host());
                        out.writeStringField("serverPort", Integer.toString(target.get().port()));
                    }
                    out.writeStringField("module", "internal");
                });
    }

    static Setup readSetup(Payload payload) throws IOException {
        String version = "";
        String namespace = "";
        Map<String, String> labels = Map.of();
        Optional<Map<String, Boolean>> abilities = Optional.empty();
        try (JsonParser in = open(payload)) {
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String field = in.currentName();
                in.nextToken();
                switch (field) {
                    case "clientVersion" -> version = text(in);
                    case "tenant" -> namespace = text(in);
                    case "labels" -> labels = texts(in);
                    case "abilityTable" -> abilities = flags(in);
                    default -> in.skipChildren();
                }
            }
            end(in);
        }
        return new Setup(payload.clientIp(), version, namespace, labels, abilities);
    }

    /**
     * Parses a client's acknowledgement of a push. As in Nacos, {@code resultCode} says whether the
     * client accepted the push. The field {@code success} is only a fallback, because older Go
     * clients always send false in it.
     */
    static Ack readAck(Payload payload) throws IOException {
        String requestId = "";
        boolean success = true;
        boolean coded = false;
        try (JsonParser in = open(payload)) {
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String field = in.currentName();
                JsonToken value = in.nextToken();
                if (field.equals("requestId")) {
                    requestId = text(in);
                } else if (field.equals("resultCode") && value == JsonToken.VALUE_NUMBER_INT) {
                    success = in.getLongValue() == 200;
                    coded = true;
                } else if (field.equals("success") && value.isBoolean() && !coded) {
                    success = in.getBooleanValue();
                } else {
                    in.skipChildren();
                }
            }
            end(in);
        }
        return new Ack(requestId, success && !payload.type().equals("ErrorResponse"));
    }

    private static JsonParser open(Payload payload) throws IOException {
        JsonParser in = JSON.createParser(payload.json());
        if (in.nextToken() != JsonToken.START_OBJECT) {
            throw new JsonParseException(in, "expected a JSON object");
        }
        return in;
    }

    /** Checks that the JSON object is complete and that nothing follows it. */
    private static void end(JsonParser in) throws IOException {
        if (in.currentToken() != JsonToken.END_OBJECT || in.nextToken() != null) {
            throw new JsonParseException(in, "expected nothing after the JSON object");
        }
    }

    /** Returns the current scalar value as text. Returns an empty string for a JSON null. */
    private static String text(JsonParser in) throws IOException {
        if (!in.currentToken().isScalarValue()) {
            throw unfit(in, "text");
        }
        return in.currentToken() == JsonToken.VALUE_NULL ? "" : in.getText();
    }

    private static JsonParseException unfit(JsonParser in, String expected) throws IOException {
        return new JsonParseException(in, in.currentName() + ": expected " + expected);
    }

    /**
     * Returns true if the current value is an object, and false if it is null. Throws for any other
     * value.
     */
    private static boolean isObject(JsonParser in) throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT
                && in.currentToken() != JsonToken.VALUE_NULL) {
            throw unfit(in, "an object");
        }
        return in.currentToken() == JsonToken.START_OBJECT;
    }

    private static Map<String, String> texts(JsonParser in) throws IOException {
        if (!isObject(in)) {
            return Map.of();
        }
        Map<String, String> texts = new LinkedHashMap<>();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            if (in.nextToken() != JsonToken.VALUE_NULL) {
                texts.put(name, text(in));
            }
        }
        return Map.copyOf(texts);
    }

    private static Optional<Map<String, Boolean>> flags(JsonParser in) throws IOException {
        if (!isObject(in)) {
            return Optional.empty();
        }
        Map<String, Boolean> flags = new LinkedHashMap<>();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            if (in.nextToken().isBoolean()) {
                flags.put(name, in.getBooleanValue());
            } else if (in.currentToken() != JsonToken.VALUE_NULL) {
                throw unfit(in, "true or false");
            }
        }
        return Optional.of(Map.copyOf(flags));
    }

    /**
     * Writes {@code resultCode}, {@code errorCode} and {@code success}. Every response needs all
     * three fields, because different SDKs check different fields.
     */
    private static void writeOutcome(JsonGenerator out, int errorCode) throws IOException {
        out.writeNumberField("resultCode", errorCode == 0 ? 200 : 500);
        out.writeNumberField("errorCode", errorCode);
        out.writeBooleanField("success", errorCode == 0);
    }

    private static Payload object(String type, Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(160);
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            fields.write(out);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to memory", e);
        }
        return Payload.of(type, bytes.toByteArray());
    }

    private static Payload constant(String type, String json) {
        return Payload.of(type, json.getBytes(StandardCharsets.UTF_8));
    }
}
