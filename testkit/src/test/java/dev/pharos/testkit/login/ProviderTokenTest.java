package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.pharos.testkit.client.GrpcTestClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs send the JWT of a real provider. Each wrong token differs from a valid token in one
 * point.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProviderTokenTest {
    private TestProvider provider;
    private LoginSite site;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        provider = LoginSite.provider(LoginSite.CONSOLE);
        site = LoginSite.start(folder, provider);
        site.createToken("holder", "developers", "");
        site.grant("developers", "rw");
    }

    @AfterAll
    void stop() {
        if (site != null) {
            site.close();
            provider.close();
        }
    }

    private JWTClaimsSet.Builder valid() {
        return provider.claims("billing", "developers");
    }

    private String publish(JWTClaimsSet.Builder claims) throws Exception {
        return site.publish(provider.sign(claims));
    }

    private String publish(JWSHeader.Builder header, JWSSigner signer) throws Exception {
        var jwt = new SignedJWT(header.keyID(provider.key().getKeyID()).build(), valid().build());
        jwt.sign(signer);
        return site.publish(jwt.serialize());
    }

    @Test
    void acceptsAProgramOverHttpAndGrpc() throws Exception {
        try (GrpcTestClient client = site.connect(provider.programToken())) {
            assertThat(LoginSite.subscribe(client)).contains("\"resultCode\":200");
            client.useToken(provider.sign(valid().audience("other")));
            assertThat(LoginSite.subscribe(client)).contains("403", "aud claim");
        }
        assertThat(site.publish(provider.programToken())).isEqualTo("true");
        assertThat(site.audit()).contains("\"user\":\"OIDC_shop\"");
    }

    @Test
    void checksTheSignature() throws Exception {
        var stranger = new RSASSASigner(TestProvider.newKey());
        await().untilAsserted(
                        () ->
                                assertThat(
                                                publish(
                                                        new JWSHeader.Builder(JWSAlgorithm.RS256),
                                                        stranger))
                                        .contains("Invalid signature"));
    }

    @Test
    void checksTheAlgorithmAndTheType() throws Exception {
        var signer = new RSASSASigner(provider.key());
        assertThat(publish(new JWSHeader.Builder(JWSAlgorithm.PS512), signer)).isEqualTo("true");
        assertThat(site.publish(new PlainJWT(valid().build()).serialize()))
                .contains("signed with RSA or ECDSA");
        assertThat(
                        publish(
                                new JWSHeader.Builder(JWSAlgorithm.HS256),
                                new MACSigner(provider.key().toPublicKey().getEncoded())))
                .contains("signed with RSA or ECDSA");
        var logout =
                new JWSHeader.Builder(JWSAlgorithm.RS256).type(new JOSEObjectType("logout+jwt"));
        await().untilAsserted(
                        () ->
                                assertThat(publish(logout, signer))
                                        .contains("not accepted", "logout+jwt"));
    }

    @Test
    void checksTheIssuer() throws Exception {
        assertThat(publish(valid().issuer(provider.issuer() + "/other"))).contains("iss claim");
    }

    @Test
    void checksTheAudience() throws Exception {
        assertThat(publish(valid().audience("other").claim("azp", "other"))).contains("aud claim");
        assertThat(publish(valid().audience("account").claim("azp", "pharos"))).isEqualTo("true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"iss", "aud", "sub", "exp", "iat"})
    void requiresTheClaim(String claim) throws Exception {
        assertThat(publish(valid().claim(claim, null)))
                .containsPattern("missing required.{1,11}" + claim);
        assertThat(publish(valid().claim(claim, null).serializeNullClaims(true)))
                .containsPattern("missing required.{1,11}" + claim);
    }

    @Test
    void checksTheTimesAlsoOfACachedToken() throws Exception {
        long now = Instant.now().getEpochSecond();
        assertThat(publish(valid().claim("nbf", now + 3600))).contains("before use time");
        assertThat(publish(valid().claim("exp", now - 61))).contains("Expired JWT");
        String ending =
                await().until(
                                () ->
                                        provider.sign(
                                                valid().claim(
                                                                "exp",
                                                                Instant.now().getEpochSecond()
                                                                        - 57)),
                                token -> site.rights(token).contains("OIDC_billing"));
        await().untilAsserted(() -> assertThat(site.rights(ending)).contains("Expired JWT"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "e30.e30.e30",
                "bnVsbA.e30.e30",
                "eyJhbGciOiJSUzI1NiJ9.bnVsbA.e30",
                "eyJhbGciOm51bGx9..",
                "a.b",
                "...."
            })
    void refusesAMalformedToken(String token) {
        assertThat(site.send(token, "GET", "/v3/console/ops/rights").statusCode()).isEqualTo(403);
    }

    @Test
    void givesEachTokenOnlyItsOwnRoles() throws Exception {
        String strong = provider.sign(provider.claims("mixed", "developers"));
        String weak = provider.sign(provider.claims("mixed", "ROLE_ADMIN"));
        for (int i = 0; i < 2; i++) {
            assertThat(site.publish(strong)).isEqualTo("true");
            assertThat(site.publish(weak)).contains("no permission");
        }
    }

    @Test
    void findsRolesWhereNacosFindsThem() throws Exception {
        Map<String, Object> nested = Map.of("roles", List.of("developers"));
        List<String> many =
                Stream.concat(
                                Stream.of("developers"),
                                IntStream.range(0, 200).mapToObj(i -> "g" + i))
                        .toList();
        assertThat(publish(valid().claim("roles", null).claim("realm_access", nested)))
                .isEqualTo("true");
        assertThat(
                        publish(
                                valid().claim("roles", null)
                                        .claim("resource_access", Map.of("pharos", nested))))
                .isEqualTo("true");
        assertThat(publish(valid().claim("roles", null).claim("groups", many))).isEqualTo("true");
        assertThat(publish(valid().claim("roles", List.of()).claim("groups", many)))
                .contains("no permission");
    }

    @Test
    void mapsRolesAndPassesAProtectionWhileLoginsAreOff() throws Exception {
        try (LoginSite open =
                LoginSite.start(
                        folder,
                        provider,
                        LoginSite.ENFORCED,
                        "false",
                        "pharos.auth.oidc.roles",
                        "pipelines:/ci; other:x")) {
            open.createToken("holder", "pipelines", "");
            open.grant("pipelines", "rw");
            open.asAdmin(
                    "PUT",
                    "/v3/admin/ops/namespace/protection",
                    "namespaceId",
                    "public",
                    "exemptRoles",
                    "pipelines");
            assertThat(open.publish(provider.sign(provider.claims("ci", "/ci")))).isEqualTo("true");
            assertThat(open.publish(provider.sign(provider.claims("ci", "pipelines"))))
                    .contains("is protected");
        }
    }
}
