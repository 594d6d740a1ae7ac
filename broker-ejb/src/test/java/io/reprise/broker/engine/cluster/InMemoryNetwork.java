package io.reprise.broker.engine.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects the transports of several brokers in one JVM, and injects network faults. Thread-safe. */
public final class InMemoryNetwork {
    private final List<Port> ports = new ArrayList<>();

    /** Returns the transport of a new member. */
    public synchronized Port port(String name) {
        Port port = new Port(name + "-" + ports.size());
        ports.add(port);
        return port;
    }

    private void reportViews(boolean merged) {
        List<Port> connected = ports.stream().filter(Port::isInView).toList();
        Set<String> view = connected.stream().map(Port::address).collect(Collectors.toSet());
        connected.forEach(port -> port.deliver(listener -> listener.viewChanged(view, merged)));
    }

    /** One member's connection to the network. It receives on a thread of its own. */
    public final class Port implements Transport {
        private final String address;
        private final ExecutorService receiver = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "in-memory-network");
            thread.setDaemon(true);
            return thread;
        });
        private final List<Runnable> held = new ArrayList<>();
        private @Nullable Listener listener;
        private boolean expelled;
        private boolean holding;
        private int framesToDrop;
        private volatile int largestFrameBytes;

        private Port(String address) {
            this.address = address;
        }

        @Override
        public void start(NodeIdentity identity, Listener events) {
            change(() -> {
                listener = events;
                reportViews(false);
            });
            awaitDelivered();
        }

        /** Waits until this member has processed the views and frames that have reached it. */
        public void awaitDelivered() {
            if (!receiver.isShutdown()) {
                CompletableFuture.runAsync(() -> {}, receiver).join();
            }
        }

        @Override
        public String address() {
            return address;
        }

        @Override
        public void send(String member, byte[] frame) {
            change(() -> ports.stream()
                    .filter(port -> port.address.equals(member) && port.isInView() && isInView())
                    .forEach(port -> port.receive(address, frame)));
        }

        private void receive(String sender, byte[] frame) {
            largestFrameBytes = Math.max(largestFrameBytes, frame.length);
            Runnable delivery = () -> deliver(events -> events.received(sender, frame));
            if (framesToDrop > 0) {
                framesToDrop--;
            } else if (holding) {
                held.add(delivery);
            } else {
                delivery.run();
            }
        }

        private void deliver(Consumer<Listener> event) {
            Listener target = listener;
            if (target != null) {
                receiver.execute(() -> event.accept(target));
            }
        }

        private boolean isInView() {
            return listener != null && !expelled;
        }

        /** Returns the size of the largest frame that was sent to this member. */
        public int largestFrameBytes() {
            return largestFrameBytes;
        }

        /** Delays the frames to this member until {@link #release}, without changing any view. */
        public void hold() {
            change(() -> holding = true);
        }

        public int heldFrames() {
            synchronized (InMemoryNetwork.this) {
                return held.size();
            }
        }

        public void release() {
            change(() -> {
                holding = false;
                held.forEach(Runnable::run);
                held.clear();
            });
        }

        /** Drops the next frame to this member, which a real transport must not do. */
        public void loseNextFrame() {
            change(() -> framesToDrop++);
        }

        /** Removes this member from the other members' view, without its noticing. */
        public void expel() {
            change(() -> {
                expelled = true;
                reportViews(false);
            });
        }

        /** Separates this member from the others. Both sides notice, and the held frames are lost. */
        public void cut() {
            change(() -> {
                expel();
                held.clear();
                deliver(events -> events.viewChanged(Set.of(address), false));
            });
        }

        /** Delivers the held frames, and then reports a merge to all members. */
        public void merge() {
            change(() -> {
                expelled = false;
                release();
                reportViews(true);
            });
        }

        @Override
        public void close() {
            change(() -> {
                listener = null;
                receiver.shutdown();
                reportViews(false);
            });
        }

        private void change(Runnable step) {
            synchronized (InMemoryNetwork.this) {
                step.run();
            }
        }
    }
}
