package dev.pharos.server.api.grpc;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Forwards bytes between a client and the server. After {@link #dropping}, neither receives
 * anything from the other, not even the end of the connection, as when a cable is unplugged.
 */
public final class TcpRelay implements AutoCloseable {
    private final ServerSocket listening;
    private final int to;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean dropping;

    public TcpRelay(int to) throws IOException {
        this.to = to;
        this.listening = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    public int port() {
        return listening.getLocalPort();
    }

    public void dropTraffic() {
        dropping = true;
    }

    /** Ends the connections to the server as the kernel of a killed process does. */
    public void endOutput() throws IOException {
        dropping = true;
        for (Socket socket : toServer()) {
            socket.shutdownOutput();
        }
    }

    /** Resets the connections to the server. */
    public void reset() throws IOException {
        dropping = true;
        for (Socket socket : toServer()) {
            socket.setSoLinger(true, 0);
            socket.close();
        }
    }

    private List<Socket> toServer() {
        return sockets.stream().filter(socket -> socket.getPort() == to).toList();
    }

    @Override
    public void close() throws IOException {
        listening.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void accept() {
        try {
            while (!listening.isClosed()) {
                Socket client = listening.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), to);
                sockets.addAll(List.of(client, server));
                Thread.ofVirtual().start(() -> carry(client, server));
                Thread.ofVirtual().start(() -> carry(server, client));
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    private void carry(Socket from, Socket into) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = into.getOutputStream();
            byte[] bytes = new byte[4096];
            int length = in.read(bytes);
            while (length >= 0) {
                if (!dropping) {
                    out.write(bytes, 0, length);
                }
                length = in.read(bytes);
            }
            if (!dropping) {
                into.close();
            }
        } catch (IOException _) {
            // One of the two has closed its connection.
        }
    }
}
