package dev.pharos.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.SettingSource.Kind;
import dev.pharos.server.storage.StorageSettings.Database;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings of an external database, as files of Nacos have them. */
final class DatabaseSettingsTest {
    private static final String URL = "jdbc:mysql://127.0.0.1:3306/nacos";

    private static LoadedSettings read(Map<String, String> file, String... more)
            throws SettingException {
        Map<String, String> all = new HashMap<>(file);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return LoadedSettings.of(
                List.of(new SettingSource(Phrase.of("in a file"), all, Kind.FILE)));
    }

    @Test
    void choosesMysqlInAClusterByTheNumberOfDatabases() throws SettingException {
        Map<String, String> file =
                Map.of(
                        "db.num", "1",
                        "db.url.0", URL,
                        "db.url.1", URL,
                        "db.user", "root",
                        "db.password", "123456");

        assertThat(read(file).database()).as("standalone").isEmpty();
        assertThat(read(file).ignored()).contains("db.num", "db.url.0");
        LoadedSettings cluster = read(file, "nacos.standalone", "false");
        assertThat(cluster.database().orElseThrow().addresses())
                .containsExactly(new Database(URL, "root", "123456"));
        assertThat(cluster.ignored()).isEmpty();
        assertThat(cluster.notes())
                .containsExactly(
                        new Phrase(
                                "db.url.1 is not used, because db.num is 1",
                                "db.url.1 未被使用，因为 db.num 为 1"));
        assertThat(cluster.givenSettings())
                .filteredOn(given -> given.name().equals("db.password"))
                .singleElement()
                .extracting(GivenSetting::value)
                .isEqualTo("******");
        assertThat(
                        read(file, "nacos.standalone", "false", "embeddedStorage", "embedded")
                                .database())
                .isEmpty();
    }

    @Test
    void prefersTheNamesOfNacos33() throws SettingException {
        LoadedSettings loaded =
                read(
                        Map.of(
                                "spring.sql.init.platform", "derby",
                                "db.url.0", "jdbc:mysql://old/nacos",
                                "db.user.0", "old",
                                "db.password", "kept",
                                "db.pool.config.maximumPoolSize", "1"),
                        "nacos.plugin.datasource-dialect.type",
                        "mysql",
                        "nacos.plugin.datasource.db.url[0]",
                        URL,
                        "nacos.plugin.datasource.db.user",
                        "new",
                        "nacos.plugin.datasource.db.pool.config.maximum-pool-size",
                        "7");

        DatabaseSettings database = loaded.database().orElseThrow();
        assertThat(database.addresses()).containsExactly(new Database(URL, "new", "kept"));
        assertThat(database.pool().values()).containsExactly("7");
        assertThat(loaded.ignored()).isEmpty();
        assertThat(loaded.givenSettings())
                .filteredOn(given -> !given.isEffective())
                .extracting(GivenSetting::name)
                .contains("db.url.0", "spring.sql.init.platform");
    }

    @Test
    void readsTheNamesOfNacos33FromTheEnvironment() throws SettingException {
        Map<String, String> variables =
                Map.of(
                        "NACOS_PLUGIN_DATASOURCE_DIALECT_TYPE",
                        "mysql",
                        "NACOS_PLUGIN_DATASOURCE_DB_URL_0",
                        URL);
        LoadedSettings loaded =
                LoadedSettings.of(
                        List.of(new SettingSource(Phrase.of("here"), variables, Kind.ENVIRONMENT)));

        assertThat(loaded.database().orElseThrow().addresses())
                .containsExactly(new Database(URL, "", ""));
        assertThat(loaded.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "spring.sql.init.platform, postgresql, db.",
        "spring.datasource.platform, pgsql, db.",
        "nacos.plugin.datasource-dialect.type, PostgreSQL, nacos.plugin.datasource.db."
    })
    void choosesPostgresqlInEachSpelling(String key, String platform, String prefix)
            throws SettingException {
        String url = "jdbc:postgresql://127.0.0.1/nacos";
        Map<String, String> file =
                Map.of(
                        key,
                        platform,
                        prefix + "url.0",
                        url,
                        prefix + "pool.config.driver-class-name",
                        "org.postgresql.Driver");

        assertThat(read(file).database().orElseThrow().addresses())
                .containsExactly(new Database(url, "", ""));
        assertThat(read(file).ignored()).isEmpty();
        assertThat(read(file).findings()).isEmpty();
        assertThat(
                        read(file, prefix + "pool.config.schema", "team")
                                .database()
                                .orElseThrow()
                                .addresses())
                .containsExactly(new Database(url + "?currentSchema=%22team%22", "", ""));
        assertThat(read(file, prefix + "url.0", URL).store())
                .isInstanceOf(StoreChoice.Unusable.class);
        assertThatThrownBy(() -> read(file, "db.num", "2", "db.url.1", URL))
                .hasMessageContaining("the same kind of database");
    }

    @Test
    void refusesAnotherDialect() throws SettingException {
        assertThat(read(Map.of("nacos.plugin.datasource-dialect.type", "oracle")).store())
                .isInstanceOf(StoreChoice.Unusable.class);
    }

    @Test
    void choosesMysqlByThePlatform() throws SettingException {
        for (String name : List.of("spring.datasource.platform", "spring.sql.init.platform")) {
            LoadedSettings loaded =
                    read(
                            Map.of(name, "${KIND:mysql}", "db.num", "2"),
                            "db.url.0",
                            URL,
                            "db.url.1",
                            URL + "2",
                            "db.user.0",
                            "one",
                            "db.user.1",
                            "two",
                            "db.password.0",
                            "p",
                            "db.pool.config.maximumPoolSize",
                            "7");
            assertThat(loaded.database())
                    .contains(
                            new DatabaseSettings(
                                    List.of(
                                            new Database(URL, "one", "p"),
                                            new Database(URL + "2", "two", "p")),
                                    Map.of("maximumPoolSize", "7")));
        }
    }

    @Test
    void readsVariablesOfTheEnvironment() throws SettingException {
        Map<String, String> variables =
                Map.of("SPRING_DATASOURCE_PLATFORM", "mysql", "DB_URL_0", URL, "DB_USER", "root");
        LoadedSettings loaded =
                LoadedSettings.of(
                        List.of(
                                new SettingSource(
                                        Phrase.of("in the environment"),
                                        variables,
                                        Kind.ENVIRONMENT)));

        assertThat(loaded.database().orElseThrow().addresses())
                .containsExactly(new Database(URL, "root", ""));
    }

    @Test
    void ignoresAddressesWhoseVariablesAreNotSet() throws SettingException {
        Map<String, String> image =
                Map.of(
                        "nacos.standalone", "false",
                        "spring.datasource.platform", "${SPRING_DATASOURCE_PLATFORM:}",
                        "db.num", "${MYSQL_DATABASE_NUM:1}",
                        "db.url.0", "jdbc:mysql://${MYSQL_SERVICE_HOST}/nacos?password=s3cret");

        assertThat(read(image).database()).isEmpty();
        assertThatThrownBy(() -> read(image, "spring.datasource.platform", "mysql"))
                .hasMessageNotContaining("s3cret")
                .hasMessageContaining("db.url.0: jdbc:mysql://${MYSQL_SERVICE_HOST}/nacos");
        String withLogin = "jdbc:mysql://(host=${MYSQL_SERVICE_HOST},password=s3cret)/nacos";
        assertThatThrownBy(
                        () ->
                                read(
                                        Map.of(
                                                "spring.datasource.platform",
                                                "mysql",
                                                "db.url.0",
                                                withLogin)))
                .hasMessageNotContaining("s3cret")
                .hasMessageContaining("${MYSQL_SERVICE_HOST}");
        assertThatThrownBy(() -> read(Map.of("spring.datasource.platform", "mysql")))
                .hasMessageContaining("db.url.0: missing");
    }

    @ParameterizedTest
    @CsvSource({"mysql, s3cret", "mysql, s3?cret", "mysql, s3/cret", "postgresql, s3;c@ret"})
    void refusesALoginBeforeTheHostWithoutShowingIt(String kind, String password) {
        String url = "jdbc:" + kind + "://nacos:" + password + "@db/nacos";

        assertThatThrownBy(() -> read(Map.of("spring.sql.init.platform", kind, "db.url.0", url)))
                .hasMessageContaining("Set db.user and db.password instead")
                .hasMessageNotContaining("s3");
    }

    @ParameterizedTest
    @CsvSource({
        "mysql, ;password",
        "mysql, &Password",
        "mysql, ;pwd",
        "mysql, ?serverTimezone=UTC;password",
        "postgresql, ;user=me;password"
    })
    void refusesAMisplacedPasswordWithoutShowingIt(String kind, String parameter) {
        String url = "jdbc:" + kind + "://db/nacos" + parameter + "=s3cret";

        assertThatThrownBy(() -> read(Map.of("spring.sql.init.platform", kind, "db.url.0", url)))
                .hasMessageContaining("Remove password= or pwd=, and set db.password instead")
                .hasMessageNotContaining("s3");
    }

    @Test
    void refusesAMisplacedPasswordInTheVariablesOfTheImage() {
        assertThatThrownBy(
                        () ->
                                ofVariables(
                                        "MYSQL_SERVICE_HOST=db",
                                        "MYSQL_SERVICE_DB_NAME=nacos;password=s3cret"))
                .hasMessageContaining("MYSQL_SERVICE_DB_NAME")
                .hasMessageNotContaining("s3");
    }

    @Test
    void listsAUrlWithoutItsPasswords() throws Exception {
        String url = "jdbc:postgresql://a:5432,[::1]/nacos?user=me@corp&sslpassword=%s&ssl=true";

        LoadedSettings loaded =
                read(
                        Map.of(
                                "spring.sql.init.platform",
                                "postgresql",
                                "db.url.0",
                                url.formatted("s3")));

        assertThat(loaded.givenSettings())
                .map(GivenSetting::value)
                .contains(url.formatted("******"));
    }

    private static LoadedSettings ofVariables(String... pairs) throws SettingException {
        Map<String, String> variables = new HashMap<>();
        for (String pair : pairs) {
            variables.put(
                    pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return LoadedSettings.of(
                List.of(
                        new SettingSource(
                                Phrase.of("in the environment"), variables, Kind.ENVIRONMENT)));
    }

    @Test
    void buildsTheAddressFromVariablesOfTheImage() throws SettingException {
        LoadedSettings loaded =
                ofVariables(
                        "MYSQL_SERVICE_HOST=db",
                        "MYSQL_SERVICE_DB_NAME=nacos",
                        "MYSQL_SERVICE_USER=app",
                        "MYSQL_SERVICE_PASSWORD=${a:b}",
                        "MYSQL_SERVICE_DB_PARAM=useSSL=false");
        assertThat(loaded.store()).isInstanceOf(StoreChoice.Implied.class);
        assertThat(loaded.database().orElseThrow().addresses())
                .containsExactly(
                        new Database("jdbc:mysql://db:3306/nacos?useSSL=false", "app", "${a:b}"));
        assertThat(loaded.ignored()).isEmpty();
        assertThat(loaded.givenSettings())
                .extracting(GivenSetting::value)
                .contains("db", "******")
                .doesNotContain("${a:b}");

        LoadedSettings older =
                ofVariables(
                        "SPRING_DATASOURCE_PLATFORM=mysql",
                        "MYSQL_MASTER_SERVICE_HOST=one",
                        "MYSQL_MASTER_SERVICE_DB_NAME=n",
                        "MYSQL_SLAVE_SERVICE_HOST=two",
                        "MYSQL_SLAVE_SERVICE_PORT=3305");
        assertThat(older.store()).isInstanceOf(StoreChoice.Chosen.class);
        assertThat(older.database().orElseThrow().addresses())
                .extracting(one -> one.url().split("[?]", -1)[0])
                .containsExactly("jdbc:mysql://one:3306/n", "jdbc:mysql://two:3305/n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MYSQL_SERVICE_HOST=set-by-kubernetes MYSQL_SERVICE_PORT=3306",
                "MYSQL_SERVICE_HOST=db MYSQL_SERVICE_DB_NAME=nacos EMBEDDED_STORAGE=embedded",
                "MYSQL_SERVICE_HOST=db MYSQL_SERVICE_DB_NAME=nacos"
                        + " SPRING_DATASOURCE_PLATFORM=derby",
                "SPRING_DATASOURCE_PLATFORM=\"\""
            })
    void staysInTheDataFolder(String variables) throws SettingException {
        assertThat(ofVariables(variables.split(" ", -1)).store())
                .isInstanceOf(StoreChoice.DataFolder.class);
    }

    @ParameterizedTest
    @CsvSource({
        "SPRING_DATASOURCE_PLATFORM=oracle, spring.datasource.platform: oracle",
        "SPRING_SQL_INIT_PLATFORM=msyql, spring.sql.init.platform: msyql",
        "DB_URL_0=jdbc:oracle:thin:app/secret@db, db.url.0: jdbc:oracle…",
        "DB_URL_0=jdbc:mysql://db/nacos NACOS_STANDALONE=false, db.num: missing",
        "MYSQL_SERVICE_DB_NAME=nacos, MYSQL_SERVICE_HOST: missing"
    })
    void noticesStoresThatItCannotUse(String variables, String message) throws SettingException {
        assertThat(ofVariables(variables.split(" ", -1)).store())
                .isInstanceOfSatisfying(
                        StoreChoice.Unusable.class,
                        unusable ->
                                assertThat(unusable.message().english())
                                        .startsWith(message + " (expected"));
    }

    @Test
    void readsIndexesInBrackets() throws SettingException {
        LoadedSettings loaded =
                read(
                        Map.of(
                                "spring.sql.init.platform",
                                "mysql",
                                "db.url[0]",
                                URL,
                                "db.user[0]",
                                "u",
                                "db.password[0]",
                                "p"));
        assertThat(loaded.database().orElseThrow().addresses())
                .containsExactly(new Database(URL, "u", "p"));
    }
}
