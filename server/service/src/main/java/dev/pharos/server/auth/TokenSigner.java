package dev.pharos.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.pharos.server.files.Hmac;
import dev.pharos.server.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and verifies access tokens. As in Nacos, they are JSON Web Tokens (RFC 7519) with a shared
 * key. The algorithm is chosen by the length of the key, and the algorithm named in a token is
 * ignored.
 *
 * <p>The class is thread-safe and never blocks.
 */
public final class TokenSigner {
    /** The minimum length of a key, in bytes. */
    public static final int KEY_MIN = 32;

    private static final int KEY_384 = 48;
    private static final int KEY_512 = 64;
    private static final int TOKEN_MAX = 4096;
    private static final int PARTS = 3;
    private static final int ID_BYTES = 12;

    /** The start of the header of every token from Pharos or Nacos. */
    private static final String HEADER_START = "{\"alg\":\"HS";

    private static final JsonFactory JSON = new JsonFactory();
    private final String header;
    private final SecretKeySpec key;

    /**
     * The content of a token.
     *
     * @param expiresSeconds the expiry time, in seconds since 1970
     * @param mark a digest that identifies the password with which the user logged in. Tokens from
     *     Nacos do not have it.
     */
    public record Claims(String user, long expiresSeconds, Optional<String> mark) {}

    /** Creates a signer. The key must have at least {@link #KEY_MIN} bytes. */
    public TokenSigner(byte[] secret) {
        String bits = secret.length >= KEY_512 ? "512" : secret.length >= KEY_384 ? "384" : "256";

        this.key = new SecretKeySpec(secret, "HmacSHA" + bits);
        this.header = encode((HEADER_START + bits + "\"}").getBytes(UTF_8));
    }

    /** Returns whether a text looks like a JWT that neither Pharos nor Nacos has signed. */
    public static boolean isForeign(String token) {
        int dot = token.indexOf('.');
        try {
            return dot > 0
                    && !new String(Base64.getUrlDecoder().decode(token.substring(0, dot)), UTF_8)
                            .startsWith(HEADER_START);
        } catch (IllegalArgumentException _) { // the header is not valid Base64
            return false;
        }
    }

    /**
     * Returns a digest that identifies a valid token. It leaves out the signature, because Base64
     * has several spellings for the same signature.
     */
    public static String idOf(String token) {
        return encode(
                Arrays.copyOf(Sha256.of(token.substring(0, token.lastIndexOf('.'))), ID_BYTES));
    }

    /** Returns a new token. It differs from all other tokens, even if the claims are equal. */
    public String sign(Claims claims) {
        String signed = header + '.' + encode(json(claims));
        return signed + '.' + encode(Hmac.of(key, signed.getBytes(UTF_8)));
    }

    /**
     * Returns the content of a token if its signature is valid. The caller must check the expiry
     * time.
     */
    public Optional<Claims> verify(String token) {
        String[] parts = token.length() > TOKEN_MAX ? new String[0] : token.split("\\.", -1);
        if (parts.length != PARTS) {
            return Optional.empty();
        }
        try {
            byte[] signature = Base64.getUrlDecoder().decode(parts[2]);
            boolean isValid =
                    MessageDigest.isEqual(
                            signature, Hmac.of(key, (parts[0] + '.' + parts[1]).getBytes(UTF_8)));
            return isValid ? claims(Base64.getUrlDecoder().decode(parts[1])) : Optional.empty();
        } catch (IllegalArgumentException | IOException _) {
            // the token is not valid Base64 or JSON
            return Optional.empty();
        }
    }

    private static byte[] json(Claims claims) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeStringField("sub", claims.user());
            json.writeNumberField("exp", claims.expiresSeconds());
            if (claims.mark().isPresent()) {
                json.writeStringField("mark", claims.mark().get());
            }
            json.writeStringField("jti", encode(Secrets.randomBytes(ID_BYTES)));
            json.writeEndObject();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    private static Optional<Claims> claims(byte[] bytes) throws IOException {
        String user = "";
        long expires = 0;
        Optional<String> mark = Optional.empty();
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "sub" -> user = json.getText();
                    case "exp" -> expires = json.getValueAsLong();
                    case "mark" -> mark = Optional.of(json.getText());
                    default -> json.skipChildren();
                }
            }
        }
        return user.isEmpty() ? Optional.empty() : Optional.of(new Claims(user, expires, mark));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
