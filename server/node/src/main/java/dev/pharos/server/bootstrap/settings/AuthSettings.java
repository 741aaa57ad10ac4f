package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.api.endpoint.AccessTable;
import dev.pharos.server.auth.TokenKey;
import dev.pharos.server.auth.TokenSigner;
import dev.pharos.server.service.account.SessionTokens;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.TrustedNetworks;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.login.LoginReport;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the login settings. It ignores the signing keys that Nacos has published as examples. */
public record AuthSettings(Settings settings) {
    /**
     * Returns the settings for access tokens. If the signing key is an example that Nacos has
     * published, the key is ignored.
     */
    public SessionTokens.Settings tokens() {
        String key = settings.of(SettingKeys.TOKEN_KEY);
        String second = settings.of(SettingKeys.SECOND_TOKEN_KEY);
        return new SessionTokens.Settings(
                TokenKey.isPublished(key) ? Optional.empty() : TokenKey.of(key),
                TokenKey.of(second),
                second.equals(SettingKeys.GENERATED_KEY),
                settings.of(SettingKeys.TOKEN_LIFE));
    }

    /** Returns whether logins through {@code ldap} or {@code oidc} are turned on. */
    public boolean usesSystem(String type) {
        return Stream.of(settings.of(SettingKeys.AUTH_SYSTEM).split(", *", -1))
                .anyMatch(type::equalsIgnoreCase);
    }

    /** Returns how this node treats the logins of clients. */
    public LoginReport.Mode clientLogins() {
        if (settings.of(SettingKeys.AUTH_CLIENTS)) {
            return LoginReport.Mode.ENFORCED;
        }
        return settings.of(SettingKeys.AUTH_REPORT_ONLY)
                ? LoginReport.Mode.REPORT_ONLY
                : LoginReport.Mode.OFF;
    }

    /**
     * Returns the table that decides which requests need a login.
     *
     * @param isNode tests whether an address belongs to this node or to another member
     */
    public AccessTable table(Predicate<InetAddress> isNode) {
        return new AccessTable(
                clientLogins(),
                settings.of(SettingKeys.AUTH_ADMIN),
                settings.of(SettingKeys.AUTH_CONSOLE),
                new TrustedNetworks(settings.of(SettingKeys.TRUSTED_NETWORKS), isNode));
    }

    /** Returns the header that counts as an administrator's login, if the operator wants one. */
    public Optional<HttpAuthenticator.Identity> identity() {
        return settings.of(SettingKeys.SERVER_IDENTITY) && hasIdentity()
                ? Optional.of(
                        new HttpAuthenticator.Identity(
                                settings.of(SettingKeys.IDENTITY_KEY),
                                new HttpAuthenticator.Secret(
                                        settings.of(SettingKeys.IDENTITY_VALUE))))
                : Optional.empty();
    }

    private boolean hasIdentity() {
        return !settings.of(SettingKeys.IDENTITY_KEY).isBlank()
                && !settings.of(SettingKeys.IDENTITY_VALUE).isBlank();
    }

    /**
     * Checks the key that signs access tokens. The check runs only when clients need a login.
     *
     * @throws SettingException if the key is too short, or is not in Base64
     */
    public static void require(LoadedSettings loaded) throws SettingException {
        String key = loaded.settings().of(SettingKeys.TOKEN_KEY);
        if (loaded.settings().of(SettingKeys.AUTH_CLIENTS) && isUnusable(key)) {
            throw loaded.invalid(
                    SettingKeys.TOKEN_KEY,
                    new Phrase(
                                    "at least {min} bytes in Base64, or no value so"
                                            + " that the cluster generates a key")
                            .with("min", TokenSigner.KEY_MIN));
        }
    }

    private static boolean isUnusable(String key) {
        return !key.isEmpty() && !TokenKey.isPublished(key) && TokenKey.of(key).isEmpty();
    }

    /** Returns the finding about a signing key that is a published example. */
    public static List<Finding> findings(LoadedSettings loaded) {
        return TokenKey.isPublished(loaded.settings().of(SettingKeys.TOKEN_KEY))
                ? List.of(
                        FindingKind.TOKEN_KEY_PUBLISHED.at(
                                loaded.writtenName(SettingKeys.TOKEN_KEY)))
                : List.of();
    }

    /** Returns a warning for each login setting that is ignored. */
    public List<Phrase> notes() {
        String key = settings.of(SettingKeys.TOKEN_KEY);
        List<Phrase> notes = new ArrayList<>();
        if (isUnusable(key)) {
            notes.add(
                    new Phrase("{key} is not used: it is too short, or not in Base64")
                            .with("key", SettingKeys.TOKEN_KEY));
        }
        if (!notes.isEmpty() && clientLogins() == LoginReport.Mode.REPORT_ONLY) {
            notes.add(
                    new Phrase(
                                    "remove {key} before you set nacos.core.auth.enabled=true, or"
                                            + " the node will not start")
                            .with("key", SettingKeys.TOKEN_KEY));
        }
        if (hasIdentity() && !settings.of(SettingKeys.SERVER_IDENTITY)) {
            notes.add(
                    new Phrase(
                                    "{key} is not used. Give tools an API token"
                                            + " instead. If a tool must send the server"
                                            + " identity, choose a secret value, and set"
                                            + " pharos.auth.server-identity=true")
                            .with("key", SettingKeys.IDENTITY_KEY));
        }
        if (settings.of(SettingKeys.AUTH_REPORT_ONLY) && settings.of(SettingKeys.AUTH_CLIENTS)) {
            notes.add(
                    new Phrase(
                                    "{key} is not used: nacos.core.auth.enabled is true, so clients"
                                            + " without a login are refused")
                            .with("key", SettingKeys.AUTH_REPORT_ONLY));
        }
        if (!settings.of(SettingKeys.OIDC_ISSUER).isEmpty() && !usesSystem("oidc")) {
            notes.add(
                    new Phrase(
                                    "{key} is not used: to turn single sign-on on, set"
                                            + " nacos.core.auth.system.type=oidc")
                            .with("key", SettingKeys.OIDC_ISSUER));
        }
        return notes;
    }

    /** Returns the file with trusted certificates that a setting names, if it names one. */
    Optional<TrustFile> trustFile(SettingKey<String> key) {
        String path = settings.of(key);
        return path.isEmpty()
                ? Optional.empty()
                : Optional.of(new TrustFile(new NamedFile(key.name(), Path.of(path)), ""));
    }

    /** Fails if the settings name a file with trusted certificates that cannot be used. */
    static void requireUsable(Optional<TrustFile> trusted) throws SettingException {
        try {
            if (trusted.isPresent()) {
                trusted.get().load();
            }
        } catch (IOException e) {
            throw new SettingException(Phrase.messageOf(e));
        }
    }
}
