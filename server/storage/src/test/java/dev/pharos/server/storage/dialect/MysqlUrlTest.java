package dev.pharos.server.storage.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.spi.finding.FindingKind;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** URLs that operators have written for the driver of MySQL. */
final class MysqlUrlTest {
    private static final String BASE = "jdbc:mysql://127.0.0.1:3306/nacos";

    @Test
    void acceptsTheUrlsOfNacos() {
        MysqlUrl url =
                MysqlUrl.of(
                        BASE
                                + "?characterEncoding=utf8&connectTimeout=1500&socketTimeout=2500"
                                + "&autoReconnect=true&useUnicode=true&useSSL=false"
                                + "&serverTimezone=UTC&allowPublicKeyRetrieval=true");

        assertThat(url.url()).isEqualTo("jdbc:mariadb://127.0.0.1:3306/nacos");
        assertThat(url.parameters())
                .isEqualTo(
                        Map.of(
                                "connectTimeout", "1500",
                                "socketTimeout", "2500",
                                "sslMode", "disable",
                                "allowPublicKeyRetrieval", "true"));
        assertThat(url.ignored()).isEmpty();
    }

    @Test
    void hasDefaultsThatEveryServerAccepts() {
        assertThat(MysqlUrl.of(" " + BASE + " ").parameters())
                .isEqualTo(
                        Map.of(
                                "connectTimeout", "1000",
                                "socketTimeout", "3000",
                                "allowPublicKeyRetrieval", "true"));
    }

    /** A dash is a missing parameter. Each row applies to all combinations of its values. */
    @ParameterizedTest
    @CsvSource({
        "false, - true false, - true false, disable",
        "- true, - true false, true, verify-ca",
        "- true, true, - false, trust",
        "- true, - false, - false, ''"
    })
    void translatesEveryCombinationOfModeAndFlags(
            String uses, String requires, String verifies, String expected) {
        for (String use : spellings("useSSL", uses)) {
            for (String require : spellings("requireSSL", requires)) {
                for (String verify : spellings("verifyServerCertificate", verifies)) {
                    String flags = use + require + verify;
                    assertThat(mode(flags)).as(flags).isEqualTo(expected);
                    assertThat(
                                    List.of(
                                            "DISABLED",
                                            "Preferred",
                                            "required",
                                            "VERIFY_CA ",
                                            "VERIFY_IDENTITY"))
                            .as(flags)
                            .map(name -> mode("sslMode=" + name + flags))
                            .containsExactly("disable", "", "trust", "verify-ca", "verify-full");
                }
            }
        }
    }

    private static List<String> spellings(String name, String values) {
        return Stream.of(values.replace("true", "true YES").replace("false", "False no").split(" "))
                .map(value -> value.equals("-") ? "" : "&" + name + "=" + value)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tlsVersions=TLSv1, TLSv1.2,TLSv1.3 | enabledSslProtocolSuites | TLSv1.2,TLSv1.3",
                "enabledTLSProtocols=TLSv1.2 | enabledSslProtocolSuites | TLSv1.2",
                "tlsVersions=TLSv1.3&enabledTLSProtocols=TLSv1.2 |"
                        + " enabledSslProtocolSuites | TLSv1.3",
                "tlsCiphersuites=X,TLS_AES_128_GCM_SHA256 | enabledSslCipherSuites |"
                        + " TLS_AES_128_GCM_SHA256",
                "enabledSSLCipherSuites=TLS_AES_128_GCM_SHA256 | enabledSslCipherSuites |"
                        + " TLS_AES_128_GCM_SHA256",
                "fallbackToSystemTrustStore=no | fallbackToSystemTrustStore | false",
                "fallbackToSystemKeyStore=YES | fallbackToSystemKeyStore | true",
                "clientCertificateKeyStoreUrl=file:/a | keyStore | file:/a",
                "clientCertificateKeyStoreType=JKS | keyStoreType | JKS",
                "trustCertificateKeyStoreType=PKCS12 | trustStoreType | PKCS12",
                "trustCertificateKeyStoreUrl= | trustStore |"
            })
    void translatesTheOtherTlsParameters(String written, String name, String value) {
        MysqlUrl url = MysqlUrl.of(BASE + "?" + written);
        assertThat(url.parameters().getProperty(name)).isEqualTo(value);
        assertThat(url.ignored()).isEmpty();
    }

    @Test
    void namesTlsParametersWithUnusableValues() {
        for (String written : List.of("tlsVersions=TLSv1", "tlsCiphersuites=X")) {
            assertThat(MysqlUrl.of(BASE + "?" + written).ignored()).containsExactly(written);
        }
    }

    @Test
    void keepsTheProtectionOfAMistypedFlag() {
        assertThat(MysqlUrl.of(BASE + "?requireSSL=1").parameters())
                .containsEntry("sslMode", "trust");
        assertThat(MysqlUrl.of(BASE + "?verifyServerCertificate=1").parameters())
                .containsEntry("sslMode", "verify-ca");
    }

    @Test
    void readsTlsParametersBesideTheHost() {
        String host = "jdbc:mysql://address=(host=db)(requireSSL=true)";
        MysqlUrl url = MysqlUrl.of(host + "/nacos?requireSSL=false");
        assertThat(url.parameters()).containsEntry("sslMode", "trust");
        assertThat(url.url()).isEqualTo("jdbc:mariadb://address=(host=db)/nacos");
        assertThat(MysqlUrl.of(host + ",other/nacos").ignored()).containsExactly("requireSSL");
    }

    @Test
    void ignoresTheCaseOfNames() {
        assertThat(mode("sslmode=REQUIRED")).isEqualTo("trust");
        assertThat(MysqlUrl.of(BASE + "?SOCKETTIMEOUT=7").parameters())
                .containsEntry("socketTimeout", "7");
    }

    @Test
    void decodesWhatIsEncoded() {
        assertThat(List.of("a%26b", "a+b", "100%"))
                .map(
                        text ->
                                MysqlUrl.of(BASE + "?trustCertificateKeyStorePassword=" + text)
                                        .parameters()
                                        .getProperty("trustStorePassword"))
                .containsExactly("a&b", "a+b", "100%");
    }

    @Test
    void readsTheTimeZone() {
        assertThat(List.of("Asia/Shanghai", "Asia%2FShanghai", "GMT%2B8", "GMT+8:00", "CTT"))
                .map(name -> MysqlUrl.of(BASE + "?serverTimezone=" + name).zone().orElseThrow())
                .allMatch(
                        zone ->
                                zone.getRules()
                                        .getOffset(Instant.EPOCH)
                                        .equals(ZoneOffset.ofHours(8)));
        assertThat(MysqlUrl.of(BASE + "?connectionTimeZone=UTC").zone()).contains(ZoneId.of("UTC"));
        assertThat(MysqlUrl.of(BASE + "?connectionTimeZone=SERVER").zone()).isEmpty();
        assertThat(MysqlUrl.of(BASE + "?serverTimezone=Moon").ignored())
                .containsExactly("serverTimezone=Moon");
    }

    private static String mode(String parameter) {
        return MysqlUrl.of(BASE + "?" + parameter).parameters().getProperty("sslMode", "");
    }

    @Test
    void translatesTheNamesOfCertificates() {
        MysqlUrl url =
                MysqlUrl.of(
                        BASE
                                + "?trustCertificateKeyStoreUrl=file:/ca.jks"
                                + "&clientCertificateKeyStorePassword=a%20b=c");
        assertThat(url.parameters())
                .contains(
                        Map.entry("trustStore", "file:/ca.jks"),
                        Map.entry("keyStorePassword", "a b=c"));
        assertThat(url.ignored()).isEmpty();
    }

    @Test
    void knowsServersOnThisMachine() {
        assertThat(List.of("localhost", "127.0.0.1:3306", "[::1]:3306", ""))
                .allMatch(host -> MysqlUrl.of("jdbc:mysql://" + host + "/nacos").isLocal());
        assertThat(List.of("10.0.0.5", "localhost.example:3306", "127.0.0.1:3306,10.0.0.5:3306"))
                .noneMatch(host -> MysqlUrl.of("jdbc:mysql://" + host + "/nacos").isLocal());
    }

    @Test
    void namesParametersWithoutAMeaning() {
        assertThat(MysqlUrl.of(BASE + "?&logger=x&profileSQL&connectTimeout=1").ignored())
                .isEqualTo(List.of("logger", "profileSQL"));
    }

    @Test
    void refusesOtherDatabases() {
        assertThatThrownBy(() -> MysqlUrl.of("jdbc:postgresql://127.0.0.1/nacos?password=s3"))
                .hasMessageNotContaining("s3")
                .hasMessageContaining("expected: a URL that begins with jdbc:mysql://");
        assertThatThrownBy(() -> MysqlUrl.of("jdbc:oracle:thin:app/s3@db"))
                .hasMessageStartingWith("jdbc:oracle… (expected");
    }

    @Test
    void pointsFromAUrlWithSeveralServersToSeveralUrls() {
        assertThatThrownBy(() -> MysqlUrl.of("jdbc:mysql:loadbalance://a,b/nacos?password=x1"))
                .hasMessageContaining("db.num=2")
                .hasMessageNotContaining("x1");
    }

    @Test
    void masksAPasswordInAnInvalidZone() {
        assertThat(
                        MysqlUrl.of("jdbc:mysql://db/nacos?serverTimezone=UTC?password=s3cret")
                                .ignored())
                .containsExactly("serverTimezone=UTC?password=******");
    }

    @Test
    void namesTheRemedyForAnUnknownAuthenticationPlugin() {
        SQLException explained =
                SqlErrors.explainLogin(new SQLException("sha256_password", "08004", 1251));
        assertThat(explained.getMessage()).contains("sha256_password", "caching_sha2_password");
        assertThat(SqlErrors.findingOf(explained)).isEqualTo(FindingKind.DATABASE_DENIED);
    }
}
