package dev.pharos.server.storage.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.storage.StorageSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PostgresqlAddressTest {
    private static DatabaseAddress of(String rest) {
        return DatabaseAddress.of(
                new StorageSettings.Database("jdbc:postgresql://" + rest, "u", "p"));
    }

    @Test
    void namesTheParametersThatWereCopiedFromMysql() {
        assertThat(
                        of("db/nacos?useSSL=false&socketTimeout=3000"
                                        + "&connectTimeout=10&tcpKeepAlive=true")
                                .ignored())
                .containsExactly(
                        "socketTimeout=3000 (which means seconds in PostgreSQL)", "useSSL");
    }

    @Test
    void quotesSchemas() {
        assertThat(of("db/nacos?currentSchema=Team-A,%22B%22,x;y").selectSchema())
                .containsExactly("SET LOCAL search_path = \"team-a\", \"B\", \"x;y\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db:port/nacos?password=secret",
                "db/nacos&password=secret",
                "u:secret@db:5432/nacos",
                "db/nacos?password=secret%"
            })
    void refusesAnInvalidUrlWithoutShowingItsPassword(String rest) {
        assertThatThrownBy(() -> of(rest))
                .hasMessageContaining("is invalid")
                .hasMessageNotContaining("secret");
    }
}
