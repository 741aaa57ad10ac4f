package dev.pharos.server.bootstrap.ports;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.tls.CertificateFiles;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TlsPort;
import dev.pharos.server.tls.TlsSettings;
import dev.pharos.server.tls.TlsSettings.ClientCertificate;
import dev.pharos.server.tls.TrustFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads from the settings which ports use TLS, and loads their certificates. */
public record TlsPorts(Settings settings) {
    /** The settings that name a port's certificate, its key, and its trusted certificates. */
    private record Names(
            SettingKey<String> certificate,
            SettingKey<String> key,
            SettingKey<String> storePassword,
            SettingKey<String> keyPassword,
            SettingKey<String> trust) {
        static final Names HTTP =
                new Names(
                        SettingKeys.HTTP_CERTIFICATE,
                        SettingKeys.HTTP_KEY,
                        SettingKeys.HTTP_STORE_PASSWORD,
                        SettingKeys.HTTP_KEY_PASSWORD,
                        SettingKeys.HTTP_TRUST);
        static final Names GRPC =
                new Names(
                        SettingKeys.GRPC_CERTIFICATE,
                        SettingKeys.GRPC_KEY,
                        SettingKeys.GRPC_KEY_PASSWORD,
                        SettingKeys.GRPC_KEY_PASSWORD,
                        SettingKeys.GRPC_TRUST);
        static final Names PEER =
                new Names(
                        SettingKeys.PEER_CERTIFICATE,
                        SettingKeys.PEER_KEY,
                        SettingKeys.PEER_KEY_PASSWORD,
                        SettingKeys.PEER_KEY_PASSWORD,
                        SettingKeys.PEER_TRUST);
    }

    /** Returns whether HTTP clients have to use TLS. */
    public boolean isHttpsOnly() {
        return isHttpOn() && !isPlainHttpAllowed();
    }

    public String scheme() {
        return isHttpsOnly() ? "https://" : "http://";
    }

    /**
     * Returns whether the HTTP port also accepts unencrypted connections. If client certificates
     * are required, the default is false, because an unencrypted connection needs no certificate.
     * An explicit setting overrides the default.
     */
    private boolean isPlainHttpAllowed() {
        return settings.of(SettingKeys.TLS_PLAIN)
                && (httpClients() != ClientCertificate.NEED
                        || settings.isGiven(SettingKeys.TLS_PLAIN));
    }

    /** Warns the operator about each TLS port that also accepts unencrypted connections. */
    public void reportPlainText(Findings findings) throws SettingException {
        reportPlainText(findings, Phrase.of("HTTP"), http(), SettingKeys.TLS_PLAIN);
        reportPlainText(findings, Phrase.of("gRPC"), grpc(), SettingKeys.TLS_PLAIN);
        if (!settings.of(SettingKeys.STANDALONE)) {
            reportPlainText(findings, new Phrase("between nodes"), peer(), SettingKeys.PEER_PLAIN);
        }
    }

    private static void reportPlainText(
            Findings findings, Phrase place, Optional<TlsSettings> port, SettingKey<Boolean> key) {
        if (port.isPresent() && port.get().isPlainAllowed()) {
            FindingKind kind =
                    port.get().clients() == ClientCertificate.NEED
                            ? FindingKind.PLAIN_TEXT_WITHOUT_CERTIFICATE
                            : FindingKind.PLAIN_TEXT_ACCEPTED;
            findings.report(kind.at(place).with("key", key));
        }
    }

    /** Returns whether HTTP clients have to present a certificate. */
    public boolean isClientCertificateNeeded() {
        return isHttpsOnly() && httpClients() == ClientCertificate.NEED;
    }

    /**
     * Checks the certificates of all ports, in the same way as a real start.
     *
     * @throws IOException if a file is unusable; the message names the setting, the file and the
     *     problem
     * @throws SettingException if a port has TLS but no certificate
     */
    public void require() throws IOException, SettingException {
        for (Optional<TlsSettings> port : List.of(http(), grpc(), peer())) {
            if (port.isPresent()) {
                TlsPort.check(port.get());
            }
        }
    }

    /** Loads the certificate of a port, or returns empty if the port does not use TLS. */
    public static Optional<TlsPort> open(
            NodeRuntime runtime,
            Optional<TlsSettings> port,
            TlsPort.Protocol protocol,
            Findings findings)
            throws IOException {
        return port.isPresent()
                ? Optional.of(TlsPort.open(runtime, port.get(), protocol, findings))
                : Optional.empty();
    }

    /** Returns the TLS settings of the peer port, or empty if it uses plain text. */
    public Optional<TlsSettings> peer() throws SettingException {
        if (!settings.of(SettingKeys.PEER_TLS)) {
            return Optional.empty();
        }
        ClientCertificate clients = needed(SettingKeys.PEER_CLIENT_CERTIFICATE);
        return Optional.of(port(Names.PEER, clients, settings.of(SettingKeys.PEER_PLAIN)));
    }

    public boolean isHttpOn() {
        String wanted = settings.of(SettingKeys.HTTP_TLS);
        return wanted.isEmpty()
                ? !settings.of(SettingKeys.HTTP_CERTIFICATE).isEmpty()
                : Boolean.parseBoolean(wanted);
    }

    public Optional<TlsSettings> http() throws SettingException {
        return isHttpOn()
                ? Optional.of(port(Names.HTTP, httpClients(), isPlainHttpAllowed()))
                : Optional.empty();
    }

    private ClientCertificate httpClients() {
        return ClientCertificate.valueOf(
                settings.of(SettingKeys.HTTP_CLIENT_CERTIFICATE).toUpperCase(Locale.ROOT));
    }

    public Optional<TlsSettings> grpc() throws SettingException {
        if (!settings.of(SettingKeys.GRPC_TLS)) {
            return Optional.empty();
        }
        ClientCertificate clients = needed(SettingKeys.GRPC_CLIENT_CERTIFICATE);
        return Optional.of(port(Names.GRPC, clients, settings.of(SettingKeys.TLS_PLAIN)));
    }

    private ClientCertificate needed(SettingKey<Boolean> key) {
        return settings.of(key) ? ClientCertificate.NEED : ClientCertificate.NONE;
    }

    /**
     * Returns the TLS settings of a port. A port without its own certificate uses the certificate
     * of the gRPC port. If the gRPC port has no certificate either, the certificate of the HTTP
     * port is used.
     */
    private TlsSettings port(Names own, ClientCertificate clients, boolean isPlainAllowed)
            throws SettingException {
        Phrase missing =
                new Phrase("{setting}: empty, but TLS is on (expected: a file with a certificate)");
        Names names =
                Stream.of(own, Names.GRPC, Names.HTTP)
                        .filter(some -> !settings.of(some.certificate()).isEmpty())
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new SettingException(
                                                missing.with("setting", own.certificate())));
        return new TlsSettings(
                new CertificateFiles(
                        file(names.certificate()).orElseThrow(),
                        file(names.key()),
                        new CertificateFiles.Passwords(
                                settings.of(names.storePassword()),
                                settings.of(names.keyPassword())),
                        names.equals(Names.HTTP) ? settings.of(SettingKeys.HTTP_KEY_ALIAS) : ""),
                trust(own).or(() -> trust(names)),
                clients,
                Optional.empty(),
                isPlainAllowed,
                new TlsSettings.Algorithms(
                        CommaList.parse(settings.of(SettingKeys.TLS_PROTOCOLS)),
                        CommaList.parse(settings.of(SettingKeys.TLS_CIPHERS))));
    }

    private Optional<TrustFile> trust(Names names) {
        String password =
                names.equals(Names.HTTP) ? settings.of(SettingKeys.HTTP_TRUST_PASSWORD) : "";
        return file(names.trust()).map(file -> new TrustFile(file, password));
    }

    /**
     * Returns the file that a setting names. Like Spring, this accepts the prefix {@code file:}.
     */
    private Optional<NamedFile> file(SettingKey<String> key) {
        return Optional.of(settings.of(key))
                .filter(path -> !path.isEmpty())
                .map(path -> path.startsWith("file:") ? path.substring("file:".length()) : path)
                .map(path -> new NamedFile(key.name(), Path.of(path)));
    }
}
