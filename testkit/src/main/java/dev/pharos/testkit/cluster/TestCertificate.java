package dev.pharos.testkit.cluster;

import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Certificate for the loopback address that signs itself, with its private key. The JDK's keytool
 * makes it.
 *
 * @param store key store of the type PKCS12 with both
 * @param chain certificate in PEM
 * @param key private key in PEM, not encrypted
 */
public record TestCertificate(Path store, Path chain, Path key) {
    /** Password of the key store. */
    public static final String PASSWORD = "changeit";

    private static final String ALIAS = "node";

    /** Makes one that is valid for a year; it replaces the former one of the same folder. */
    public static TestCertificate in(Path folder, String name) {
        return in(folder, name, "-1d", 365);
    }

    /**
     * Makes one with other dates.
     *
     * @param start first day from today, such as {@code -10d}
     * @param days how long it is valid
     */
    public static TestCertificate in(Path folder, String name, String start, int days) {
        Path store = folder.resolve("node.p12");
        try {
            Files.createDirectories(folder);
            Files.deleteIfExists(store);
            keytool(
                    "-genkeypair",
                    "-alias",
                    ALIAS,
                    "-keyalg",
                    "EC",
                    "-groupname",
                    "secp256r1",
                    "-dname",
                    "CN=" + name,
                    "-ext",
                    "san=ip:127.0.0.1,dns:localhost",
                    "-startdate",
                    start,
                    "-validity",
                    String.valueOf(days),
                    "-storetype",
                    "PKCS12",
                    "-keystore",
                    store.toString(),
                    "-storepass",
                    PASSWORD);
            KeyStore made = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            return new TestCertificate(
                    store,
                    write(
                            folder.resolve("chain.pem"),
                            "CERTIFICATE",
                            made.getCertificate(ALIAS).getEncoded()),
                    write(
                            folder.resolve("key.pem"),
                            "PRIVATE KEY",
                            made.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Runs the JDK's keytool. */
    public static void keytool(String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        JvmFlags.SHORT_LIVED.forEach(flag -> command.add("-J" + flag));
        command.add("-J-XX:+UseSerialGC");
        // By default, each write and each read of a key store hashes its password 30,000 times.
        for (String step : List.of("keyPbe", "certPbe", "mac")) {
            command.add("-J-Dkeystore.pkcs12." + step + "IterationCount=1");
        }
        command.addAll(Arrays.asList(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(command + ": " + output);
        }
    }

    /** Writes a file in PEM. */
    public static Path write(Path file, String kind, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return Files.writeString(
                file, "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }

    /** Returns the TLS of a client that trusts this certificate alone. */
    public SSLContext client() {
        return client(new KeyManager[0]);
    }

    /** Returns the TLS of a client that also has a certificate of its own. */
    public SSLContext client(TestCertificate own) {
        try {
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(
                    KeyStore.getInstance(own.store.toFile(), PASSWORD.toCharArray()),
                    PASSWORD.toCharArray());
            return client(keys.getKeyManagers());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private SSLContext client(KeyManager[] keys) {
        try {
            KeyStore trusted = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            KeyStore only = KeyStore.getInstance("PKCS12");
            only.load(null, null);
            only.setCertificateEntry(ALIAS, trusted.getCertificate(ALIAS));
            TrustManagerFactory managers =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(only);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, managers.getTrustManagers(), new SecureRandom());
            return context;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
