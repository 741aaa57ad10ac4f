package dev.pharos.server.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Checks whether a gRPC server answers at a port. A successful TCP connection is not enough,
 * because a proxy accepts connections even if no server is behind it.
 */
public final class GrpcProbe {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int FRAME_HEAD_BYTES = 9;
    private static final int TYPE_AT = 3;
    private static final int SETTINGS = 4;

    /**
     * The HTTP/2 connection preface, followed by an empty SETTINGS frame (RFC 9113, section 3.4).
     */
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

    private GrpcProbe() {}

    /**
     * Returns the reason why gRPC does not work at the port, or empty if it works. May block for a
     * few seconds.
     */
    public static Optional<Phrase> problem(String host, int port) {
        try (Socket socket = connect(host, port)) {
            byte[] head = greet(socket);
            boolean isHttp2 = head.length == FRAME_HEAD_BYTES && head[TYPE_AT] == SETTINGS;
            if (isHttp2 || speaksTls(host, port)) {
                return Optional.empty();
            }
            return Optional.of(
                    head.length == 0
                            ? new Phrase("the connection was closed without an answer")
                            : new Phrase("the port uses another protocol"));
        } catch (IOException e) {
            return Optional.of(describe(e));
        }
    }

    /** Returns a short description of a connection failure. */
    public static Phrase describe(Throwable failure) {
        return switch (failure) {
            case ConnectException _ -> new Phrase("connection refused");
            case SocketTimeoutException _, NoRouteToHostException _ ->
                    new Phrase("it does not answer");
            case UnknownHostException _ -> new Phrase("its host name cannot be resolved");
            default -> Phrase.messageOf(failure);
        };
    }

    private static byte[] greet(Socket socket) throws IOException {
        try {
            socket.getOutputStream().write(PREFACE.getBytes(US_ASCII));
            return socket.getInputStream().readNBytes(FRAME_HEAD_BYTES);
        } catch (SocketException _) { // The server has reset the connection.
            return new byte[0];
        }
    }

    /**
     * Returns whether the port uses TLS. A handshake that fails with a certificate error or a TLS
     * alert also counts, because this probe may just lack the certificates that real clients have.
     */
    private static boolean speaksTls(String host, int port) {
        SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
        try (Socket plain = connect(host, port);
                SSLSocket socket = (SSLSocket) factory.createSocket(plain, host, port, true)) {
            socket.startHandshake();
            return true;
        } catch (IOException e) {
            // If the other side has only closed the connection, the cause is an IOException.
            return e instanceof SSLHandshakeException && !(e.getCause() instanceof IOException);
        }
    }

    private static Socket connect(String host, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
