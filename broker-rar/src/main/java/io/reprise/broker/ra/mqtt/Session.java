package io.reprise.broker.ra.mqtt;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.work.SerialWork;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs all work for one client id, one task at a time, on the pool for blocking calls. The session's state is therefore
 * single-threaded, even when another connection takes over the client id. Any thread may call the non-private methods.
 */
final class Session implements Executor {
    private static final int TASKS_PER_BATCH = 512;
    private static final long LOCK_RETRY_MILLIS = 20;

    /** These attempts take ten seconds, which is enough for a cluster to drop an unresponsive node that holds the session's lock. */
    private static final int LOCK_ATTEMPTS = 500;

    private final Sessions sessions;
    private final SessionLock lock;
    private final SessionStore store;
    private final OfflineSession offline;
    private final SerialWork work;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Deque<Command> commands = new ConcurrentLinkedDeque<>();
    private @Nullable ConnectedSession connected;
    private boolean awaitsPermit;
    private boolean awaitsLock;

    /** An action that runs in submission order, and may have to wait for the outcomes of earlier publishes. */
    private record Command(Predicate<ConnectedSession> mustWait, boolean blocks, Runnable action) {}

    Session(Sessions sessions, SessionId id) {
        this.sessions = sessions;
        lock = new SessionLock(sessions.context().broker(), id, () -> afterPublishes(this::yieldIfInterrupted));
        store = new SessionStore(sessions.context().broker(), id, lock);
        offline = new OfflineSession(store, sessions.queues(), sessions.alarms());
        work = new SerialWork(sessions.context().blockingPool(), this::runBatch);
    }

    /** Runs a callback, ahead of any waiting commands. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        wake();
    }

    void wake() {
        work.signal();
    }

    void connect(Client client) {
        afterPublishes(() -> whenLocked(LOCK_ATTEMPTS, () -> lockFor(client), () -> attach(client), failure -> {
            MqttException refusal = MqttException.of(failure);
            client.socket().close(refusal);
            ifCurrent(client, session -> session.close(refusal));
        }));
    }

    void receive(Client client, MqttMessage packet, int packetBytes) {
        commands.add(new Command(
                session -> session.mustWait(packet),
                ConnectedSession.blocks(packet),
                () -> ifCurrent(client, session -> {
                    try {
                        session.receive(packet, packetBytes);
                    } catch (MqttException illegal) {
                        // The earlier publishes are acknowledged first, or the client would send them again.
                        commands.addFirst(
                                new Command(ConnectedSession::isPublishing, false, () -> session.close(illegal)));
                    }
                })));
        wake();
    }

    void refuse(Client client, MqttException cause) {
        afterPublishes(() -> ifCurrent(client, session -> session.close(cause)));
    }

    /** Handles the closing of the socket, and releases the connection's reference to this session. */
    void closed(Client client, CloseReason reason) {
        afterPublishes(() -> {
            try {
                ifCurrent(client, session -> session.ended(reason));
                detachIfEnded();
                reviewNow();
            } finally {
                unlockIfOffline();
                sessions.release(store.id());
            }
        });
    }

    /** Publishes an offline session's will and expires it, if due. Ends a session that has missed a message. Then releases the caller's reference. */
    void review(Runnable onDone) {
        afterPublishes(() -> {
            reviewNow();
            sessions.release(store.id());
            onDone.run();
        });
    }

    /** Disconnects and deletes the session, and releases the caller's reference. Yields whether it existed. */
    CompletableFuture<Boolean> delete() {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        afterPublishes(() -> whenLocked(
                LOCK_ATTEMPTS,
                () -> lock.tryAcquire(Reason.ADMINISTRATIVE_ACTION),
                () -> result.complete(deleteNow()),
                result::completeExceptionally));
        return result.whenComplete((existed, failure) -> sessions.release(store.id()));
    }

    private boolean deleteNow() {
        try {
            boolean existed = store.header().isPresent();
            disconnect(Reason.ADMINISTRATIVE_ACTION);
            offline.end();
            return existed;
        } finally {
            reviewNow();
        }
    }

    /** Runs an action under the session's cluster-wide lock. While another node holds it, commands wait without blocking a thread. */
    private void whenLocked(
            int attempts, BooleanSupplier acquire, Runnable action, Consumer<RuntimeException> onFailure) {
        try {
            yieldIfInterrupted();
            if (acquire.getAsBoolean()) {
                action.run();
                return;
            }
            if (attempts == 1 || sessions.isClosing()) {
                throw new BrokerException(ErrorCode.VPN_STARTING, "Another node has not released " + store.id());
            }
            commands.addFirst(
                    new Command(any -> false, true, () -> whenLocked(attempts - 1, acquire, action, onFailure)));
            awaitsLock = true;
            var unused = sessions.context()
                    .timer()
                    .schedule(() -> execute(() -> awaitsLock = false), LOCK_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }

    /** Checks the client's rights before locking, so that a rejected client cannot disconnect the current one. */
    private boolean lockFor(Client client) {
        Will will = client.request().will();
        if (will != null) {
            client.vpn().requirePublish(will.message());
        }
        if (lock.tryAcquire(null)) {
            return true;
        }
        requireOwner(client);
        return lock.tryAcquire(Reason.TAKEN_OVER);
    }

    /**
     * Disconnects the client and releases the lock if the lock was lost or another node demands it. The will and expiry
     * are checked when the socket has closed, unless another node has the session by then.
     */
    private void yieldIfInterrupted() {
        Reason reason = lock.interruption();
        if (reason != null) {
            try {
                disconnect(reason);
            } catch (RuntimeException e) {
                fail(e);
            } finally {
                lock.release();
            }
        }
    }

    static MqttException eviction(Reason reason) {
        return new MqttException(
                reason,
                switch (reason) {
                    case TAKEN_OVER -> "Another connection has this client id";
                    case ADMINISTRATIVE_ACTION -> "An administrator deleted the session";
                    default -> "This node has lost contact with the VPN's owner; connect again";
                });
    }

    private void afterPublishes(Runnable action) {
        commands.add(new Command(ConnectedSession::isPublishing, true, action));
        wake();
    }

    private void ifCurrent(Client client, Consumer<ConnectedSession> action) {
        if (connected != null && connected.serves(client) && !connected.hasEnded()) {
            action.accept(connected);
        }
    }

    private void runBatch() {
        boolean more = true;
        for (int i = 0; more && i < TASKS_PER_BATCH; i++) {
            try {
                more = step();
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }
        if (connected != null) {
            connected.flush();
        }
        if (more) {
            wake();
        }
    }

    private boolean step() {
        Runnable task = tasks.poll();
        if (task != null) {
            task.run();
        }
        Command command = commands.peek();
        boolean runs = command != null
                && !awaitsPermit
                && !awaitsLock
                && (connected == null || !command.mustWait().test(connected));
        if (runs) {
            start(commands.remove());
        }
        return (connected != null && connected.deliver()) || runs || task != null;
    }

    private void start(Command command) {
        if (!command.blocks()) {
            command.action().run();
        } else if (sessions.blockingPermits().acquire(() -> execute(() -> runWithPermit(command)))) {
            runWithPermit(command);
        } else {
            awaitsPermit = true;
        }
    }

    private void runWithPermit(Command command) {
        awaitsPermit = false;
        try {
            command.action().run();
        } finally {
            sessions.blockingPermits().release();
        }
    }

    private void fail(Throwable failure) {
        MqttException cause = MqttException.of(failure);
        if (connected != null) {
            connected.close(cause);
        } else {
            sessions.reviewFailed(store.id(), cause);
        }
    }

    private void attach(Client client) {
        detachIfEnded();
        if (connected != null) {
            requireOwner(client);
            disconnect(Reason.TAKEN_OVER);
        }
        offline.review(nowMillis());
        requireOwner(client);
        if (client.request().cleanStart()) {
            offline.end();
        }
        if (client.request().expirySeconds() > 0) {
            sessions.queues().requireWithinQueueLimit(client, SessionQueues.nameOf(client.id()));
        }
        sessions.schedule(store.id(), OptionalLong.empty());
        connected =
                new ConnectedSession(new SessionContext(client, store, this, sessions.context(), sessions.queues()));
        connected.open();
    }

    private void requireOwner(Client client) {
        boolean owns = store.header()
                .map(header ->
                        header.owner().username().equals(client.identity().username()))
                .orElse(true);
        MqttException.require(owns, Reason.NOT_AUTHORIZED, "The session of this client id belongs to another user");
    }

    private void disconnect(Reason reason) {
        if (connected != null) {
            connected.close(eviction(reason));
            detachIfEnded();
        }
    }

    private void detachIfEnded() {
        ConnectedSession ending = connected;
        if (ending != null && ending.hasEnded()) {
            connected = null;
            ending.detach();
        }
    }

    private void reviewNow() {
        try {
            if (connected == null && !sessions.isClosing()) {
                // If another node holds the session's lock, that node checks the will and expiry afterwards.
                sessions.schedule(
                        store.id(), lock.tryAcquire(null) ? offline.review(nowMillis()) : OptionalLong.empty());
            } else if (connected != null && SessionQueues.reasonToEnd(store).isPresent()) {
                // The next review follows the closing of the socket.
                connected.close(new MqttException(
                        Reason.QUOTA_EXCEEDED, "The session has ended, because its queue could not take a message"));
            }
        } catch (RuntimeException e) {
            fail(e);
        } finally {
            unlockIfOffline();
        }
    }

    private void unlockIfOffline() {
        if (connected == null) {
            lock.release();
        }
    }

    private long nowMillis() {
        return sessions.context().clock().millis();
    }
}
