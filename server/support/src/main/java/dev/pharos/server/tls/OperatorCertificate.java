package dev.pharos.server.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import javax.security.auth.x500.X500Principal;

/**
 * A client certificate for the command-line tool. The tool uses it to connect to a node on the same
 * machine, if that node requires client certificates.
 *
 * <p>The node generates a new certificate at each start. The tool cannot use the node's server
 * certificate, because server certificates often do not allow client authentication.
 *
 * @param pem the certificate and the private key. Store them in a file that only the node's owner
 *     can read.
 */
public record OperatorCertificate(X509Certificate certificate, String pem) {
    private static final X500Principal NAME = new X500Principal("CN=pharos operator");

    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int LONG_TIME = 0x18;
    private static final int SEQUENCE = 0x30;

    /** The algorithm identifier for ecdsa-with-SHA256 (RFC 5758). */
    private static final byte[] ALGORITHM =
            der(SEQUENCE, new byte[] {6, 8, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 4, 3, 2});

    /** Generates a key pair and a self-signed certificate. */
    public static OperatorCertificate generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            byte[] body = body(keys.getPublic().getEncoded());
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(body);
            byte[] whole =
                    der(
                            SEQUENCE,
                            body,
                            ALGORITHM,
                            // The zero byte says that the bit string has no unused bits.
                            der(BITS, new byte[1], signature.sign()));
            X509Certificate certificate =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509")
                                    .generateCertificate(new ByteArrayInputStream(whole));
            return new OperatorCertificate(
                    certificate,
                    pem("CERTIFICATE", whole) + pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        } catch (GeneralSecurityException impossible) { // every JDK has these algorithms
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Returns the part of the certificate that is signed. It uses X.509 version 1, which has no
     * extensions (RFC 5280).
     */
    private static byte[] body(byte[] publicKey) {
        return der(
                SEQUENCE,
                der(INTEGER, new byte[] {1}),
                ALGORITHM,
                NAME.getEncoded(),
                // The validity period is unlimited. It needs no end, because the node generates a
                // new certificate at each start.
                der(
                        SEQUENCE,
                        der(UTC_TIME, ascii("000101000000Z")),
                        der(LONG_TIME, ascii("99991231235959Z"))),
                NAME.getEncoded(),
                publicKey);
    }

    /** Encodes a value in DER (X.690). */
    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        int length = content.size();
        if (length > 0xff) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length > 0x7f) {
            value.write(0x81);
        }
        value.write(length);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String pem(String kind, byte[] content) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
    }

    /** Returns only the name, so that the private key never appears in logs. */
    @Override
    public String toString() {
        return NAME.getName();
    }
}
