package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.oidc.OidcSettings;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.RoleMapping;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.login.IdentityProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the settings for single sign-on. */
public record SignOnSettings(Settings settings) {
    private static final Pattern ISSUER =
            Pattern.compile(
                    "https?://([\\w.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?"
                            + "(/([\\w./~:@+-]|%\\p{XDigit}{2})*)?");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

    /** Returns whether single sign-on is selected, and has the required settings. */
    public boolean isOn() {
        return isSelected() && missing().isEmpty();
    }

    private boolean isSelected() {
        return new AuthSettings(settings).usesSystem("oidc");
    }

    private Optional<SettingKey<String>> missing() {
        if (host().isEmpty()) {
            return Optional.of(SettingKeys.OIDC_ISSUER);
        }
        return Optional.of(SettingKeys.OIDC_CLIENT_ID).filter(key -> settings.of(key).isBlank());
    }

    /** Returns the host of the issuer, or an empty string if the issuer is invalid. */
    private String host() {
        Matcher issuer = ISSUER.matcher(settings.of(SettingKeys.OIDC_ISSUER));
        return issuer.matches() ? issuer.group(1) : "";
    }

    /** Returns the provider's name for the login page. */
    public String name() {
        String name = settings.of(SettingKeys.OIDC_NAME);
        return name.isBlank() ? host() : name;
    }

    /**
     * Returns the problems of the settings. They do not stop the node, because local accounts still
     * work.
     */
    public List<Findings.Finding> findings() {
        List<Findings.Finding> found = new ArrayList<>();
        if (!isSelected()) {
            return found;
        }
        missing()
                .ifPresent(
                        key ->
                                found.add(
                                        FindingKind.SSO_INCOMPLETE
                                                .at(IdentityProvider.PLACE)
                                                .with("setting", key)));
        Stream.of(
                        SettingKeys.OIDC_STRICT_NONCE,
                        SettingKeys.OIDC_STRICT_AUDIENCE,
                        SettingKeys.OIDC_RIGHTS_SERVICE)
                .filter(key -> !settings.of(key).equals(key.standard()))
                .forEach(key -> found.add(FindingKind.SSO_SETTING_IGNORED.at(key)));
        if (isOn()
                && settings.of(SettingKeys.OIDC_ISSUER).startsWith("http:")
                && !LOOPBACK.matcher(host()).matches()) {
            found.add(FindingKind.SSO_IN_CLEAR.at(IdentityProvider.PLACE));
        }
        return found;
    }

    /** Checks the role mapping and the certificate file before the node starts. */
    public void require() throws SettingException {
        if (isOn()) {
            mapping();
            AuthSettings.requireUsable(provider().trusted());
        }
    }

    public OidcSettings provider() {
        return new OidcSettings(
                settings.of(SettingKeys.OIDC_ISSUER),
                settings.of(SettingKeys.OIDC_CLIENT_ID),
                settings.of(SettingKeys.OIDC_CLIENT_SECRET),
                settings.of(SettingKeys.OIDC_SCOPE),
                settings.of(SettingKeys.OIDC_USER_CLAIM),
                settings.of(SettingKeys.OIDC_ROLES_CLAIM),
                new AuthSettings(settings).trustFile(SettingKeys.OIDC_TRUSTED));
    }

    public RoleMapping mapping() throws SettingException {
        List<RoleMapping.Rule> rules = new ArrayList<>();
        for (String pair : settings.of(SettingKeys.OIDC_ROLES).split(";", -1)) {
            String[] parts = pair.strip().split("\\s*:\\s*", 2);
            if (parts.length == 2 && AccountService.isName(parts[0]) && !parts[1].isEmpty()) {
                rules.add(new RoleMapping.Rule(parts[0], parts[1]));
            } else if (!pair.isBlank()) {
                throw new SettingException(
                        SettingKeys.OIDC_ROLES,
                        pair,
                        new Phrase("ROLE:VALUE; separate several pairs with semicolons"));
            }
        }
        return new RoleMapping(
                settings.of(SettingKeys.OIDC_ROLES_CLAIM),
                settings.of(SettingKeys.OIDC_ADMIN_ROLE),
                rules);
    }
}
