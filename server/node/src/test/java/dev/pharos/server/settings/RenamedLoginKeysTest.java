package dev.pharos.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.SettingSource.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys for logins that Nacos 3.3 has renamed, and keys that only look like known ones. */
final class RenamedLoginKeysTest {
    private static LoadedSettings read(Map<String, String> file, Map<String, String> commandLine)
            throws SettingException {
        return LoadedSettings.of(
                List.of(
                        new SettingSource(Phrase.of("in a file"), file, Kind.FILE),
                        new SettingSource(
                                Phrase.of("on the command line"), commandLine, Kind.COMMAND_LINE)));
    }

    @ParameterizedTest
    @CsvSource({
        "type, system.type, ldap, nacos",
        "nacos.token.secret.key, plugin.nacos.token.secret.key, new, old",
        "nacos.token.expire.seconds, plugin.nacos.token.expire.seconds, 2h, 1h",
        "ldap.url, ldap.url, ldap://new, ldap://old",
        "ldap.base-dn, ldap.basedc, dc=new, dc=old",
        "ldap.user-dn, ldap.userDn, cn=new, cn=old",
        "ldap.password, ldap.password, new, old",
        "ldap.filter-prefix, ldap.filter.prefix, mail, cn",
        "ldap.case-sensitive, ldap.case.sensitive, false, true",
        "ldap.timeout, ldap.timeout, 5s, 1s"
    })
    void newNameWinsInAnySource(String name, String older, String value, String olderValue)
            throws SettingException {
        SettingKey<?> key =
                new SettingNames().find("nacos.core.auth." + older, Kind.FILE).orElseThrow();
        LoadedSettings loaded =
                read(Map.of("nacos.plugin.auth." + name, value), Map.of(key.name(), olderValue));

        assertThat(loaded.settings().of(key)).isEqualTo(key.parse(value));
        assertThat(loaded.ignored()).isEmpty();
    }

    /** The sample file of Nacos 3.3 has the new name without a value. */
    @Test
    void emptyNewNameKeepsTheOlderTokenKey() throws SettingException {
        LoadedSettings loaded =
                read(
                        Map.of("nacos.plugin.auth.nacos.token.secret.key", ""),
                        Map.of(SettingKeys.TOKEN_KEY.name(), "old"));

        assertThat(loaded.settings().of(SettingKeys.TOKEN_KEY)).isEqualTo("old");
    }

    @ParameterizedTest
    @CsvSource({
        "db.username, x, true",
        "db.url, x, true",
        "spring.datasource.url, x, true",
        "nacos.plugin.datasource.mysql.url, x, true",
        "nacos.plugin.auth.enabled, true, true",
        "nacos.core.auth.enable, true, true",
        "database, jdbc:mysql://x/nacos, true",
        "nacos.plugin.auth.nacos.other, '', false",
        "db.num, 1, false",
        "nacos.core.auth.caching.enabled, true, false",
        "nacos.core.auth.enable.userAgentAuthWhite, false, false",
        "nacos.core.auth.plugin.nacos.token.cache.enable, false, false",
        "nacos.core.auth.ldap.userdn, cn={0}, false",
        "nacos.plugin.auth.nacos.anonymous.ai.enabled, false, false",
        "nacos.plugin.auth.ldap.ignore-partial-result-exception, false, false",
        "nacos.plugin.datasource.db.query-timeout, 3, false",
        "nacos.plugin.datasource.log.enabled, true, false",
        "nacos.cmdb.loadDataAtStart, false, false",
        "management.metrics.export.influx.db, springboot, false"
    })
    void reportsUnknownKeysOfTheDatabaseAndOfLogins(String name, String value, boolean isFinding)
            throws SettingException {
        assertThat(read(Map.of(name, value), Map.of()).findings())
                .extracting(finding -> finding.name() + " " + finding.place())
                .isEqualTo(isFinding ? List.of("setting-unknown " + name) : List.of());
    }
}
