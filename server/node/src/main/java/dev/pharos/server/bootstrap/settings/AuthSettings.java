package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.auth.TokenKey;
import dev.pharos.server.auth.TokenSigner;
import dev.pharos.server.service.account.SessionTokens;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.login.LoginReport;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the login settings, and rejects the example secrets that Nacos has published. */
public record AuthSettings(Settings settings) {
    /**
     * Returns the settings for access tokens. If the signing key is an example that Nacos has
     * published, the key is ignored.
     */
    public SessionTokens.Settings tokens() {
        String key = settings.of(SettingKeys.TOKEN_KEY);
        return new SessionTokens.Settings(
                TokenKey.isPublished(key) ? Optional.empty() : TokenKey.of(key),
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
     * Returns the settings that decide which callers need a login.
     *
     * @param operatorToken the token that lets the owner of the data folder log in
     */
    public HttpAuthenticator.Settings authentication(
            Optional<HttpAuthenticator.Secret> operatorToken) {
        String header = settings.of(SettingKeys.IDENTITY_KEY);
        String value = settings.of(SettingKeys.IDENTITY_VALUE);
        boolean isUsable =
                !header.isBlank() && !value.isBlank() && !isPublishedIdentity(header, value);
        return new HttpAuthenticator.Settings(
                clientLogins(),
                settings.of(SettingKeys.AUTH_ADMIN),
                settings.of(SettingKeys.AUTH_CONSOLE),
                isUsable
                        ? Optional.of(
                                new HttpAuthenticator.Identity(
                                        header, new HttpAuthenticator.Secret(value)))
                        : Optional.empty(),
                operatorToken);
    }

    /**
     * Returns whether the server identity is a publicly known example. The examples come from
     * Nacos' sample settings up to version 2.2.0, from its Compose files, and from its Helm chart.
     */
    private static boolean isPublishedIdentity(String header, String value) {
        return (header.equalsIgnoreCase("serverIdentity") && value.equals("security"))
                || (header.equals("2222") && value.equals("2xxx"))
                || value.equals("nil");
    }

    /**
     * Checks the key that signs access tokens. The check runs only when clients need a login.
     *
     * @throws SettingException if the key is too short, or is an example that Nacos has published
     */
    public void require() throws SettingException {
        String key = settings.of(SettingKeys.TOKEN_KEY);
        if (key.isEmpty() || !settings.of(SettingKeys.AUTH_CLIENTS)) {
            return;
        }
        if (TokenKey.isPublished(key)) {
            throw new SettingException(
                    new Phrase(
                                    "{key}: the value is a public example from Nacos, so anybody"
                                            + " can forge tokens with it (expected: your own secret"
                                            + " key, or no value so that the cluster generates a"
                                            + " key)")
                            .with("key", SettingKeys.TOKEN_KEY));
        }
        if (TokenKey.of(key).isEmpty()) {
            throw new SettingException(
                    new Phrase(
                                    "{key}: too short, or not in Base64 (expected: at least {min}"
                                            + " bytes in Base64, or no value so that the cluster"
                                            + " generates a key)")
                            .with("key", SettingKeys.TOKEN_KEY)
                            .with("min", TokenSigner.KEY_MIN));
        }
    }

    /** Returns a warning for each login setting that is ignored. */
    public List<Phrase> notes() {
        String key = settings.of(SettingKeys.TOKEN_KEY);
        List<Phrase> notes = new ArrayList<>();
        if (TokenKey.isPublished(key)) {
            notes.add(
                    new Phrase(
                                    "{key} is not used: it is an example that Nacos has published,"
                                            + " so anybody could forge tokens with it")
                            .with("key", SettingKeys.TOKEN_KEY));
        } else if (!key.isEmpty() && TokenKey.of(key).isEmpty()) {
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
        if (isPublishedIdentity(
                settings.of(SettingKeys.IDENTITY_KEY), settings.of(SettingKeys.IDENTITY_VALUE))) {
            notes.add(
                    new Phrase(
                                    "{key} is not used. Its value and the value of"
                                            + " nacos.core.auth.server.identity.value are a public"
                                            + " example from Nacos. Anybody could send this example"
                                            + " as an HTTP header to bypass the login")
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
