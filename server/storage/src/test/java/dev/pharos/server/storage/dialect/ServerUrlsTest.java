package dev.pharos.server.storage.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.storage.StorageSettings.Database;
import java.util.List;
import org.junit.jupiter.api.Test;

/** URLs with several hosts. */
final class ServerUrlsTest {
    private static List<String> split(String url) {
        return ServerUrls.split(List.of(new Database(url, "", ""))).stream()
                .map(Database::url)
                .toList();
    }

    @Test
    void givesEachHostTheRestOfTheUrl() {
        assertThat(split("jdbc:postgresql://a,[::1]:5433/nacos?currentSchema=x,y"))
                .containsExactly(
                        "jdbc:postgresql://a/nacos?currentSchema=x,y",
                        "jdbc:postgresql://[::1]:5433/nacos?currentSchema=x,y");
        assertThat(split("jdbc:mysql://address=(host=a)(x=1,2),address=(host=b)/nacos"))
                .containsExactly(
                        "jdbc:mysql://address=(host=a)(x=1,2)/nacos",
                        "jdbc:mysql://address=(host=b)/nacos");
    }

    @Test
    void keepsOtherUrls() {
        for (String url :
                List.of(
                        "jdbc:postgresql:nacos",
                        "jdbc:mysql:///nacos",
                        "jdbc:mysql://,/nacos",
                        "jdbc:mysql://address=(host=a)(key=file:/a,b)/nacos")) {
            assertThat(split(url)).containsExactly(url);
        }
    }
}
