package dev.pharos.server.api.json;

/**
 * The result codes of the APIs v2 and v3, with the messages that Nacos 2.5.1 and 3.0.3 use for
 * them.
 */
public enum ResultCode {
    SUCCESS(0, "success"),
    PARAMETER_MISSING(10_000, "parameter missing"),
    ACCESS_DENIED(10_001, "access denied"),
    PARAMETER_INVALID(20_002, "parameter validate error"),
    NOT_FOUND(20_004, "resource not found"),
    CONFLICT(20_005, "resource conflict"),
    WEIGHT_INVALID(21_001, "weight error"),
    INSTANCE_NOT_FOUND(21_003, "instance not found"),
    INSTANCE_INVALID(21_004, "instance error"),
    SELECTOR_INVALID(21_006, "selector error"),
    SERVICE_EXISTS(21_007, "service already exist"),
    SERVICE_NOT_FOUND(21_008, "service not exist"),
    SERVICE_IN_USE(21_009, "service delete failure"),
    NAMESPACE_INVALID(22_000, "illegal namespace"),
    NAMESPACE_NOT_FOUND(22_001, "namespace not exist"),
    NAMESPACE_EXISTS(22_002, "namespace already exist"),
    NODE_STATE_INVALID(23_000, "illegal state"),
    SERVER_ERROR(30_000, "server error"),
    MCP_SERVER_NOT_FOUND(50_000, "MCP server not found"),
    MCP_VERSION_NOT_FOUND(50_001, "MCP server version not found"),
    MCP_VERSION_EXISTS(50_002, "MCP server version has existed"),
    AGENT_NOT_FOUND(50_100, "Agent not found"),
    AGENT_VERSION_NOT_FOUND(50_101, "Agent version not found"),
    CLIENT_NOT_FOUND(50_404, "HTTP client not found"),
    IMPORT_EMPTY(100_005, "Imported file data is empty"),
    NOTHING_SELECTED(100_006, "No configuration selected");

    private final int number;
    private final String message;

    ResultCode(int number, String message) {
        this.number = number;
        this.message = message;
    }

    /** Returns the numeric code that appears in the response. */
    public int number() {
        return number;
    }

    /** Returns the message that Nacos sends with this code. */
    public String message() {
        return message;
    }

    /** Writes the fields with which the envelope of a response begins. */
    public JsonWriter write(JsonWriter json) {
        return json.number("code", number).text("message", message);
    }
}
