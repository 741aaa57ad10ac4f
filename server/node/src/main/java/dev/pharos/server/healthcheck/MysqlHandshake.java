package dev.pharos.server.healthcheck;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.naming.health.HealthCheckState.Result;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Checks the health of a MySQL server by starting a connection. A server that sends its greeting is
 * alive. A server that has too many connections, or has blocked this host, sends an error instead.
 * Such an error may be temporary.
 *
 * <p>MySQL blocks a host that often disconnects without trying to log in. So this check also tries
 * a login without a password, and ignores the result. Unlike Nacos, it runs no query, because that
 * would need a driver and the operator's password.
 *
 * <p>See max_connect_errors in the MySQL 8.4 reference, and the connection phase in the MySQL
 * protocol documentation.
 */
final class MysqlHandshake {
    private static final int PROTOCOL = 10;
    private static final int WELCOME = 0;
    private static final int PACKET_MAX = 64 << 10;
    private static final int HEAD_BYTES = 4;

    /**
     * The capability flags in the MySQL login packet. {@link #LOGIN_MAX}, {@link #UTF8} and {@link
     * #FILLER_BYTES} define the fields that follow them in that packet.
     */
    private static final int FLAGS = 0x1 | 0x200 | 0x8000;

    private static final int LOGIN_MAX = 16 << 20;
    private static final byte UTF8 = 33;
    private static final int FILLER_BYTES = 23;
    private static final int USER_MAX = 32;
    private static final byte[] QUIT = {1, 0, 0, 0, 1};

    private MysqlHandshake() {}

    /**
     * Reads the server's greeting and attempts a login. Throws an {@link IOException} if no
     * greeting arrives in time.
     */
    static Result exchange(Socket socket, String user) throws IOException {
        InputStream in = socket.getInputStream();
        if (firstByte(in) != PROTOCOL) {
            return Result.NO_RESPONSE;
        }
        OutputStream out = socket.getOutputStream();
        try {
            out.write(login(user.length() > USER_MAX ? "" : user));
            if (firstByte(in) == WELCOME) {
                out.write(QUIT);
            }
        } catch (IOException _) {
            // The server has sent its greeting, so it is alive.
        }
        return Result.ALIVE;
    }

    /** Reads a whole packet and returns its first byte. */
    private static int firstByte(InputStream in) throws IOException {
        byte[] head = exactly(in, HEAD_BYTES);
        int length = (head[0] & 0xff) | ((head[1] & 0xff) << 8) | ((head[2] & 0xff) << 16);
        if (length == 0 || length > PACKET_MAX) {
            throw new IOException(
                    "the response is not a MySQL packet, because its length is "
                            + length
                            + " bytes");
        }
        return exactly(in, length)[0] & 0xff;
    }

    private static byte[] exactly(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return bytes;
    }

    private static byte[] login(String user) {
        byte[] name = user.replace("\0", "").getBytes(UTF_8);
        int length = 4 + 4 + 1 + FILLER_BYTES + name.length + 2;
        ByteBuffer packet = ByteBuffer.allocate(HEAD_BYTES + length).order(ByteOrder.LITTLE_ENDIAN);
        packet.putInt((1 << 24) | length).putInt(FLAGS).putInt(LOGIN_MAX).put(UTF8);
        packet.position(packet.position() + FILLER_BYTES).put(name).put((byte) 0).put((byte) 0);
        return packet.array();
    }
}
