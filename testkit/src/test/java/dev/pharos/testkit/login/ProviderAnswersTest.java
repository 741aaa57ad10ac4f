package dev.pharos.testkit.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.cluster.TestCertificate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signs in at a provider whose answers the test chooses. JSON is written with single quotes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProviderAnswersTest {
    private static final String ADMIN = "\"isAdmin\":true";
    private static final String UNREADABLE = "sso-claim-unreadable";

    private final RSAKey key = TestProvider.newKey();
    private final Map<String, HttpHandler> answers = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The number of endless answers that the node is still reading. */
    private final AtomicInteger open = new AtomicInteger();

    private HttpServer server;
    private String issuer;
    private LoginSite site;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext(
                "/",
                call ->
                        answers.getOrDefault(
                                        call.getRequestURI().getPath(),
                                        json(400, "{'error':'invalid_grant'}"))
                                .handle(call));
        issuer = "http://127.0.0.1:" + server.getAddress().getPort();
        answers.put("/keys", json(200, new JWKSet(key).toString()));
        answers.put(
                "/.well-known/openid-configuration",
                json(
                        200,
                        """
                        {'issuer':'@','jwks_uri':'@/keys','authorization_endpoint':'@/login',
                         'token_endpoint':'@/token','userinfo_endpoint':'@/userinfo',
                         'response_types_supported':['code'],'subject_types_supported':['public']}
                        """
                                .replace("@", issuer)));
        server.start();
        site = LoginSite.start(folder, TestProvider.settings(issuer));
        for (String role : List.of("shop", "off")) {
            site.createToken(role, role, "");
            site.asAdmin(
                    "POST",
                    "/v3/auth/permission",
                    "role",
                    role,
                    "resource",
                    role + ":*:*",
                    "action",
                    "r");
        }
    }

    @AfterAll
    void stop() {
        site.close();
        server.stop(0);
        threads.shutdownNow();
    }

    private static HttpHandler json(int status, String body) {
        return bytes(status, body.replace('\'', '"').getBytes(UTF_8));
    }

    private static HttpHandler bytes(int status, byte[] body) {
        return call -> {
            try (call) {
                call.getResponseHeaders().set("Content-Type", "application/json");
                call.sendResponseHeaders(status, body.length);
                call.getResponseBody().write(body);
            }
        };
    }

    /** Returns an answer that sends spaces until the node closes the connection. */
    @SuppressWarnings("checkstyle:sleep") // The pause makes the answer slow.
    private HttpHandler endless(int bytesAtOnce, Duration pause) {
        return call -> {
            open.incrementAndGet();
            try (call) {
                call.sendResponseHeaders(200, 0);
                while (!Thread.currentThread().isInterrupted()) {
                    call.getResponseBody().write(" ".repeat(bytesAtOnce).getBytes(UTF_8));
                    call.getResponseBody().flush();
                    LockSupport.parkNanos(pause.toNanos());
                }
            } finally {
                open.decrementAndGet();
            }
        };
    }

    /** Returns 100 MB of spaces in 100 KB. */
    private static HttpHandler compressed() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(" ".repeat(1 << 20).getBytes(UTF_8));
        }
        var all = new ByteArrayOutputStream();
        for (int i = 0; i < 100; i++) {
            packed.writeTo(all);
        }
        return call -> {
            call.getResponseHeaders().set("Content-Encoding", "gzip");
            bytes(200, all.toByteArray()).handle(call);
        };
    }

    private String jwt(String subject, String nonce, String claims) throws Exception {
        long now = Instant.now().getEpochSecond();
        JWTClaimsSet all =
                new JWTClaimsSet.Builder(JWTClaimsSet.parse("{" + claims.replace('\'', '"') + "}"))
                        .issuer(issuer)
                        .audience("pharos")
                        .subject(subject)
                        .claim("nonce", nonce)
                        .claim("iat", now)
                        .claim("exp", now + 3600)
                        .build();
        var jwt = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), all);
        jwt.sign(new RSASSASigner(key));
        return jwt.serialize();
    }

    private static String asked(JsonObject begun, String name) {
        return URLUtils.parseParameters(URI.create(begun.text("page", "")).getRawQuery())
                .get(name)
                .getFirst();
    }

    private JsonObject finish(JsonObject begun) {
        return site.finish(begun, "code=c&state=" + asked(begun, "state"));
    }

    private JsonObject signIn(String subject, String claims, HttpHandler userInfo)
            throws Exception {
        JsonObject begun = site.begin();
        String tokens = "{'access_token':'opaque','token_type':'Bearer','id_token':'%s'}";
        answers.put(
                "/token", json(200, tokens.formatted(jwt(subject, asked(begun, "nonce"), claims))));
        answers.put("/userinfo", userInfo);
        return finish(begun);
    }

    private JsonObject signIn(String subject, String claims, String userInfo) throws Exception {
        return signIn(subject, claims, json(200, "{'sub':'" + subject + "'" + userInfo + "}"));
    }

    private String rights(JsonObject session) {
        return site.rights(
                session.text("accessToken").orElseThrow(() -> new AssertionError(session.json())));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
"""
Keycloak | 'realm_access':{'roles':['nacos-admin','shop']}
Keycloak client | 'resource_access':{'pharos':{'roles':['nacos-admin','shop']}}
Casdoor | 'roles':[{'name':'nacos-admin'},{'name':'shop'},{'name':'off','isEnabled':false}]
Zitadel | 'urn:zitadel:iam:org:project:roles':{'nacos-admin':{'1':'a'},'shop':{'1':'a'}}
Zitadel list | 'roles':[{'nacos-admin':{'1':'a'}},{'shop':{'1':'a'}}]
Okta | 'groups':['nacos-admin','shop']
Entra ID | 'roles':['nacos-admin','shop'],'_claim_names':{'groups':'src1'}
""")
    void readsTheRolesOf(String provider, String claims) throws Exception {
        for (String rights :
                List.of(
                        rights(signIn(provider + " in a token", claims, "")),
                        rights(signIn(provider + " in UserInfo", "", "," + claims)),
                        site.rights(jwt(provider + " as a program", "", claims)))) {
            assertThat(rights).contains(ADMIN, "shop:*:*").doesNotContain("off:*:*");
        }
    }

    @Test
    void readsAClaimThatIsNamedLikeAnAddress(@TempDir Path folder) throws Exception {
        Map<String, String> settings = TestProvider.settings(issuer);
        settings.put(TestProvider.PREFIX + "roles-claim", "https://example.org/roles");
        String token = jwt("auth0|1", "", "'https://example.org/roles':['nacos-admin']");
        try (LoginSite other = LoginSite.start(folder, settings)) {
            await().untilAsserted(() -> assertThat(other.rights(token)).contains(ADMIN));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
"""
roles  | 'roles':[{'id':7}]
roles  | 'roles':true
roles  | 'roles':{'pharos':{'roles':['a']}}
roles  | 'roles':7,'groups':['other']
groups | '_claim_names':{'groups':'src1'}
groups | 'hasgroups':true
""")
    void namesAnUnreadableClaimAndKeepsTheRoles(String claim, String claims) throws Exception {
        String subject = UUID.randomUUID().toString();
        JsonObject session = signIn(subject, "'roles':'nacos-admin'", "");
        assertThat(site.health()).doesNotContain(UNREADABLE);

        assertThat(signIn(subject, claims, "").text("failure", ""))
                .contains("cannot read roles from the claim '" + claim + "'");
        assertThat(site.health()).contains(UNREADABLE);
        assertThat(rights(session)).contains(ADMIN);
    }

    /** The issuer is wrong, and the node can see that only if it trusts the certificate. */
    @Test
    void trustsOnlyTheConfiguredCertificate(@TempDir Path folder) throws Exception {
        TestCertificate certificate = TestCertificate.in(folder, "provider");
        char[] password = TestCertificate.PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(certificate.store().toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer secure =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        secure.createContext("/", answers.get("/.well-known/openid-configuration"));
        secure.start();
        Map<String, String> settings =
                TestProvider.settings("https://127.0.0.1:" + secure.getAddress().getPort());
        try {
            try (LoginSite other = LoginSite.start(folder, settings)) {
                other.awaitFinding("sso-unreachable", "certification path");
            }
            settings.put("pharos.auth.oidc.trust-certificate", certificate.chain().toString());
            try (LoginSite other = LoginSite.start(folder, settings)) {
                other.awaitFinding("the provider calls itself " + issuer);
            }
        } finally {
            secure.stop(0);
        }
    }

    @Test
    void errorOfUserInfoChangesNoRoles() throws Exception {
        JsonObject session = signIn("ann", "", ",'roles':['nacos-admin']");
        for (HttpHandler error :
                List.of(
                        json(503, "{}"),
                        json(429, "{'error':'too_many_requests'}"),
                        json(401, "{'error':'invalid_token'}"),
                        json(302, "{'sub':'ann'}"),
                        json(200, "{'status':'error'}"),
                        json(200, "{'sub':'bob','roles':[]}"),
                        json(200, "<html>"),
                        json(200, "{'sub':'ann','a':" + "[".repeat(100_000)),
                        compressed(),
                        endless(1 << 16, Duration.ZERO))) {
            for (String claims : List.of("", "'groups':['less-important']")) {
                assertThat(signIn("ann", claims, error).text("failure", "")).contains("/userinfo");
                assertThat(rights(session)).contains(ADMIN);
            }
            // UserInfo cannot matter if the token has the configured claim, or the same roles.
            assertThat(rights(signIn("ann", "'groups':['nacos-admin']", error))).contains(ADMIN);
            assertThat(rights(signIn("bob", "'roles':['shop']", error))).contains("shop");
        }
        await().until(() -> open.get(), seen -> seen == 0);
    }

    @Test
    void limitsTheSizeTheTimeAndTheNumberOfAnswers() throws Exception {
        JsonObject begun = site.begin();
        answers.put("/token", endless(1 << 16, Duration.ZERO));
        assertThat(finish(begun).text("failure", "")).contains("/token", "larger than 256 KB");
        await().until(() -> open.get(), seen -> seen == 0);

        answers.put("/token", endless(1, Duration.ofMillis(100)));
        List<Future<String>> logins = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            logins.add(
                    threads.submit(
                            () ->
                                    site.curl
                                            .send(
                                                    "POST",
                                                    "/v1/auth/oidc/session",
                                                    "console",
                                                    LoginSite.CONSOLE,
                                                    "secret",
                                                    begun.text("secret", ""),
                                                    "response",
                                                    "code=c&state=" + asked(begun, "state"))
                                            .body()));
        }
        List<String> failures = new ArrayList<>();
        for (Future<String> login : logins) {
            failures.add(login.get());
        }
        assertThat(failures)
                .allMatch(one -> one.matches(".*(within 5 seconds|queue of single sign-on).*"))
                .anyMatch(one -> one.contains("queue of single sign-on"));
        await().until(() -> open.get(), seen -> seen == 0);
    }
}
