package dev.pharos.testkit.tls;

import static dev.pharos.testkit.cluster.TestCertificate.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.tls.CertificateFiles;
import dev.pharos.server.tls.NamedFile;
import dev.pharos.server.tls.TlsPort;
import dev.pharos.server.tls.TlsSettings;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads certificate files of all kinds, and says what is wrong with those that it cannot use. */
final class CertificateFilesTest {
    @TempDir private static Path folder;

    private static TestCertificate made;

    @BeforeAll
    static void make() {
        made = TestCertificate.in(folder.resolve("made"), "made");
    }

    @Test
    void readsPemAndKeyStores() throws IOException {
        Path jks = folder.resolve("node.jks");
        TestCertificate.keytool(
                "-importkeystore",
                "-srckeystore",
                made.store().toString(),
                "-srcstorepass",
                PASSWORD,
                "-destkeystore",
                jks.toString(),
                "-deststoretype",
                "JKS",
                "-deststorepass",
                PASSWORD);
        Path both = folder.resolve("both.pem");
        Files.writeString(both, Files.readString(made.chain()) + Files.readString(made.key()));

        for (Path store : new Path[] {made.store(), jks}) {
            assertThatCode(() -> check(store, Optional.empty(), PASSWORD, ""))
                    .doesNotThrowAnyException();
        }
        assertThatCode(() -> check(made.chain(), Optional.of(made.key()), "", ""))
                .doesNotThrowAnyException();
        assertThatCode(() -> check(both, Optional.empty(), "", "")).doesNotThrowAnyException();
    }

    @Test
    void readsAnEncryptedKeyWithItsPasswordOnly() {
        Path key = folder.resolve("encrypted.pem");
        Tools.require("openssl");
        assertThat(encrypt(made.key(), key, "right")).isTrue();

        assertThatCode(() -> check(made.chain(), Optional.of(key), "", "right"))
                .doesNotThrowAnyException();
        expectRefusal(made.chain(), Optional.of(key), "wrong", "key.file: " + key, "is wrong");
        expectRefusal(made.chain(), Optional.of(key), "", "is encrypted");
    }

    @Test
    void saysWhatIsWrongWithAFile() throws IOException {
        Path missing = folder.resolve("missing.pem");
        Path text = Files.writeString(folder.resolve("text.pem"), "hello");
        Path old = folder.resolve("old.pem");
        TestCertificate.write(old, "EC PRIVATE KEY", new byte[] {1});
        TestCertificate other = TestCertificate.in(folder.resolve("other"), "other");

        expectRefusal(missing, Optional.empty(), "", "chain.file: " + missing, "does not exist");
        expectRefusal(made.store(), Optional.empty(), "wrong", "password of the key store");
        expectRefusal(text, Optional.empty(), "", "neither PEM nor a PKCS12 or JKS key store");
        expectRefusal(made.chain(), Optional.empty(), "", "no private key");
        expectRefusal(made.chain(), Optional.of(missing), "", "key.file: " + missing);
        expectRefusal(made.chain(), Optional.of(old), "", "openssl pkcs8");
        expectRefusal(
                made.chain(),
                Optional.of(other.key()),
                "",
                "does not match the certificate CN=made");
    }

    @Test
    void warnsBeforeACertificateExpires() throws IOException {
        TestCertificate soon = TestCertificate.in(folder.resolve("soon"), "soon", "-1d", 10);
        TestCertificate over = TestCertificate.in(folder.resolve("over"), "over", "-9d", 5);

        assertThat(findings(made)).isEmpty();
        assertThat(findings(soon)).singleElement().asString().contains("expires at", "chain.pem");
        assertThat(findings(over)).singleElement().asString().contains("expired");
    }

    /** Encrypts a key as operators do; returns false without openssl. */
    private static boolean encrypt(Path plain, Path to, String password) {
        List<String> command = new ArrayList<>(List.of("openssl", "pkcs8", "-topk8"));
        command.addAll(List.of("-in", plain.toString(), "-out", to.toString()));
        command.addAll(List.of("-passout", "pass:" + password));
        try {
            return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static Iterable<Findings.Finding> findings(TestCertificate certificate)
            throws IOException {
        Findings findings = new FindingRegistry();
        try (SystemRuntime runtime = new SystemRuntime((_, _) -> {});
                TlsPort _ =
                        TlsPort.open(
                                runtime,
                                settings(
                                        certificate.chain(),
                                        Optional.of(certificate.key()),
                                        CertificateFiles.Passwords.NONE),
                                TlsPort.Protocol.HTTP,
                                findings)) {
            return findings.now();
        }
    }

    private static void expectRefusal(
            Path chain, Optional<Path> key, String password, String... words) {
        assertThatThrownBy(() -> check(chain, key, password, password))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(words);
    }

    private static void check(Path chain, Optional<Path> key, String store, String password)
            throws IOException {
        TlsPort.check(settings(chain, key, new CertificateFiles.Passwords(store, password)));
    }

    private static TlsSettings settings(
            Path chain, Optional<Path> key, CertificateFiles.Passwords passwords) {
        return new TlsSettings(
                new CertificateFiles(
                        new NamedFile("chain.file", chain),
                        key.map(path -> new NamedFile("key.file", path)),
                        passwords,
                        ""),
                Optional.empty(),
                TlsSettings.ClientCertificate.NONE,
                Optional.empty(),
                true,
                new TlsSettings.Algorithms(List.of(), List.of()));
    }
}
