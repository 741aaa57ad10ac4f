package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.ldap.LdapDirectory;
import dev.pharos.server.ldap.LdapSettings;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.Findings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the LDAP settings. They are validated only if LDAP logins are enabled. */
public record DirectorySettings(Settings settings) {
    public boolean isOn() {
        return new AuthSettings(settings).usesSystem("ldap");
    }

    /** Lets users of the LDAP directory log in, if LDAP logins are enabled. */
    public void apply(LoginService logins, Findings findings) throws SettingException, IOException {
        if (isOn()) {
            logins.useDirectory(
                    new LdapDirectory(ldap(), findings),
                    settings.of(SettingKeys.LDAP_CASE_SENSITIVE));
        }
    }

    /**
     * Checks the settings before the node starts.
     *
     * @throws SettingException for the first setting that cannot be used
     */
    public void require() throws SettingException {
        if (isOn()) {
            AuthSettings.requireUsable(ldap().servers().trusted());
        }
    }

    private LdapSettings ldap() throws SettingException {
        String urls =
                checked(
                        SettingKeys.LDAP_URL,
                        text -> Stream.of(text.split("\\s+")).allMatch(LdapSettings::isUrl),
                        new Phrase(
                                "ldap://HOST:PORT or ldaps://HOST:PORT; separate several URLs with"
                                        + " spaces"));

        return new LdapSettings(
                new LdapSettings.Servers(
                        List.of(urls.split("\\s+")),
                        settings.of(SettingKeys.LDAP_START_TLS),
                        new AuthSettings(settings).trustFile(SettingKeys.LDAP_TRUSTED),
                        // The bind name is not validated as a distinguished name (DN), because
                        // Active Directory also accepts user@domain.
                        settings.of(SettingKeys.LDAP_BIND_DN),
                        settings.of(SettingKeys.LDAP_BIND_PASSWORD),
                        settings.of(SettingKeys.LDAP_TIMEOUT)),
                checked(
                        SettingKeys.LDAP_BASE,
                        LdapSettings::isDn,
                        new Phrase("a DN, such as dc=example,dc=org")),
                checked(
                        SettingKeys.LDAP_NAME_ATTRIBUTE,
                        text -> text.matches("[A-Za-z][A-Za-z0-9-]*"),
                        new Phrase("an attribute, such as uid or sAMAccountName")),
                groups());
    }

    private List<LdapSettings.Group> groups() throws SettingException {
        List<LdapSettings.Group> groups = new ArrayList<>();
        for (String pair : settings.of(SettingKeys.LDAP_ROLES).split("(?<!\\\\);", -1)) {
            String[] parts = pair.strip().split("\\s*:\\s*", 2);
            if (parts.length == 2
                    && AccountService.isName(parts[0])
                    && !parts[1].isEmpty()
                    && LdapSettings.isDn(parts[1])) {
                groups.add(new LdapSettings.Group(parts[0], parts[1]));
            } else if (!pair.isBlank()) {
                throw new SettingException(
                        SettingKeys.LDAP_ROLES,
                        pair,
                        new Phrase("ROLE:DN; separate several pairs with semicolons"));
            }
        }
        return groups;
    }

    private String checked(SettingKey<String> key, Predicate<String> isValid, Phrase expected)
            throws SettingException {
        String value = settings.of(key);
        if (!isValid.test(value)) {
            throw new SettingException(key, value, expected);
        }
        return value;
    }
}
