package dev.pharos.testkit.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Signals;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real OpenID Connect provider on loopback: the npm package {@code oidc-provider}. The test knows
 * its key, and can therefore also sign wrong tokens.
 */
public final class TestProvider implements AutoCloseable {
    public static final String SECRET = "a+secret/with:signs";
    public static final String PREFIX = "nacos.core.auth.plugin.oidc.";

    private final Path console;
    private final List<String> callbacks;
    private final int port = FreePorts.forNode();
    private RSAKey key = newKey();
    private Process process;

    /**
     * Starts the provider.
     *
     * @param console the folder of the web console, with its installed packages
     * @param consoles the addresses of the consoles that may use the provider
     */
    public TestProvider(Path console, String... consoles) throws IOException {
        this.console = console;
        this.callbacks = Stream.of(consoles).map(one -> one + "v1/auth/oidc/callback").toList();
        this.process = launch(0);
    }

    private Process launch(int aheadSeconds) throws IOException {
        Map<String, Object> options =
                Map.of(
                        "port",
                        port,
                        "jwks",
                        new JWKSet(key).toJSONObject(false),
                        "secret",
                        SECRET,
                        "callbacks",
                        callbacks,
                        "aheadSeconds",
                        aheadSeconds);

        Process started =
                new ProcessBuilder(
                                "node", "tests/provider.js", JSONObjectUtils.toJSONString(options))
                        .directory(console.toFile())
                        .redirectErrorStream(true)
                        .start();
        StringBuilder output = new StringBuilder();
        for (String line = ""; !line.equals("listening"); ) {
            line = started.inputReader().readLine();
            if (line == null) {
                throw new IOException("the provider has not started: " + output);
            }
            output.append(line).append('\n');
        }
        return started;
    }

    /** Restarts the provider with a new key, and with a clock that is ahead by this time. */
    public void restart(int aheadSeconds) throws IOException {
        kill();
        key = newKey();
        process = launch(aheadSeconds);
    }

    public static RSAKey newKey() {
        try {
            return new RSAKeyGenerator(RSAKeyGenerator.MIN_KEY_SIZE_BITS)
                    .keyIDFromThumbprint(true)
                    .generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    public RSAKey key() {
        return key;
    }

    public String issuer() {
        return "http://127.0.0.1:" + port;
    }

    /**
     * Returns the settings that a Nacos would need for a provider. The caller may change the map.
     */
    public static Map<String, String> settings(String issuer) {
        return new HashMap<>(
                Map.of(
                        "nacos.core.auth.system.type",
                        "oidc",
                        PREFIX + "issuer-uri",
                        issuer,
                        PREFIX + "client-id",
                        "pharos",
                        PREFIX + "client-secret",
                        SECRET));
    }

    /** Returns the claims of a valid token. */
    public JWTClaimsSet.Builder claims(String subject, String... roles) {
        long now = Instant.now().getEpochSecond();
        return new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience("pharos")
                .subject(subject)
                .claim("iat", now)
                .claim("exp", now + Duration.ofHours(1).toSeconds())
                .claim("roles", List.of(roles));
    }

    public String sign(JWTClaimsSet.Builder claims) throws JOSEException {
        var jwt =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                        claims.build());
        jwt.sign(new RSASSASigner(key));
        return jwt.serialize();
    }

    /**
     * Gets a token for the program {@code shop} with its client credentials. It has the role {@code
     * developers}.
     */
    public String programToken() throws IOException, InterruptedException {
        String form =
                "grant_type=client_credentials&client_id=shop&client_secret="
                        + URLEncoder.encode(SECRET, StandardCharsets.UTF_8);
        String body = TestHttp.sendOnce(post(URI.create(issuer() + "/token"), form)).body();
        return Json.parse(body).text("access_token").orElseThrow(() -> new IOException(body));
    }

    /**
     * Logs in at the provider's page as a browser would. Returns the query string for the callback.
     */
    public String logIn(String page, String subject, String claims)
            throws IOException, InterruptedException {
        Map<String, String> cookies = new HashMap<>();
        URI form = follow(HttpRequest.newBuilder(URI.create(page)), cookies);
        URI resume =
                follow(
                        post(
                                form,
                                "username="
                                        + subject
                                        + "&claims="
                                        + URLEncoder.encode(claims, StandardCharsets.UTF_8)),
                        cookies);
        return follow(HttpRequest.newBuilder(resume), cookies).getRawQuery();
    }

    private static URI follow(HttpRequest.Builder request, Map<String, String> cookies)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                TestHttp.sendOnce(request.header("Cookie", String.join("; ", cookies.values())));
        response.headers()
                .allValues("Set-Cookie")
                .forEach(cookie -> cookies.put(cookie.split("=", 2)[0], cookie.split(";", 2)[0]));
        return response.uri()
                .resolve(
                        response.headers()
                                .firstValue("Location")
                                .orElseThrow(() -> new IOException(response.body())));
    }

    private static HttpRequest.Builder post(URI address, String form) {
        return HttpRequest.newBuilder(address)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    @Override
    public void close() {
        kill();
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Suspends the provider with SIGSTOP. It then accepts connections, but does not answer. */
    public void freeze() {
        Signals.freeze(process.pid());
    }
}
