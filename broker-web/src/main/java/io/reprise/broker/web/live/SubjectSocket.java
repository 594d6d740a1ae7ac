package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.undertow.SocketBackPressure;
import io.reprise.broker.web.undertow.SocketWrites;
import jakarta.websocket.CloseReason;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.Session;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The server endpoint of one WebSocket at {@code /rest/ws}. */
final class SubjectSocket extends Endpoint {
    private static final System.Logger LOG = SafeLogger.of(SubjectSocket.class);

    /** A peer that accepts no data for this long, including heartbeats, is disconnected. */
    private static final long IDLE_MILLIS = 60_000;

    private final BrokerSource source;
    private final InstantSource clock;
    private final LiveConnections connections;
    private final Executor executor;
    private @Nullable SocketConnection connection;
    private @Nullable IncomingFrames frames;

    SubjectSocket(BrokerSource source, InstantSource clock, LiveConnections connections, Executor executor) {
        this.source = source;
        this.clock = clock;
        this.connections = connections;
        this.executor = executor;
    }

    @Override
    public void onOpen(Session session, EndpointConfig config) {
        session.setMaxTextMessageBufferSize(IncomingFrames.MAX_CHARACTERS);
        session.setMaxIdleTimeout(IDLE_MILLIS);
        WebSocketSender sender = new AsyncSessionSender(session);
        try {
            SocketVpn vpn =
                    new SocketVpn(source, user(session).vpn(), user(session).client(), session.getId());
            StreamMemory.Client client = new StreamMemory.Client(
                    MemoryBudget.of(source.broker()), user(session).connection());
            SocketConnection newConnection = new SocketConnection(sender, vpn, clock, connections, executor, client);
            connection = newConnection;
            connections.add(newConnection, user(session).login());
            frames = new IncomingFrames(newConnection, client, new SocketBackPressure(session));
            session.addMessageHandler(String.class, frames);
        } catch (BrokerException refusal) {
            sender.close(CloseReason.CloseCodes.TRY_AGAIN_LATER, String.valueOf(refusal.getMessage()));
        }
    }

    @Override
    public void onClose(Session session, CloseReason reason) {
        if (connection != null) {
            connection.onDisconnected();
        }
        if (frames != null) {
            frames.close();
        }
    }

    @Override
    public void onError(Session session, Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "a WebSocket connection failed", failure);
        if (connection != null) {
            connection.close("it is incomplete");
        }
    }

    /** Returns the principal that {@link WebSocketUpgradeFilter} sets on every request. */
    private static SocketUser user(Session session) {
        if (session.getUserPrincipal() instanceof SocketUser user) {
            return user;
        }
        throw new BrokerException(ErrorCode.UNAUTHORIZED, "the WebSocket has no user");
    }

    private record AsyncSessionSender(Session session) implements WebSocketSender {
        private static final int MAX_REASON_CHARACTERS = 40;

        @Override
        public void send(List<byte[]> frames, Runnable onSent, Runnable onFailure) {
            SocketWrites.sendTexts(session, frames, onSent, onFailure);
        }

        @Override
        public void ping() {
            try {
                session.getAsyncRemote().sendPing(ByteBuffer.allocate(0));
            } catch (IOException | IllegalStateException alreadyClosed) {
                LOG.log(System.Logger.Level.DEBUG, "a WebSocket was already closed", alreadyClosed);
            }
        }

        @Override
        public void close(CloseReason.CloseCode code, String reason) {
            String truncatedReason =
                    reason.length() <= MAX_REASON_CHARACTERS ? reason : reason.substring(0, MAX_REASON_CHARACTERS);
            try {
                session.close(new CloseReason(code, truncatedReason));
            } catch (IOException alreadyClosed) {
                LOG.log(System.Logger.Level.DEBUG, "a WebSocket was already closed", alreadyClosed);
            }
        }
    }
}
