package io.reprise.broker.it.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy to a loopback port that injects faults. Each request that contains {@code marker} gets the next armed fault.
 * All other traffic passes through.
 */
public final class FaultyProxy implements Closeable {
    /** The faults that can be applied to a marked request. */
    public enum Fault {
        /** The request passes through. */
        NONE,
        /** The request never reaches the server, and the client loses its connection. */
        CUT_BEFORE,
        /** The server answers, but the answer is lost with the connection. */
        CUT_AFTER,
        /** The request is forwarded, and the client loses its connection at the same time. */
        CUT_WHILE,
        /**
         * The client loses its connection. The request reaches the server only when {@link #deliverLate()} is called.
         */
        CUT_DELIVER_LATE,
        /** The server answers, but the answer is held until {@link #resume()}. The connection stays open. */
        HOLD_ANSWER,
        /** The request is held until {@link #resume()}. The connection stays open. */
        HOLD_REQUEST
    }

    /** In place of a port, makes the proxy close a new connection. */
    public static final int NO_SERVER = -1;

    private final ServerSocket listener;
    private final IntSupplier serverPort;
    private final byte[] marker;
    private final Deque<Fault> armed = new ArrayDeque<>();
    private final Deque<DelayedRequest> delayedRequests = new ArrayDeque<>();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger markedCount = new AtomicInteger();
    private final AtomicLong roundTrips = new AtomicLong();
    private final AtomicLong answerBytes = new AtomicLong();
    private volatile boolean blackHole;
    private volatile boolean dropsAllAnswers;
    private CountDownLatch held = new CountDownLatch(1);
    private CountDownLatch resumed = new CountDownLatch(1);

    private record DelayedRequest(Link link, byte[] bytes) {}

    public FaultyProxy(int serverPort, String marker) throws IOException {
        this(() -> serverPort, marker);
    }

    /** Asks for the server's port at each new connection, like a load balancer. */
    public FaultyProxy(IntSupplier serverPort, String marker) throws IOException {
        this.serverPort = serverPort;
        this.marker = marker.getBytes(StandardCharsets.US_ASCII);
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start("accept", this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the number of marked requests seen so far. */
    public int markedCount() {
        return markedCount.get();
    }

    /** Returns how often a client has sent a request after an answer. */
    public long roundTrips() {
        return roundTrips.get();
    }

    public long answerBytes() {
        return answerBytes.get();
    }

    public synchronized void arm(Fault... faults) {
        armed.addAll(Arrays.asList(faults));
    }

    /** Sends the oldest delayed request to the server and waits for the answer. Returns false if there is none. */
    public boolean deliverLate() {
        DelayedRequest oldest;
        synchronized (this) {
            oldest = delayedRequests.poll();
        }
        if (oldest == null) {
            return false;
        }
        oldest.link().deliver(oldest.bytes());
        return true;
    }

    /** Discards the delayed requests, and only now closes the server's side of their connections. */
    public synchronized void dropDelayed() {
        delayedRequests.forEach(request -> request.link().end());
        delayedRequests.clear();
    }

    /** Returns whether an armed fault still waits for its request. */
    public synchronized boolean isArmed() {
        return !armed.isEmpty();
    }

    /** Returns the number of requests that wait for {@link #deliverLate()}. */
    public synchronized int delayedCount() {
        return delayedRequests.size();
    }

    /** Waits until a request or an answer is held. */
    public void awaitHeld() throws InterruptedException {
        heldLatch().await();
    }

    /** Forwards the held request or answer. Nothing more is held until another fault is armed. */
    public synchronized void resume() {
        resumed.countDown();
        held = new CountDownLatch(1);
        resumed = new CountDownLatch(1);
    }

    /** Drops all traffic and hides the end of connections from both sides, until {@link #cutAll()}. */
    public void blackHole() {
        blackHole = true;
    }

    /** Forwards requests but drops all answers, until {@link #cutAll()}. */
    public void dropAnswers() {
        dropsAllAnswers = true;
    }

    /** Closes every connection. New connections work normally. */
    public void cutAll() {
        blackHole = false;
        dropsAllAnswers = false;
        List.copyOf(sockets).forEach(FaultyProxy::closeQuietly);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        resume();
        sockets.forEach(FaultyProxy::closeQuietly);
    }

    private synchronized CountDownLatch heldLatch() {
        return held;
    }

    private synchronized CountDownLatch signalHeldAndGetResumeLatch() {
        held.countDown();
        return resumed;
    }

    private synchronized Fault nextFault() {
        markedCount.incrementAndGet();
        Fault fault = armed.poll();
        return fault == null ? Fault.NONE : fault;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = connectFor(client);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                sockets.add(client);
                sockets.add(server);
                Link link = new Link(client, server);
                start("requests", link::forwardRequests);
                start("answers", link::forwardAnswers);
            }
        } catch (IOException closed) {
            // Either the proxy was closed, or the server is down. In the second case, keep accepting connections.
            if (!listener.isClosed()) {
                start("accept", this::accept);
            }
        }
    }

    private Socket connectFor(Socket client) throws IOException {
        try {
            int port = serverPort.getAsInt();
            if (port == NO_SERVER) {
                throw new IOException("No server is running");
            }
            return new Socket(InetAddress.getLoopbackAddress(), port);
        } catch (IOException refused) {
            client.close();
            throw refused;
        }
    }

    private static void start(String name, Runnable work) {
        Thread thread = new Thread(work, "proxy-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private static void closeQuietly(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException alreadyGone) {
            // The socket is already closed.
        }
    }

    private boolean isMarked(byte[] bytes, int length) {
        for (int from = 0; from + marker.length <= length; from++) {
            if (Arrays.equals(bytes, from, from + marker.length, marker, 0, marker.length)) {
                return true;
            }
        }
        return false;
    }

    /** One proxied connection. */
    private final class Link {
        private final Socket client;
        private final Socket server;
        private volatile @Nullable CountDownLatch answered;

        // A stream never continues after a gap, because TCP does not.
        private volatile boolean dropRequests;
        private volatile boolean dropAnswers;
        private volatile boolean holdAnswers;
        private final AtomicBoolean awaitsAnswer = new AtomicBoolean();

        Link(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void forwardRequests() {
            byte[] bytes = new byte[1 << 16];
            try {
                InputStream in = client.getInputStream();
                for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                    if (!handleRequest(bytes, length)) {
                        return;
                    }
                }
                end();
            } catch (IOException | InterruptedException e) {
                end();
            }
        }

        /** Returns whether the connection stays in use. */
        private boolean handleRequest(byte[] bytes, int length) throws IOException, InterruptedException {
            if (!awaitsAnswer.getAndSet(true)) {
                roundTrips.incrementAndGet();
            }
            Fault fault = isMarked(bytes, length) ? nextFault() : Fault.NONE;
            switch (fault) {
                case NONE -> forward(bytes, length);
                case CUT_BEFORE -> end();
                case CUT_AFTER -> {
                    forwardAndAwait(bytes, length);
                    end();
                }
                case CUT_WHILE -> {
                    dropAnswers = true;
                    forward(bytes, length);
                    closeQuietly(client);
                }
                case CUT_DELIVER_LATE -> {
                    byte[] delayed = Arrays.copyOf(bytes, length);
                    synchronized (FaultyProxy.this) {
                        delayedRequests.add(new DelayedRequest(this, delayed));
                    }
                    dropAnswers = true;
                    closeQuietly(client);
                }
                case HOLD_ANSWER -> {
                    holdAnswers = true;
                    forward(bytes, length);
                }
                case HOLD_REQUEST -> {
                    signalHeldAndGetResumeLatch().await();
                    forward(bytes, length);
                }
            }
            return fault == Fault.NONE || fault == Fault.HOLD_ANSWER || fault == Fault.HOLD_REQUEST;
        }

        private void deliver(byte[] request) {
            try {
                forwardAndAwait(request, request.length);
            } catch (IOException | InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            end();
        }

        private void forward(byte[] bytes, int length) throws IOException {
            if (blackHole) {
                dropRequests = true;
            } else if (!dropRequests) {
                server.getOutputStream().write(bytes, 0, length);
            }
        }

        private void forwardAndAwait(byte[] bytes, int length) throws IOException, InterruptedException {
            dropAnswers = true;
            CountDownLatch latch = new CountDownLatch(1);
            answered = latch;
            forward(bytes, length);
            latch.await();
        }

        void forwardAnswers() {
            byte[] bytes = new byte[1 << 16];
            try {
                InputStream in = server.getInputStream();
                OutputStream out = client.getOutputStream();
                for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                    awaitsAnswer.set(false);
                    answerBytes.addAndGet(length);
                    if (holdAnswers) {
                        signalHeldAndGetResumeLatch().await();
                        holdAnswers = false;
                    }
                    if (blackHole || dropsAllAnswers) {
                        dropAnswers = true;
                    } else if (!dropAnswers) {
                        out.write(bytes, 0, length);
                    }
                    signalAnswered();
                }
            } catch (IOException | InterruptedException e) {
                // The connection is closed below.
            }
            signalAnswered();
            end();
        }

        private void signalAnswered() {
            CountDownLatch latch = answered;
            if (latch != null) {
                latch.countDown();
            }
        }

        private void end() {
            if (blackHole) {
                return;
            }
            closeQuietly(client);
            closeQuietly(server);
            sockets.remove(client);
            sockets.remove(server);
        }
    }
}
