package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** HTTP client that sends exactly the bytes that a test gives it. */
final class RawHttpClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    record Response(int status, Map<String, String> headers, String body) {
        boolean closes() {
            return "close".equals(headers.get("connection"));
        }
    }

    private final Socket socket;
    private final InputStream in;

    RawHttpClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    RawHttpClient send(String text) throws IOException {
        return send(text.getBytes(UTF_8));
    }

    RawHttpClient send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** Sends a request without a body. */
    RawHttpClient ask(String method, String uri) throws IOException {
        return send(method + " " + uri + " HTTP/1.1\r\nHost: x\r\n\r\n");
    }

    /** Sends a request with a body. */
    RawHttpClient ask(String method, String uri, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        String typed = type.isEmpty() ? "" : "Content-Type: " + type + "\r\n";
        String line = method + " " + uri + " HTTP/1.1\r\nHost: x\r\n";
        return send(line + typed + "Content-Length: " + bytes.length + "\r\n\r\n" + body);
    }

    /** Shuts the output; responses can still be read. */
    RawHttpClient shutOutput() throws IOException {
        socket.shutdownOutput();
        return this;
    }

    Response response() throws IOException {
        return response(true);
    }

    /** Reads the response to HEAD, or another one that has no body whatever its length says. */
    Response responseWithoutBody() throws IOException {
        return response(false);
    }

    /** Reads until the server closes the connection. */
    String remainingText() throws IOException {
        return new String(in.readAllBytes(), UTF_8);
    }

    /** Waits until the server closes the connection, and discards what it still sends. */
    boolean isEnded() throws IOException {
        try {
            while (in.read() >= 0) {
                // discarded
            }
            return true;
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException _) {
            return true;
        }
    }

    /** Returns whether the server sends anything within this time. */
    boolean receives(Duration timeouts) throws IOException {
        socket.setSoTimeout((int) timeouts.toMillis());
        in.mark(1);
        try {
            boolean heard = in.read() >= 0;
            in.reset();
            return heard;
        } catch (SocketTimeoutException _) {
            return false;
        } finally {
            socket.setSoTimeout(TIMEOUT_MILLIS);
        }
    }

    /** Closes the connection with a reset. */
    void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private Response response(boolean withBody) throws IOException {
        String[] first = line().split(" ", 3);
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        int length = withBody ? Integer.parseInt(headers.getOrDefault("content-length", "0")) : 0;
        byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException("body ends after " + body.length + " of " + length + " bytes");
        }
        return new Response(Integer.parseInt(first[1]), headers, new String(body, UTF_8));
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new EOFException("ended after: " + line);
            }
            line.append(new String(new byte[] {(byte) b}, ISO_8859_1));
        }
        return line.toString().strip();
    }
}
