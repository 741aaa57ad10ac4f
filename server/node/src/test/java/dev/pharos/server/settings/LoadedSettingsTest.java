package dev.pharos.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.SettingSource.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoadedSettingsTest {
    private static final SettingSource NOTHING = file(Map.of());

    @Test
    void returnsDefaultsWithoutSources() throws SettingException {
        Settings settings = read(NOTHING).settings();

        assertThat(settings.of(SettingKeys.PORT)).isEqualTo(8848);
        assertThat(settings.of(SettingKeys.CONTEXT_PATH)).isEqualTo("/nacos");
        assertThat(settings.of(SettingKeys.CONTENT_MAX)).isEqualTo(10L << 20);
        assertThat(settings.of(SettingKeys.EMPTY_SERVICE_EXPIRY)).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void acceptsAllDefaults() {
        assertThat(SettingKeys.all())
                .allSatisfy(
                        key ->
                                assertThat((Object) key.parse(key.formattedDefault()))
                                        .isEqualTo(key.standard()));
    }

    @Test
    void namesAreUniqueInTheEnvironment() {
        Map<String, Long> names =
                SettingKeys.all().stream()
                        .collect(
                                Collectors.groupingBy(
                                        key ->
                                                key.name()
                                                        .replaceAll("[._-]", "")
                                                        .toLowerCase(Locale.ROOT),
                                        Collectors.counting()));

        assertThat(names).hasSameSizeAs(SettingKeys.all());
        assertThat(names.keySet()).noneMatch(name -> name.startsWith("pharosport"));
    }

    @ParameterizedTest
    @CsvSource({
        "registry.fill-max, registry.initial-sync-timeout, 7s",
        "registry.amendment-retention, registry.override-retention, 7h",
        "registry.amendments-idle-max, registry.unused-overrides-max, 77",
        "registry.away-grace, registry.failover-grace, 7s",
        "registry.sweep, registry.expiry-check-interval, 7s",
        "log.patience, log.write-timeout, 7s",
        "snapshot.every, snapshot.interval, 7s",
        "http.arriving-max, http.inbound-max, 77MB",
        "http.parked-max, http.long-polls-max, 77",
        "grpc.arriving-max, grpc.inbound-max, 77MB",
        "grpc.ping-every-min, grpc.ping-interval-min, 7s",
        "grpc.answers-max, grpc.responses-max, 77MB",
        "grpc.silence, grpc.idle-check-after, 7s",
    })
    void acceptsFormerKeysAndTheirVariables(String former, String current, String value)
            throws SettingException {
        String variable = ("pharos." + former).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
        SettingKey<?> key = new SettingNames().find("pharos." + current, Kind.FILE).orElseThrow();

        for (SettingSource source :
                List.of(
                        file(Map.of("pharos." + former, value)),
                        new SettingSource(
                                Phrase.of("in the environment"),
                                Map.of(variable, value),
                                Kind.ENVIRONMENT))) {
            assertThat((Object) read(source).settings().of(key))
                    .isEqualTo(key.parse(value))
                    .isNotEqualTo(key.standard());
        }
    }

    @Test
    void usesOrReportsVariablesOfTheContainerImage() throws SettingException {
        Map<String, String> variables =
                Map.of(
                        "NACOS_APPLICATION_PORT", "8850",
                        "NACOS_SERVER_IP", "10.1.2.3",
                        "PREFER_HOST_MODE", "hostname",
                        "NACOS_AUTH_ENABLE", "true",
                        "EDITOR", "vi");
        LoadedSettings loaded =
                read(
                        new SettingSource(
                                Phrase.of("in the environment"), variables, Kind.ENVIRONMENT));

        assertThat(loaded.settings().of(SettingKeys.PORT)).isEqualTo(8850);
        assertThat(loaded.settings().of(SettingKeys.ANNOUNCED_ADDRESS)).isEqualTo("10.1.2.3");
        assertThat(loaded.settings().of(SettingKeys.AUTH_CLIENTS)).isTrue();
        assertThat(loaded.notes()).isEmpty();
        assertThat(loaded.ignored()).containsExactly("PREFER_HOST_MODE");
    }

    @Test
    void ignoresServiceVariablesOfKubernetes() throws SettingException {
        Map<String, String> variables = Map.of("NACOS_SERVER_PORT", "tcp://10.0.0.7:8848");
        LoadedSettings loaded =
                read(
                        new SettingSource(
                                Phrase.of("in the environment"), variables, Kind.ENVIRONMENT));

        assertThat(loaded.settings().of(SettingKeys.PORT)).isEqualTo(8848);
    }

    @Test
    void laterSourcesOverrideEarlierOnes() throws SettingException {
        SettingSource file = file(Map.of("server.port", "1111", "pharos.push.window-min", "7"));
        SettingSource environment =
                new SettingSource(
                        Phrase.of("in the environment"),
                        Map.of("SERVER_PORT", "2222"),
                        Kind.ENVIRONMENT);
        SettingSource line = file(Map.of("server.port", "3333"));

        assertThat(read(file, environment).settings().of(SettingKeys.PORT)).isEqualTo(2222);
        Settings all = read(file, environment, line).settings();
        assertThat(all.of(SettingKeys.PORT)).isEqualTo(3333);
        assertThat(all.of(SettingKeys.PUSH_WINDOW_MIN)).isEqualTo(Duration.ofMillis(7));
    }

    @Test
    void emptyValuesOverrideNothing() throws SettingException {
        SettingSource file = file(Map.of("server.port", "1111", "maxContent", "2048"));
        SettingSource environment =
                new SettingSource(
                        Phrase.of("in the environment"),
                        Map.of("SERVER_PORT", "", "MAXCONTENT", "${NOT_SET:}"),
                        Kind.ENVIRONMENT);

        Settings settings = read(file, environment).settings();

        assertThat(settings.of(SettingKeys.PORT)).isEqualTo(1111);
        assertThat(settings.of(SettingKeys.CONTENT_MAX)).isEqualTo(2048L);
    }

    @Test
    void acceptsAllSpellingsOfNacos() throws SettingException {
        Settings settings =
                read(file(
                                Map.of(
                                        "server.servlet.context-path", "/a",
                                        "nacos.server.main.port", "4444",
                                        "nacos.naming.expire-instance", "false")))
                        .settings();

        assertThat(settings.of(SettingKeys.CONTEXT_PATH)).isEqualTo("/a");
        assertThat(settings.of(SettingKeys.PORT)).isEqualTo(4444);
        assertThat(settings.of(SettingKeys.EXPIRE_INSTANCE)).isFalse();
    }

    @Test
    void plainNumbersHaveTheUnitOfTheSetting() throws SettingException {
        assertThat(of(SettingKeys.HISTORY_RETENTION, "7")).isEqualTo(Duration.ofDays(7));
        assertThat(of(SettingKeys.EMPTY_SERVICE_EXPIRY, "90000")).isEqualTo(Duration.ofSeconds(90));
        assertThat(of(SettingKeys.EMPTY_SERVICE_EXPIRY, "2m")).isEqualTo(Duration.ofMinutes(2));
        assertThat(of(SettingKeys.CONTENT_MAX, "2048")).isEqualTo(2048L);
        assertThat(of(SettingKeys.CONTENT_MAX, "20 MB")).isEqualTo(20L << 20);
    }

    @Test
    void errorNamesSettingValueRangeAndPlace() {
        assertThatThrownBy(() -> of(SettingKeys.PORT, "70000"))
                .hasMessage(
                        "server.port: 70000 (expected: a whole number, 0..65535; set in a file)");
        assertThatThrownBy(() -> of(SettingKeys.PUSH_WINDOW_MIN, "5 weeks"))
                .hasMessage(
                        "pharos.push.window-min: 5 weeks (expected: 1ms..10s; default unit:"
                                + " ms; set in a file)");
        assertThatThrownBy(() -> of(SettingKeys.CONTENT_MAX, "9999999999999GB"))
                .hasMessageContaining("expected: 1KB..256MB");
        assertThatThrownBy(() -> of(SettingKeys.EXPIRE_INSTANCE, "maybe"))
                .hasMessageContaining("expected: true or false");
    }

    @Test
    void refusesSettingsThatContradictEachOther() throws SettingException {
        assertThatThrownBy(() -> of(SettingKeys.PUSH_WINDOW_MIN, "2s"))
                .isInstanceOf(SettingException.class)
                .hasMessage(
                        "pharos.push.window-min: 2s (expected: at most pharos.push.window-max,"
                                + " which is 800ms)");
        assertThatThrownBy(() -> of(SettingKeys.PUSH_RETRY_MAX, "100ms"))
                .hasMessage(
                        "pharos.push.retry-min: 1s (expected: at most pharos.push.retry-max, which"
                                + " is 100ms)");
        assertThatThrownBy(() -> of(SettingKeys.CONTENT_MAX, "40MB"))
                .hasMessageContaining("at most pharos.http.body-max, which is 33MB");
        assertThatThrownBy(() -> of(SettingKeys.HTTP_INBOUND_MAX, "1MB"))
                .hasMessageStartingWith("pharos.http.body-max: 33MB (");
        assertThatThrownBy(() -> of(SettingKeys.GRPC_INBOUND_MAX, "1MB"))
                .hasMessageContaining("at most pharos.grpc.inbound-max, which is 1MB");
        Map<String, String> fitting =
                Map.of("pharos.push.window-min", "2s", "pharos.push.window-max", "2s");
        assertThat(read(file(fitting)).settings().of(SettingKeys.PUSH_WINDOW_MIN))
                .isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void refusesInvalidAddresses() throws SettingException {
        for (String address : List.of("10.1.2.3", "node-1.shop", "a_b", "fe80::1%eth0", "::", "")) {
            assertThat(of(SettingKeys.ANNOUNCED_ADDRESS, address)).isEqualTo(address);
        }
        for (String wrong : List.of("!!", "a b", "-", "http://x", "a,b", ":")) {
            assertThatThrownBy(() -> of(SettingKeys.ANNOUNCED_ADDRESS, wrong))
                    .hasMessage(
                            "nacos.inetutils.ip-address: "
                                    + wrong
                                    + " (expected: an IP address or host name, or empty; set"
                                    + " in a file)");
        }
    }

    @Test
    void refusesUnknownSettingsAndSuggestsSimilarOnes() {
        assertThatThrownBy(() -> read(file(Map.of("pharos.push.window-mim", "5"))))
                .isInstanceOf(SettingException.class)
                .hasMessage(
                        "pharos.push.window-mim: unknown setting, in a file (did you mean"
                                + " pharos.push.window-min?)");
        assertThatThrownBy(() -> read(file(Map.of("pharos.colour", "blue"))))
                .hasMessage(
                        "pharos.colour: unknown setting, in a file"
                                + " (docs/reference/settings.md lists all"
                                + " settings)");
    }

    @Test
    void refusesTheDataFolderAsSetting() {
        assertThatThrownBy(() -> read(file(Map.of("pharos.data", "x"))))
                .hasMessage(
                        "pharos.data: not a setting, in a file (set the data folder with --data, or"
                                + " with the option --home of startup.sh)");
    }

    @Test
    void refusesMisspeltSettingsOnTheCommandLineAndReportsOthers() throws SettingException {
        assertThatThrownBy(() -> read(commandLine("server.prot")))
                .hasMessage(
                        "server.prot: unknown setting, on the command line (did you mean"
                                + " server.port?)");
        assertThatThrownBy(() -> read(commandLine("port"))).hasMessageContaining("server.port?");
        assertThatThrownBy(() -> read(commandLine("pharos.colour")))
                .hasMessageContaining("(docs/reference/settings.md lists all settings)");
        assertThat(read(commandLine("nacos.core.protocol.raft.data")).ignored()).hasSize(1);
        assertThat(read(commandLine("foo.bar")).ignored()).containsExactly("foo.bar");
        String ofNacos = "nacos.core.auth.caching.enabled"; // similar to a setting that has effect
        assertThat(read(commandLine(ofNacos)).ignored()).containsExactly(ofNacos);
    }

    @Test
    void reportsIgnoredEntriesOfFilesButNotOfTheJvm() throws SettingException {
        SettingSource file =
                file(
                        Map.of(
                                "server.tomcat.basedir", "x",
                                "management.metrics.export.elastic.enabled", "false",
                                "isManageCapacity", "true",
                                "my.own", "1"));

        assertThat(read(file, file).notes()).isEmpty();
        assertThat(read(file, file).ignored())
                .containsExactly(
                        "isManageCapacity",
                        "management.metrics.export.elastic.enabled",
                        "my.own",
                        "server.tomcat.basedir");
        SettingSource jvm =
                new SettingSource(
                        Phrase.of("by -D of the JVM"),
                        Map.of("my.own", "1"),
                        Kind.SYSTEM_PROPERTIES);
        assertThat(read(jvm).ignored()).isEmpty();
    }

    @Test
    void ignoresVariablesOfOtherPrograms() throws SettingException {
        Map<String, String> platform =
                Map.of(
                        "PHAROS_PORT",
                        "tcp://10.0.0.1:8848",
                        "PHAROS_JAVA_HOME",
                        "/x",
                        "PHAROS_LANGUAGE",
                        "zh");

        LoadedSettings loaded =
                read(
                        new SettingSource(
                                Phrase.of("in the environment"), platform, Kind.ENVIRONMENT));

        assertThat(loaded.notes()).isEmpty();
        assertThat(loaded.settings().of(SettingKeys.PORT)).isEqualTo(8848);
    }

    @Test
    void refusesMisspeltVariablesAndReportsOthers() throws SettingException {
        assertThatThrownBy(() -> read(variable("PHAROS_HTP_IDLE_TIMEOUT")))
                .isInstanceOf(SettingException.class)
                .hasMessage(
                        "PHAROS_HTP_IDLE_TIMEOUT: unknown variable, in the environment (did you"
                                + " mean PHAROS_HTTP_IDLE_TIMEOUT?)");
        LoadedSettings loaded = read(variable("PHAROS_COLOUR"));
        assertThat(loaded.ignored()).isEmpty();
        assertThat(loaded.notes())
                .map(Phrase::english)
                .containsExactly(
                        "PHAROS_COLOUR: unknown variable in the environment"
                                + " (docs/reference/settings.md"
                                + " lists all settings)");
        for (String platform :
                List.of(
                        "PHAROS_DATA",
                        "PHAROS_SERVICE_HOST",
                        "PHAROS_SERVICE_PORT_HTTP",
                        "PHAROS_0_PORT_8848_TCP_ADDR",
                        "PHAROS_PORT")) {
            assertThat(read(variable(platform)).notes()).isEmpty();
        }
    }

    @Test
    void warnsAboutAFunctionModeAndRefusesUnknownOnes() throws SettingException {
        assertThat(read(file(Map.of("nacos.functionMode", "all"))).notes()).isEmpty();
        LoadedSettings loaded = read(file(Map.of("nacos.functionMode", "config")));
        assertThat(loaded.ignored()).isEmpty();
        assertThat(loaded.notes())
                .map(Phrase::english)
                .containsExactly(
                        "function mode config has no effect: this node always serves"
                                + " configurations and services");
        assertThatThrownBy(() -> read(file(Map.of("nacos.functionMode", "foo"))))
                .hasMessage(
                        "function mode foo is not valid (expected: all, config, naming,"
                                + " microservice or ai). Check -f, -Dnacos.functionMode and"
                                + " FUNCTION_MODE");
    }

    @Test
    void resolvesPlaceholdersFromSettingsVariablesAndDefaults() throws SettingException {
        SettingSource file =
                file(
                        Map.of(
                                "server.port", "${NACOS_APPLICATION_PORT:8849}",
                                "own", "/from-${WHERE}",
                                "server.servlet.contextPath", "${own}",
                                "server.address", "${NOT_SET:}"));

        LoadedSettings loaded =
                read(
                        file,
                        new SettingSource(
                                Phrase.of("in the environment"),
                                Map.of("WHERE", "here"),
                                Kind.ENVIRONMENT));

        assertThat(loaded.settings().of(SettingKeys.PORT)).isEqualTo(8849);
        assertThat(loaded.settings().of(SettingKeys.CONTEXT_PATH)).isEqualTo("/from-here");
        assertThat(loaded.settings().of(SettingKeys.LISTEN_ADDRESS)).isEmpty();
        assertThat(loaded.ignored()).as("used by a placeholder").isEmpty();
    }

    @Test
    void refusesUnresolvedPlaceholdersOfEffectiveSettings() throws SettingException {
        assertThatThrownBy(() -> of(SettingKeys.PORT, "${PORT}"))
                .isInstanceOf(SettingException.class)
                .hasMessage(
                        "server.port: ${PORT} (expected: PORT set in the environment or as a"
                                + " setting, or a default, as in ${PORT:DEFAULT}; set in a file)");
        assertThatThrownBy(() -> of(SettingKeys.PORT, "${PORT:8850"))
                .hasMessage(
                        "server.port: ${PORT:8850 (expected: a } at the end of ${PORT; set in a"
                                + " file)");
        assertThatThrownBy(() -> of(SettingKeys.CONTEXT_PATH, "/a${B:${C}}"))
                .hasMessageContaining("contextPath: /a${B:${C}} (expected: C set in ");

        SettingSource file =
                file(
                        Map.of(
                                "server.port", "${PORT}",
                                "server.servlet.contextPath", "${OWN:${OTHER}}",
                                "maxContent", "${EMPTY}",
                                "db.user.0", "${MYSQL_SERVICE_USER}",
                                "OWN", "/own",
                                "EMPTY", ""));
        Settings settings = read(file, file(Map.of("server.port", "1111"))).settings();
        assertThat(settings.of(SettingKeys.PORT))
                .as("overridden by a later source")
                .isEqualTo(1111);
        assertThat(settings.of(SettingKeys.CONTEXT_PATH)).isEqualTo("/own");
        assertThat(settings.of(SettingKeys.CONTENT_MAX))
                .isEqualTo(SettingKeys.CONTENT_MAX.standard());
    }

    @Test
    void refusesPlaceholdersThatReferToThemselves() {
        assertThatThrownBy(() -> read(file(Map.of("server.port", "${server.port}"))))
                .isInstanceOf(SettingException.class);
    }

    @Test
    void emptyContextPathIsValidExceptInTheEnvironment() throws SettingException {
        String name = SettingKeys.CONTEXT_PATH.name();
        SettingSource variable =
                new SettingSource(Phrase.of("there"), Map.of(name, ""), Kind.ENVIRONMENT);

        assertThat(of(SettingKeys.CONTEXT_PATH, "")).isEmpty();
        assertThat(read(commandLine(name, "")).settings().of(SettingKeys.CONTEXT_PATH)).isEmpty();
        assertThat(read(variable).settings().of(SettingKeys.CONTEXT_PATH)).isEqualTo("/nacos");
        assertThat(of(SettingKeys.HTTP_ORIGINS, "")).isEmpty();
    }

    @Test
    void reportsSourcesAndIgnoredEntries() throws SettingException {
        SettingSource file =
                file(Map.of("server.port", "1", "my.own", "2", "pharos.cluster.secret", "x"));
        List<GivenSetting> givenSettings =
                read(file, commandLine("server.port", "3")).givenSettings();

        assertThat(givenSettings)
                .filteredOn(GivenSetting::isEffective)
                .extracting(one -> one.key() + "=" + one.value() + " " + one.place())
                .containsExactlyInAnyOrder(
                        "pharos.cluster.secret=****** in a file",
                        "server.port=3 on the command line");
        assertThat(givenSettings)
                .filteredOn(one -> !one.isEffective())
                .extracting(one -> one.name() + " " + one.ignored())
                .containsExactlyInAnyOrder(
                        "server.port server.port overrides it, on the command line",
                        "my.own has no effect");
    }

    @Test
    void explainsAWrongSettingInChinese(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.properties"), "\nserver.port=abc\n");

        assertThatThrownBy(() -> read(PropertiesFile.read(file)))
                .extracting(failure -> Phrase.messageOf(failure).chinese())
                .isEqualTo("server.port：abc（应为：0..65535 之间的整数；来源：" + file + " 第 2 行）");
    }

    @Test
    void namesAMisspeltSwitchOfLoginsOrTls() throws SettingException {
        Map<String, String> slips =
                Map.of(
                        "nacos.core.auth.enable",
                        "nacos.core.auth.enabled",
                        "NACOS_AUTH_ENABLE",
                        "nacos.core.auth.enabled",
                        "server.ssl.enable",
                        "server.ssl.enabled",
                        "nacos.remote.server.rpc.tls.enable",
                        "nacos.remote.server.rpc.tls.enableTls");
        for (Map.Entry<String, String> slip : slips.entrySet()) {
            assertThat(read(file(Map.of(slip.getKey(), "true"))).notes())
                    .map(Phrase::english)
                    .containsExactly(
                            slip.getKey()
                                    + " has no effect (did you mean "
                                    + slip.getValue()
                                    + "?)");
        }
        assertThat(read(file(Map.of("nacos.core.auth.caching.enabled", "true"))).notes()).isEmpty();
    }

    private static <T> T of(SettingKey<T> key, String value) throws SettingException {
        return read(file(Map.of(key.name(), value))).settings().of(key);
    }

    private static LoadedSettings read(SettingSource... sources) throws SettingException {
        return LoadedSettings.of(List.of(sources));
    }

    private static SettingSource variable(String name) {
        return new SettingSource(
                Phrase.of("in the environment"), Map.of(name, "5"), Kind.ENVIRONMENT);
    }

    private static SettingSource commandLine(String key) {
        return commandLine(key, "1");
    }

    private static SettingSource commandLine(String key, String value) {
        return new SettingSource(
                Phrase.of("on the command line"), Map.of(key, value), Kind.COMMAND_LINE);
    }

    private static SettingSource file(Map<String, String> entries) {
        return new SettingSource(Phrase.of("in a file"), entries, Kind.FILE);
    }

    @ParameterizedTest
    @CsvSource({
        "nacos.core.member.lookup.type, address-server",
        "address.server.domain, nodes.example"
    })
    void saysWhatReplacesAnAddressServer(String name, String value) throws SettingException {
        assertThat(read(file(Map.of(name, value))).notes())
                .singleElement()
                .asString()
                .contains(name, "does not support an address server", "conf/cluster.conf");
    }
}
