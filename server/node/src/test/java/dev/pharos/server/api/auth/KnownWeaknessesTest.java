package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.auth.TokenSigner;
import dev.pharos.server.auth.TokenSigner.Claims;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ways around the login that releases of Nacos had. */
final class KnownWeaknessesTest {
    private static final String GUARDED = "/v1/cs/configs?dataId=d&group=g";
    private static final String PUBLISHED =
            "SecretKey012345678901234567890123456789012345678901234567890123456789";
    private static final long IN_YEARS = 4_000_000_000L;

    private final RunningNode node;
    private String admin = "";

    KnownWeaknessesTest() throws Exception {
        node =
                new RunningNode(
                        Settings.standard()
                                .with(SettingKeys.AUTH_CLIENTS, true)
                                .with(SettingKeys.IDENTITY_KEY, "serverIdentity")
                                .with(SettingKeys.IDENTITY_VALUE, "security")
                                .with(SettingKeys.TOKEN_KEY, PUBLISHED));
    }

    @BeforeEach
    void createAdmin() throws Exception {
        admin = node.admin();
        assertThat(node.status("GET", GUARDED, "accessToken", admin)).isEqualTo(404);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void acceptsNoTokenOfAPublishedKey() throws Exception {
        Claims claims = new Claims("nacos", IN_YEARS, Optional.empty());
        for (byte[] key :
                new byte[][] {
                    PUBLISHED.getBytes(UTF_8),
                    Base64.getMimeDecoder().decode(PUBLISHED + "A=="),
                    "ThisIsMyCustomSecretKey012345678".getBytes(UTF_8)
                }) {
            assertThat(
                            node.status(
                                    "GET",
                                    GUARDED,
                                    "accessToken",
                                    new TokenSigner(key).sign(claims)))
                    .isEqualTo(403);
        }
    }

    @Test
    void acceptsNoTokenWithoutASignature() throws Exception {
        String header = encoded("{\"alg\":\"none\"}");
        String claims = encoded("{\"sub\":\"nacos\",\"exp\":" + IN_YEARS + "}");
        for (String token : new String[] {header + "." + claims + ".", header + "." + claims}) {
            assertThat(node.status("GET", GUARDED, "accessToken", token)).isEqualTo(403);
        }
        String changed = admin.substring(0, admin.length() - 2) + "AA";
        assertThat(node.status("GET", GUARDED, "accessToken", changed)).isEqualTo(403);
    }

    @Test
    void trustsNeitherUserAgentsNorPublishedIdentities() throws Exception {
        assertThat(node.status("GET", GUARDED, "User-Agent", "Nacos-Server")).isEqualTo(403);
        assertThat(node.status("GET", GUARDED, "serverIdentity", "security")).isEqualTo(403);
    }

    @Test
    void hasNoDefaultPasswordAndCreatesOneAdministrator() throws Exception {
        String login = "username=nacos&password=nacos";
        assertThat(node.ask("POST", "/v1/auth/login", login).statusCode()).isEqualTo(403);
        for (String path : new String[] {"/v1/auth/users/admin", "/v3/auth/user/admin"}) {
            assertThat(node.ask("POST", path, "password=mine").body()).contains("\"code\":409");
        }
        assertThat(node.ask("POST", "/v1/auth/login", "username=nacos&password=mine").statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/cs/configs/?dataId=d&group=g",
                "//v1/cs/configs?dataId=d&group=g",
                "/v1/cs//configs?dataId=d&group=g",
                "/v1/cs/configs;x=1?dataId=d&group=g",
                "/v1/cs/%63onfigs?dataId=d&group=g",
                "/v1/auth/login/../../cs/configs?dataId=d&group=g",
                "/v1/auth/login/%2e%2e/%2e%2e/cs/configs?dataId=d&group=g",
                "/V1/CS/CONFIGS?dataId=d&group=g"
            })
    void getsNoAnswerBySpellingAPathOtherwise(String path) throws Exception {
        node.ask("POST", "/v1/cs/configs", "dataId=d&group=g&content=x", "accessToken", admin);
        HttpResponse<String> response = node.ask("GET", path, "");
        assertThat(response.statusCode()).isIn(400, 403, 404);
        assertThat(response.body()).isNotEqualTo("x");
    }

    /** Nacos ran SQL, and fetched URLs, for anybody. */
    @Test
    void runsNoSqlAndFetchesNothing() throws Exception {
        String sql = "/v1/cs/ops/derby?sql=select%201";
        assertThat(node.status("GET", sql)).isEqualTo(403);
        assertThat(node.ask("GET", sql, "", "accessToken", admin).body()).contains("\"code\":500");
        assertThat(node.status("GET", "/v3/console/ai/mcp/importToolsFromMcp")).isEqualTo(501);
    }

    @Test
    void makesGuessingSlow() throws Exception {
        String guess = "username=nacos&password=wrong";
        for (int i = 0; i < 5; i++) {
            assertThat(node.ask("POST", "/v1/auth/login", guess).body()).contains("wrong password");
        }
        await("a guess soon enough after the last one")
                .until(
                        () -> node.ask("POST", "/v1/auth/login", guess).body(),
                        seen -> seen.contains("try again in"));
    }

    @Test
    void countsGuessesThatArriveAtTheSameTime() throws Exception {
        List<String> answers = loginsAtOnce("wrong");
        assertThat(answers)
                .filteredOn(text -> text.contains("wrong password"))
                .hasSizeBetween(1, 20);
        assertThat(answers).filteredOn(text -> text.contains("try again in")).isNotEmpty();
    }

    @Test
    void letsAllProgramsOfAMachineLogInAtTheSameTime() throws Exception {
        assertThat(loginsAtOnce("s3cret%20%C3%A4")).allMatch(text -> text.contains("accessToken"));
    }

    private List<String> loginsAtOnce(String password) throws Exception {
        String login = "username=nacos&password=" + password;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<String>> calls =
                    Collections.nCopies(40, () -> node.ask("POST", "/v1/auth/login", login).body());
            List<String> answers = new ArrayList<>();
            for (Future<String> response : threads.invokeAll(calls)) {
                answers.add(response.get());
            }
            return answers;
        }
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
    }
}
