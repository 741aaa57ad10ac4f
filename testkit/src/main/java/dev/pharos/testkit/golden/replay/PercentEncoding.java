package dev.pharos.testkit.golden.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.golden.json.JsonValue;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Percent-encodes parameters and paths. */
final class PercentEncoding {
    private static final String UNRESERVED = "-._~";
    private static final String IN_PATH = "/:@!$&'()*+,;=%~-._";

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private PercentEncoding() {}

    /** Returns a path as it is, unless it could not be part of a request line. */
    static String path(String path) {
        boolean sendable = path.chars().allMatch(c -> c > ' ' && c < 0x80);
        return sendable ? path : encoded(path, IN_PATH);
    }

    /** Encodes an object or pairs as a query; a text is used as it is, valid or not. */
    static String pairs(JsonValue parameters) {
        return switch (parameters) {
            case JsonValue.Text(String raw) -> raw;
            case JsonValue.Members(Map<String, JsonValue> members) ->
                    members.entrySet().stream()
                            .map(e -> pair(new JsonValue.Text(e.getKey()), e.getValue()))
                            .collect(Collectors.joining("&"));
            case JsonValue.Elements(List<JsonValue> elements) ->
                    elements.stream()
                            .map(JsonValue.Elements.class::cast)
                            .map(e -> pair(e.elements().get(0), e.elements().get(1)))
                            .collect(Collectors.joining("&"));
            case JsonValue.Amount _, JsonValue.Truth _, JsonValue.Nothing _ ->
                    throw new IllegalArgumentException("no parameters: " + parameters);
        };
    }

    private static String pair(JsonValue name, JsonValue value) {
        return encoded(Variables.plain(name), UNRESERVED)
                + "="
                + encoded(Variables.plain(value), UNRESERVED);
    }

    private static String encoded(String text, String kept) {
        StringBuilder out = new StringBuilder(text.length());
        for (byte octet : text.getBytes(UTF_8)) {
            char character = (char) (octet & 0xff);
            boolean plain = character < 0x80 && Character.isLetterOrDigit(character);
            if (plain || kept.indexOf(character) >= 0) {
                out.append(character);
            } else {
                out.append('%').append(HEX.toHexDigits(octet));
            }
        }
        return out.toString();
    }
}
