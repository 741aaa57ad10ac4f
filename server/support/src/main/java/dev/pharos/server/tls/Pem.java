package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Reads certificates and private keys in the PEM format (RFC 7468). */
final class Pem {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN ([A-Z ]*)PRIVATE KEY-----([^-]+)-----END ");
    private static final Pattern CERTIFICATE =
            Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----");

    private Pem() {}

    static boolean isPem(byte[] content) {
        return text(content).contains("-----BEGIN ");
    }

    /** Returns all certificates in a file. Other text and keys in the file are ignored. */
    static List<X509Certificate> certificates(NamedFile file, byte[] content) throws IOException {
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            List<X509Certificate> found = new ArrayList<>();
            Matcher matcher = CERTIFICATE.matcher(text(content));
            while (matcher.find()) {
                byte[] one = matcher.group().getBytes(StandardCharsets.ISO_8859_1);
                found.add(
                        (X509Certificate)
                                factory.generateCertificate(new ByteArrayInputStream(one)));
            }
            if (found.isEmpty()) {
                throw file.refused(
                        new Phrase("it contains no certificate (expected: PEM or a key store)"));
            }
            return List.copyOf(found);
        } catch (CertificateException e) {
            throw file.refused(new Phrase("its certificate is damaged: {reason}"), e);
        }
    }

    /**
     * Returns the private key in a file.
     *
     * @param algorithm the key algorithm, such as RSA, taken from the certificate. It is needed
     *     because the PEM header of a PKCS#8 key does not name the algorithm.
     */
    static PrivateKey key(NamedFile file, byte[] content, String password, String algorithm)
            throws IOException {
        Matcher matcher = KEY.matcher(text(content));
        if (!matcher.find()) {
            throw file.refused(new Phrase("it contains no private key (expected: PKCS#8 in PEM)"));
        }
        String kind = matcher.group(1).strip();
        if (!kind.isEmpty() && !kind.equals("ENCRYPTED")) {
            throw file.refused(
                    new Phrase(
                                    "the private key in the file has an old PEM format, of type"
                                            + " {kind} (expected: PKCS#8; convert it with openssl"
                                            + " pkcs8 -topk8 -nocrypt -in OLD -out NEW)")
                            .with("kind", kind));
        }
        try {
            byte[] bytes = Base64.getMimeDecoder().decode(matcher.group(2));
            PKCS8EncodedKeySpec plain =
                    kind.isEmpty()
                            ? new PKCS8EncodedKeySpec(bytes)
                            : decrypted(file, bytes, password);
            return KeyFactory.getInstance(algorithm).generatePrivate(plain);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw file.refused(
                    new Phrase(
                                    "its private key is damaged or does not match the certificate,"
                                            + " whose algorithm is {algorithm}")
                            .with("algorithm", algorithm));
        }
    }

    private static PKCS8EncodedKeySpec decrypted(NamedFile file, byte[] bytes, String password)
            throws IOException {
        if (password.isEmpty()) {
            throw file.refused(
                    new Phrase(
                            "the private key in the file is encrypted, but no password is"
                                    + " configured for it"));
        }
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
            String scheme =
                    info.getAlgName().startsWith("PBE")
                            ? info.getAlgName()
                            // With the encryption scheme PBES2, the name of the cipher is in the
                            // algorithm parameters.
                            : info.getAlgParameters().toString();
            Cipher cipher = Cipher.getInstance(scheme);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(scheme)
                            .generateSecret(new PBEKeySpec(password.toCharArray())),
                    info.getAlgParameters());
            return info.getKeySpec(cipher);
        } catch (GeneralSecurityException _) {
            throw file.refused(new Phrase("the password of its private key is wrong"));
        }
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1);
    }
}
