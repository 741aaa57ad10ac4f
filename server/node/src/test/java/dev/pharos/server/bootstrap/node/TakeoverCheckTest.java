package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingSource;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TakeoverCheckTest {
    @TempDir private Path data;

    private static LoadedSettings load(String variables) throws SettingException {
        Map<String, String> all = new HashMap<>();
        for (String variable : variables.split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return LoadedSettings.of(
                List.of(new SettingSource(Phrase.of("here"), all, SettingSource.Kind.ENVIRONMENT)));
    }

    /** Starts as far as the creation of the node id, and returns the codes of the findings. */
    private String start(LoadedSettings loaded) throws IOException {
        FindingRegistry findings = new FindingRegistry();
        try (DataFolder folder = DataFolder.open(data)) {
            new StoreGuard(loaded, folder, findings).decide();
            folder.nodeId(new Random(1));
        }
        return findings.now().stream().map(Finding::name).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "NACOS_AUTH_IDENTITY_KEY=key, logins-undecided",
        "NACOS_AUTH_TOKEN=key, logins-undecided",
        "NACOS_AUTH_TOKEN=key NACOS_AUTH_ENABLE=, logins-undecided",
        "NACOS_AUTH_TOKEN=, ''",
        "NACOS_AUTH_TOKEN=key NACOS_AUTH_ENABLE=false, ''",
        "NACOS_PLUGIN_AUTH_TYPE=nacos NACOS_AUTH_ENABLE=false, ''",
        "NACOS_PLUGIN_AUTH_TYPE=nacos NACOS_AUTH_ENABLE=true, ''",
        "NACOS_PLUGIN_AUTH_TYPE=nacos PHAROS_AUTH_REPORT_ONLY=true, ''",
        "NACOS_PLUGIN_DATASOURCE_LOG_ENABLED=true, ''"
    })
    void warnsIfNobodyHasChosenAboutLogins(String variables, String codes) throws Exception {
        assertThat(start(load(variables))).isEqualTo(codes);
    }

    @ParameterizedTest
    @CsvSource({
        "NACOS_PLUGIN_AUTH_TYPE=nacos, other, logins-undecided",
        "NACOS_PLUGIN_DATASOURCE_DIALECT_TYPE=derby, other, logins-undecided",
        "EMBEDDED_STORAGE=embedded, derby-data, derby-unread"
    })
    void refusesOnlyAFirstStart(String variables, String subfolder, String code) throws Exception {
        LoadedSettings loaded = load(variables);
        Path ofNacos = Files.createDirectory(data.resolve(subfolder));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> start(loaded)).hasMessageContainingAll("first start", code);
        }

        Files.delete(ofNacos);
        assertThat(start(load("MODE=standalone"))).isEmpty();
        Files.createDirectory(ofNacos);
        assertThat(start(loaded)).isEqualTo(code);
    }

    @Test
    void ignoresOldDerbyDataBesideADatabase() throws Exception {
        Files.createDirectory(data.resolve("derby-data"));
        assertThat(start(load("MYSQL_SERVICE_HOST=127.0.0.1 MYSQL_SERVICE_DB_NAME=nacos")))
                .isEmpty();
    }

    @Test
    void refusesToStandInForAConsoleAlone() {
        assertThatThrownBy(() -> load("NACOS_DEPLOYMENT_TYPE=console"))
                .hasMessageContaining("second, empty server");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FUNCTION_MODE=ai",
                "FUNCTION_MODE=microservice",
                "NACOS_AI_REGISTRY_ENABLED=true",
                "NACOS_AI_ARD_ENABLED=true",
                "NACOS_EXT_PLUGIN_DIRS=/plugins"
            })
    void warnsAboutVariablesWithoutEffect(String variable) throws SettingException {
        assertThat(load(variable).notes())
                .map(Phrase::english)
                .singleElement()
                .asString()
                .contains("has no effect");
    }

    @ParameterizedTest
    @CsvSource({"nil, nil", "own, nil", "2222, 2xxx", "nacos, nacos"})
    void acceptsNoIdentityFromTheManifestsOfNacos(String key, String value) throws Exception {
        AuthSettings auth =
                new AuthSettings(
                        load("NACOS_AUTH_IDENTITY_KEY="
                                        + key
                                        + " NACOS_AUTH_IDENTITY_VALUE="
                                        + value)
                                .settings());
        assertThat(auth.identity()).isEmpty();
        assertThat(auth.notes()).hasSize(1);
    }
}
