package io.quorate.e2e.stacked;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards TCP connections to one API server at a time, so that the harness can observe the cluster through a node that survives. */
final class ApiForwarder implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile String target;

    ApiForwarder(String address, int port, String target) {
        this.target = target;
        try {
            listener = new ServerSocket(port, 0, InetAddress.ofLiteral(address));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    String target() { return target; }

    /** Closes all connections, and sends the next ones to this address. */
    void switchTo(String address) {
        target = address;
        sockets.forEach(this::disconnect);
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                Thread.startVirtualThread(() -> forward(client));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void forward(Socket client) {
        var server = new Socket();
        sockets.add(server);
        try {
            server.connect(new InetSocketAddress(InetAddress.ofLiteral(target), listener.getLocalPort()),
                    CONNECT_TIMEOUT_MILLIS);
            Thread.startVirtualThread(() -> copy(client, server));
            copy(server, client);
        } catch (IOException _) {
            disconnect(client);
        } finally {
            disconnect(server);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from; to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // Both peers see that their connection has ended.
        }
    }

    private void disconnect(Socket socket) {
        try (socket) {
            sockets.remove(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (listener) {
            sockets.forEach(this::disconnect);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
