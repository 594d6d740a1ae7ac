package io.reprise.broker.ra.mqtt;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.reprise.broker.model.wire.CloseReason;
import io.reprise.broker.model.work.SerialWork;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs all work for one client id, one task at a time, on the pool for blocking calls. Everything that it reaches is therefore
 * single-threaded, also during a takeover. Its non-private methods may be called by any thread.
 */
final class Session implements Executor {
    private static final int TASKS_PER_TURN = 512;

    private final Sessions sessions;
    private final SessionStore store;
    private final OfflineSession offline;
    private final SerialWork work;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private @Nullable ConnectedSession connected;
    private boolean awaitsPermit;

    /** Work that keeps its order, and may have to wait for the outcomes of the publishes before it. */
    private record Command(Predicate<ConnectedSession> mustWait, boolean blocks, Runnable action) {}

    Session(Sessions sessions, SessionId id) {
        this.sessions = sessions;
        store = new SessionStore(sessions.context().broker(), id);
        offline = new OfflineSession(store, sessions.queues());
        work = new SerialWork(sessions.context().blocking(), this::turn);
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
        afterPublishes(() -> {
            try {
                attach(client);
            } catch (RuntimeException e) {
                MqttException refusal = MqttException.of(e);
                client.socket().close(refusal);
                ifCurrent(client, session -> session.close(refusal));
            }
        });
    }

    void receive(Client client, MqttMessage packet, int packetBytes) {
        commands.add(new Command(
                session -> session.mustWait(packet),
                ConnectedSession.blocks(packet),
                () -> ifCurrent(client, session -> session.receive(packet, packetBytes))));
        wake();
    }

    void refuse(Client client, MqttException cause) {
        afterPublishes(() -> ifCurrent(client, session -> session.close(cause)));
    }

    /** The socket has closed. Releases the connection's hold on this object. */
    void closed(Client client, CloseReason reason) {
        afterPublishes(() -> {
            try {
                ifCurrent(client, session -> session.ended(reason));
                detachIfEnded();
                reviewNow();
            } finally {
                sessions.release(store.id());
            }
        });
    }

    /** Does what is due for an offline session, and releases the caller's hold. */
    void review(Runnable then) {
        afterPublishes(() -> {
            reviewNow();
            sessions.release(store.id());
            then.run();
        });
    }

    /** Disconnects and deletes the session, and releases the caller's hold. The result says whether it existed. */
    CompletableFuture<Boolean> delete() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        boolean existed = store.header().isPresent();
                        disconnect(Reason.ADMINISTRATIVE_ACTION, "An administrator deleted the session");
                        offline.end();
                        reviewNow();
                        return existed;
                    } finally {
                        sessions.release(store.id());
                    }
                },
                this::afterPublishes);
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

    private void turn() {
        boolean more = true;
        for (int i = 0; more && i < TASKS_PER_TURN; i++) {
            try {
                more = step();
            } catch (RuntimeException e) {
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
                && (connected == null || !command.mustWait().test(connected));
        if (runs) {
            start(commands.remove());
        }
        return (connected != null && connected.deliver()) || runs || task != null;
    }

    private void start(Command command) {
        if (!command.blocks()) {
            command.action().run();
        } else if (sessions.blocking().acquire(() -> execute(() -> runWithPermit(command)))) {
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
            sessions.blocking().release();
        }
    }

    private void fail(RuntimeException failure) {
        MqttException cause = MqttException.of(failure);
        if (connected != null) {
            connected.close(cause);
        } else {
            sessions.reviewFailed(store.id(), cause);
        }
    }

    private void attach(Client client) {
        detachIfEnded();
        Will will = client.request().will();
        if (will != null) {
            client.vpn().requirePublish(will.message());
        }
        if (connected != null) {
            requireOwner(client);
            disconnect(Reason.TAKEN_OVER, "Another connection has this client id");
        }
        offline.review(nowMillis());
        requireOwner(client);
        if (client.request().cleanStart()) {
            offline.end();
        }
        if (client.request().expirySeconds() > 0) {
            sessions.queues().requireAllowance(client, SessionQueues.nameOf(client.id()));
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

    private void disconnect(Reason reason, String text) {
        if (connected != null) {
            connected.close(new MqttException(reason, text));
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
                sessions.schedule(store.id(), offline.review(nowMillis()));
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private long nowMillis() {
        return sessions.context().clock().millis();
    }
}
