package io.reprise.broker.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;

/** Finds free TCP ports on the loopback address. Thread-safe. */
public final class FreePort {

    private static final int FIRST = 10_000;

    /** From here up, the system assigns ports to outgoing connections and to listeners on port 0. */
    private static final int FIRST_EPHEMERAL = 32_768;

    private static final int MAX_ATTEMPTS = 1_000;
    private static final int MAX_RESERVATIONS = 128;

    /** A reservation is a UDP socket with the port's number. Other processes see it, and it leaves the TCP port free. */
    private static final Deque<DatagramSocket> RESERVATIONS = new ArrayDeque<>();

    private FreePort() {}

    /** Returns a {@linkplain #reserve reserved} port that the system never assigns, so that a server can bind it again after a restart. */
    public static int any() {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, FIRST_EPHEMERAL);
            if (reserve(port)) {
                return port;
            }
        }
        throw new UncheckedIOException(new BindException("No free TCP port on the loopback address"));
    }

    /**
     * Keeps this class from giving out a port again, in any process. The latest {@value #MAX_RESERVATIONS} reservations last until the JVM
     * ends.
     *
     * @return false if the port is in use or already reserved
     */
    public static synchronized boolean reserve(int port) {
        DatagramSocket reservation;
        try {
            reservation = new DatagramSocket(port, InetAddress.getLoopbackAddress());
        } catch (SocketException reserved) {
            return false;
        }
        if (!isFree(port)) {
            reservation.close();
            return false;
        }
        RESERVATIONS.addLast(reservation);
        if (RESERVATIONS.size() > MAX_RESERVATIONS) {
            RESERVATIONS.removeFirst().close();
        }
        return true;
    }

    /** Returns whether the port can be bound on the loopback address. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1);
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
