package dev.pharos.server.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DatabaseUrlsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://root:s3@db/nacos",
                "jdbc:mysql://root:123/s3@db/nacos",
                "jdbc:mysql://(host=db,password=s3)/nacos",
                "jdbc:oracle:thin:app/s3@db",
                "sslMode=VERIFY_CA&trustCertificateKeyStorePassword=s3",
                "${DB_URL:jdbc:postgresql://db/nacos?password=s3}",
                "${DB_URL:jdbc:postgresql://root:s3@db/nacos}",
                "jdbc:postgresql://db/nacos?password=${DB_PASSWORD:s3}"
            })
    void hidesThePassword(String url) {
        assertThat(DatabaseUrls.masked(url)).doesNotContain("s3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://${HOST:db}:${PORT:3306}/nacos?user=me@corp",
                "jdbc:mysql://db/na@cos?serverTimezone=Asia/Shanghai",
                "jdbc:postgresql://a:5432,[::1]/nacos?user=me@corp&sslkey=/etc/key",
                "jdbc:postgresql://db/nacos?password=${DB_PASSWORD}&ssl=true",
                "nacos@corp"
            })
    void keepsAValueWithoutAPassword(String url) {
        assertThat(DatabaseUrls.masked(url)).isEqualTo(url);
    }
}
