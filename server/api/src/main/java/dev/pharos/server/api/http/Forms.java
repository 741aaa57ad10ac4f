package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds and encodes the parameters of the requests that Pharos sends. */
public final class Forms {
    public static final String TYPE = "application/x-www-form-urlencoded;charset=UTF-8";

    private Forms() {}

    /** Returns a modifiable copy of the parameters with one more parameter. */
    public static Map<String, String> with(Map<String, String> others, String name, Object value) {
        Map<String, String> all = new TreeMap<>(others);
        all.put(name, value.toString());
        return all;
    }

    /** Adds a parameter, unless its value is null. */
    public static void putIfGiven(Map<String, String> form, String name, @Nullable Object value) {
        if (value != null) {
            form.put(name, value.toString());
        }
    }

    /** Encodes parameters as a query or a form. */
    public static String encode(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(
                        one ->
                                one.getKey()
                                        + "="
                                        + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** A multipart body with its content type. */
    @SuppressWarnings("ArrayRecordComponent") // Uploads are never compared.
    public record Upload(String type, byte[] body) {}

    /** Encodes a zip file as the part {@code file} of a multipart form. */
    public static Upload upload(byte[] zip) {
        String boundary = UUID.randomUUID().toString();
        String disposition = "Content-Disposition: form-data; name=\"file\"; filename=\"a.zip\"";
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(("--" + boundary + "\r\n" + disposition + "\r\n\r\n").getBytes(UTF_8));
        body.writeBytes(zip);
        body.writeBytes(("\r\n--" + boundary + "--\r\n").getBytes(UTF_8));
        return new Upload("multipart/form-data; boundary=" + boundary, body.toByteArray());
    }
}
