package dev.pharos.server.bootstrap.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.GivenSetting;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.SettingSource;
import dev.pharos.server.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DirectorySettingsTest {
    private static final String ON = "nacos.core.auth.system.type=ldap";

    private static LoadedSettings read(String... lines) throws SettingException {
        List<SettingSource.Entry> entries =
                Stream.of(lines)
                        .map(line -> line.split("=", 2))
                        .map(parts -> new SettingSource.Entry(parts[0], parts[1], 1))
                        .toList();
        return LoadedSettings.of(
                List.of(new SettingSource(Phrase.of("file"), entries, SettingSource.Kind.FILE)));
    }

    @Test
    void readsAFileOfNacos() throws SettingException {
        LoadedSettings loaded =
                read(
                        ON,
                        "nacos.core.auth.ldap.basedc=dc=shop",
                        "nacos.core.auth.ldap.userDn=cn=reader,${nacos.core.auth.ldap.basedc}",
                        "nacos.core.auth.ldap.password=hush",
                        "nacos.core.auth.ldap.userdn=cn={0},dc=shop",
                        "nacos.core.auth.ldap.timeout=5000",
                        "nacos.core.auth.ldap.ignore.partial.result.exception=false");
        Settings settings = loaded.settings();

        new DirectorySettings(settings).require();
        assertThat(settings.of(SettingKeys.LDAP_BIND_DN)).isEqualTo("cn=reader,dc=shop");
        assertThat(settings.of(SettingKeys.LDAP_TIMEOUT)).isEqualTo(Duration.ofSeconds(5));
        assertThat(loaded.givenSettings()).extracting(GivenSetting::value).doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nacos.core.auth.ldap.url=http://localhost",
                "pharos.auth.ldap.roles=dev:cn=dev,dc=org,ROLE_ADMIN:cn=ops,dc=org",
                "nacos.core.auth.ldap.url=ldap://localhost:389/dc=shop",
                "nacos.core.auth.ldap.basedc=shop",
                "nacos.core.auth.ldap.filter.prefix=(uid",
                "pharos.auth.ldap.roles=cn=dev,dc=shop",
                "pharos.auth.ldap.roles=dev:developers",
                "pharos.auth.ldap.trust-certificate=missing.pem"
            })
    void refusesWhatCannotWorkOnlyWhileLdapIsOn(String line) throws SettingException {
        new DirectorySettings(read(line).settings()).require();

        DirectorySettings on = new DirectorySettings(read(ON, line).settings());
        assertThatThrownBy(on::require).hasMessageStartingWith(line.split("=", 2)[0] + ": ");
    }
}
