package io.reprise.broker.it.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Forwards a free loopback port to another one. While it is cut, neither data nor the end of a connection gets through, as on a network
 * that drops all packets. Thread-safe.
 */
public final class TcpSwitch implements AutoCloseable {
    private final ServerSocket listener;
    private final int targetPort;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private boolean cut;

    public TcpSwitch(int targetPort) {
        this(0, targetPort);
    }

    /** Listens on a given port, such as that of a switch that was closed to refuse connections for a while. */
    public TcpSwitch(int port, int targetPort) {
        this.targetPort = targetPort;
        try {
            listener = new ServerSocket(port, 200, InetAddress.getLoopbackAddress());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        start(this::accept);
    }

    /** Returns the port that clients connect to. */
    public int port() {
        return listener.getLocalPort();
    }

    public synchronized void cut() {
        cut = true;
    }

    /** Delivers what was held back, as TCP retransmission would. */
    public synchronized void restore() {
        cut = false;
        notifyAll();
    }

    @Override
    public void close() {
        discard(listener);
        sockets.forEach(this::discard);
        restore();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                start(() -> connect(client));
            }
        } catch (IOException closed) {
            discard(listener);
        }
    }

    private void connect(Socket client) {
        awaitRestored();
        try {
            Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            sockets.add(server);
            start(() -> forward(server, client));
            forward(client, server);
        } catch (IOException refused) {
            discard(client);
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] buffer = new byte[1 << 16];
        try {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                awaitRestored();
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException reset) {
            // Passed on below, like an orderly end.
        }
        awaitRestored();
        discard(from);
        discard(to);
    }

    private synchronized void awaitRestored() {
        try {
            while (cut) {
                wait();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void discard(Closeable socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // The socket is released either way.
        }
    }

    private void start(Runnable work) {
        Thread thread = new Thread(work, "switch to port " + targetPort);
        thread.setDaemon(true);
        thread.start();
    }
}
