package dev.pharos.server.storage.dialect;

import dev.pharos.server.spi.DatabaseUrls;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * Translates the TLS parameters of MySQL's Connector/J 8 for the MariaDB driver.
 *
 * <p>Connector/J refuses a flag or a list with an unusable value. Pharos 0.5.0 accepted such a URL,
 * so the parameter is only reported as ignored.
 */
final class MysqlTls {
    static final String PLAIN = "disable";
    static final String ENCRYPTED = "trust";

    private static final String USE = "useSSL";
    private static final String REQUIRE = "requireSSL";
    private static final String VERIFY = "verifyServerCertificate";

    /** The newer name comes first, and wins over the older name. */
    private static final List<String> VERSIONS = List.of("tlsVersions", "enabledTLSProtocols");

    private static final List<String> CIPHERS =
            List.of("tlsCiphersuites", "enabledSSLCipherSuites");
    private static final List<String> FALLBACKS =
            List.of("fallbackToSystemKeyStore", "fallbackToSystemTrustStore");
    private static final Map<String, String> STORES =
            Map.of(
                    "clientCertificateKeyStorePassword", "keyStorePassword",
                    "clientCertificateKeyStoreType", "keyStoreType",
                    "clientCertificateKeyStoreUrl", "keyStore",
                    "trustCertificateKeyStorePassword", "trustStorePassword",
                    "trustCertificateKeyStoreType", "trustStoreType",
                    "trustCertificateKeyStoreUrl", "trustStore");

    /** The names of all parameters that this class translates. */
    static final List<String> NAMES =
            Stream.of(
                            List.of(MysqlUrl.SSL_MODE, USE, REQUIRE, VERIFY),
                            VERSIONS,
                            CIPHERS,
                            FALLBACKS,
                            STORES.keySet())
                    .flatMap(Collection::stream)
                    .toList();

    private final Map<String, String> written;
    private final Consumer<String> ignored;

    MysqlTls(Map<String, String> written, Consumer<String> ignored) {
        this.written = written;
        this.ignored = ignored;
    }

    /** Returns the parameters for the MariaDB driver. */
    Map<String, String> translate() {
        Map<String, String> translated = new HashMap<>();
        mode().ifPresent(mode -> translated.put(MysqlUrl.SSL_MODE, mode));
        STORES.forEach(
                (name, target) -> text(name).ifPresent(value -> translated.put(target, value)));
        for (String name : FALLBACKS) {
            flag(name).ifPresent(value -> translated.put(name, value.toString()));
        }
        list(VERSIONS, List.of("TLSv1.2", "TLSv1.3")::contains)
                .ifPresent(value -> translated.put("enabledSslProtocolSuites", value));
        list(CIPHERS, MysqlTls::isEnabledCipher)
                .ifPresent(value -> translated.put("enabledSslCipherSuites", value));
        return translated;
    }

    /** Returns the mode, or empty for {@code PREFERRED}, which the MariaDB driver lacks. */
    private Optional<String> mode() {
        String mode = text(MysqlUrl.SSL_MODE).orElseGet(this::modeOfFlags);
        return switch (mode.toUpperCase(Locale.ROOT)) {
            case "DISABLED" -> Optional.of(PLAIN);
            case "PREFERRED" -> Optional.empty();
            case "REQUIRED" -> Optional.of(ENCRYPTED);
            case "VERIFY_CA" -> Optional.of("verify-ca");
            case "VERIFY_IDENTITY" -> Optional.of("verify-full");
            // The driver accepts its own names of modes, and refuses all other names.
            default -> Optional.of(mode);
        };
    }

    private String modeOfFlags() {
        if (!flag(USE).orElse(true)) {
            return "DISABLED";
        }

        if (flag(VERIFY).orElse(false)) {
            return "VERIFY_CA";
        }
        return flag(REQUIRE).orElse(false) ? "REQUIRED" : "PREFERRED";
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable(written.get(name)).filter(value -> !value.isEmpty());
    }

    /** An unusable value counts as true, so that a typing error cannot turn a protection off. */
    private Optional<Boolean> flag(String name) {
        return text(name)
                .map(value -> !List.of("false", "no").contains(value.toLowerCase(Locale.ROOT)));
    }

    /** Returns the usable entries of a list. The MariaDB driver would fail on any other entry. */
    private Optional<String> list(List<String> names, Predicate<String> isUsable) {
        for (String name : names) {
            String value = written.get(name);
            if (value != null) {
                List<String> usable =
                        Stream.of(value.split(",", -1))
                                .map(String::strip)
                                .filter(isUsable)
                                .toList();
                return usable.isEmpty()
                        ? ignore(name, value)
                        : Optional.of(String.join(",", usable));
            }
        }
        return Optional.empty();
    }

    private <T> Optional<T> ignore(String name, String value) {
        ignored.accept(name + "=" + DatabaseUrls.masked(value));
        return Optional.empty();
    }

    private static boolean isEnabledCipher(String name) {
        var sockets = (SSLSocketFactory) SSLSocketFactory.getDefault();
        return List.of(sockets.getDefaultCipherSuites()).contains(name);
    }
}
