package dev.pharos.testkit.fault;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;

/** One HTTP call on a connection of its own, sent in any pieces. */
final class RawCall implements Closeable {
    private static final int TIMEOUT_SECONDS = 60;

    private final Socket socket;

    RawCall(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
    }

    /**
     * Returns a complete request with a form for the configuration API; the connection stays open.
     */
    static String form(String path, String headers, String body) {
        return "POST /nacos/v1/cs/"
                + path
                + " HTTP/1.1\r\nHost: a\r\nContent-Type: application/x-www-form-urlencoded\r\n"
                + headers
                + "Content-Length: "
                + body.length()
                + "\r\n\r\n"
                + body;
    }

    /**
     * Returns a long poll for a configuration of the group {@code g}, of which the client has no
     * content.
     */
    static String poll(String dataId) {
        return form(
                "configs/listener",
                "Long-Pulling-Timeout: 120000\r\n",
                "Listening-Configs=" + dataId + "%02g%02%01");
    }

    RawCall send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return this;
    }

    /** Reads the first byte of the response. */
    int begin() throws IOException {
        return socket.getInputStream().read();
    }

    /** Reads until the server closes the connection. */
    String untilEnd() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
