package io.reprise.broker.web.push;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** A target that reads complete requests and responds with raw bytes that the test supplies. Thread-safe. */
final class RawTarget implements AutoCloseable {
    /** Writes the target's responses. */
    @FunctionalInterface
    interface Responder {
        /**
         * Responds to one request.
         *
         * @param nth the request's number across all connections, starting at 1
         * @return whether to keep the connection open
         * @throws IOException if the client has disconnected
         */
        boolean respond(int nth, OutputStream out) throws IOException;
    }

    private final ServerSocket server;
    private final Responder responder;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger();
    private final List<String> requests = new ArrayList<>();

    RawTarget(Responder responder) throws IOException {
        this.responder = responder;
        this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        startDaemon(this::accept);
    }

    private static void startDaemon(Runnable task) {
        Thread thread = new Thread(task, "raw-target");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns the total number of accepted connections. */
    int connections() {
        return connections.get();
    }

    int openConnections() {
        return open.get();
    }

    /** Returns the body and delivery count of each request, e.g. {@code an order 1}. */
    List<String> requests() {
        synchronized (requests) {
            return List.copyOf(requests);
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                connections.incrementAndGet();
                open.incrementAndGet();
                startDaemon(() -> serve(socket));
            } catch (IOException closed) {
                continue;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            boolean keepAlive = true;
            while (keepAlive) {
                keepAlive = responder.respond(read(in), socket.getOutputStream());
                socket.getOutputStream().flush();
            }
        } catch (IOException disconnected) {
            // the client may disconnect at any time
        } finally {
            open.decrementAndGet();
        }
    }

    /** Reads one complete request and returns its number, starting at 1. */
    private int read(InputStream in) throws IOException {
        String count = "";
        int length = 0;
        readLine(in);
        for (String header = readLine(in); !header.isEmpty(); header = readLine(in)) {
            String name = header.substring(0, header.indexOf(':')).toLowerCase(Locale.ROOT);
            String value = header.substring(header.indexOf(':') + 1).strip();
            if (name.equals("content-length")) {
                length = Integer.parseInt(value);
            } else if (name.equals("reprise-delivery-count")) {
                count = value;
            }
        }
        byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException();
        }
        synchronized (requests) {
            requests.add(new String(body, StandardCharsets.UTF_8) + " " + count);
            return requests.size();
        }
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
