package io.reprise.broker.ra.amqp;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.amqp.message.Address;
import io.reprise.broker.ra.jms.ClientIds;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireConnection;
import io.reprise.broker.ra.wire.WireHandler;
import io.reprise.broker.ra.wire.WireSettings;
import jakarta.jms.InvalidClientIDException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.engine.Connection;
import org.apache.qpid.protonj2.engine.Engine;
import org.apache.qpid.protonj2.engine.EngineFactory;
import org.apache.qpid.protonj2.engine.exceptions.EngineStateException;
import org.apache.qpid.protonj2.engine.impl.ProtonConstants;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AMQPHeader;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.jspecify.annotations.Nullable;

/** Connects a socket to a protonj2 engine, and handles protocol headers, open, heartbeats and close. */
public final class AmqpTransport extends ChannelInboundHandlerAdapter implements WireHandler {
    private static final System.Logger LOG = SafeLogger.of(AmqpTransport.class);
    private static final String CONTAINER_ID = "reprise";
    private static final long MIN_IDLE_MILLIS = 100;
    private static final Symbol SOLE_CONNECTION = Symbol.valueOf("sole-connection-for-container");
    private static final Symbol[] CAPABILITIES = {
        SOLE_CONNECTION,
        Symbol.valueOf("ANONYMOUS-RELAY"),
        Symbol.valueOf("DELAYED_DELIVERY"),
        Symbol.valueOf("SHARED-SUBS")
    };
    private static final Map<Symbol, Object> PROPERTIES = Map.of(
            Symbol.valueOf("product"),
            "Reprise",
            Symbol.valueOf("version"),
            BuildInfo.current().version(),
            Symbol.valueOf("queue-prefix"),
            Address.QUEUE_PREFIX,
            Symbol.valueOf("topic-prefix"),
            Address.TOPIC_PREFIX);

    private final WireConnection wire;
    private final FrameReader reader;
    private final FrameWriter writer;
    private @Nullable Engine engine;
    private @Nullable WireClient client;
    private @Nullable AmqpConnection connection;
    private @Nullable ErrorCondition closeError;
    private @Nullable EngineFilter filter;
    private boolean amqpStarted;

    private AmqpTransport(WireConnection wire) {
        this.wire = wire;
        writer = new FrameWriter(wire);
        reader = new FrameReader(wire, this::onHeader, this::ingest, this::flushAcceptances);
    }

    public static WireHandler accept(WireConnection wire) {
        AmqpTransport transport = new AmqpTransport(wire);
        wire.channel().pipeline().addLast(transport.reader, transport);
        return transport;
    }

    private void onHeader(byte[] header) {
        boolean amqp = Arrays.equals(header, AMQPHeader.getAMQPHeader().toArray());
        if (amqp && client != null) {
            amqpStarted = true;
            ingest(header);
        } else if (amqp) {
            loginWithoutSasl(header);
        } else if (client == null
                && Arrays.equals(header, AMQPHeader.getSASLHeader().toArray())) {
            Engine withSasl = EngineFactory.PROTON.createEngine();
            EngineFilter.setSaslFrameSize(withSasl, wire.context().settings().maxFrameBytes());
            withSasl.saslDriver().server().setListener(new SaslLogin(wire, reader, admitted -> client = admitted));
            start(withSasl);
            ingest(header);
        } else {
            String hex = HexFormat.of().formatHex(header);
            refuseHeader(
                    CloseReason.PROTOCOL_ERROR,
                    hex.equals("414d515000000901")
                            ? "AMQP 0-9-1 is not supported; use an AMQP 1.0 client"
                            : "Not an AMQP 1.0 protocol header: " + hex);
        }
    }

    private void loginWithoutSasl(byte[] header) {
        reader.hold();
        wire.login(
                null,
                null,
                admitted -> {
                    client = admitted;
                    start(EngineFactory.PROTON.createNonSaslEngine());
                    onHeader(header);
                    reader.resume();
                },
                refusal -> refuseHeader(SaslLogin.reasonFor(refusal), String.valueOf(refusal.getMessage())));
    }

    /** Answers with the header that the client should have sent [AMQP 1.0 §2.2], unless it should only try again. */
    private void refuseHeader(CloseReason reason, String detail) {
        if (reason != CloseReason.UNAVAILABLE) {
            writer.write((client == null ? AMQPHeader.getSASLHeader() : AMQPHeader.getAMQPHeader()).getBuffer());
        }
        wire.disconnect(reason, detail);
    }

    private void start(Engine created) {
        WireSettings settings = wire.context().settings();
        engine = created;
        created.configuration().setMaxTransfersPerDelivery(Integer.MAX_VALUE); // The message size is limited instead.
        created.outputConsumer(frame -> {
            if (wire.canAnswer()) {
                writer.write(frame);
            }
        });
        created.errorHandler(failed -> wire.execute(() -> onFailure(failed.failureCause())));
        filter = EngineFilter.install(created, this);
        // Half the real timeout is advertised [AMQP 1.0 §2.4.5].
        created.start()
                .setContainerId(CONTAINER_ID)
                .setMaxFrameSize(settings.maxFrameBytes())
                .setChannelMax(settings.maxLinks() - 1)
                .setIdleTimeout(settings.idleTimeout().toMillis() / 2)
                .setOfferedCapabilities(CAPABILITIES)
                .setProperties(PROPERTIES)
                .openHandler(this::onOpen);
    }

    private void ingest(byte[] bytes) {
        try {
            Objects.requireNonNull(engine)
                    .ingest(new ProtonByteArrayBuffer(bytes)
                            .setWriteOffset(bytes.length)
                            .convertToReadOnly());
        } catch (EngineStateException e) {
            onFailure(e);
        }
    }

    void flushAcceptances() {
        if (connection != null) {
            connection.commits().acceptances().flush();
        }
    }

    private void onFailure(Throwable cause) {
        LOG.log(System.Logger.Level.DEBUG, "The AMQP engine rejected a frame", cause);
        wire.disconnect(CloseReason.PROTOCOL_ERROR, "Invalid frame: " + cause.getMessage());
    }

    private void onOpen(Connection proton) {
        WireClient admitted = Objects.requireNonNull(client);
        long idleMillis = proton.getRemoteIdleTimeout();
        if ((idleMillis > 0 && idleMillis < MIN_IDLE_MILLIS)
                || proton.getRemoteMaxFrameSize() < ProtonConstants.MIN_MAX_AMQP_FRAME_SIZE) {
            disconnect(
                    CloseReason.PROTOCOL_ERROR,
                    new ErrorCondition(
                            AmqpError.INVALID_FIELD,
                            "idle-time-out must be at least 100 ms, and max-frame-size at least 512"));
            return;
        }
        if (!Termini.has(proton.getRemoteDesiredCapabilities(), SOLE_CONNECTION)) {
            open(proton, admitted, () -> {});
            return;
        }
        String containerId = proton.getRemoteContainerId();
        reader.hold();
        wire.runBlocking(
                () -> reserve(admitted.vpnName(), containerId),
                freeId -> {
                    if (wire.isOpen()) {
                        open(proton, admitted, freeId);
                        reader.resume();
                    } else {
                        wire.runBlocking(freeId);
                    }
                },
                this::refuseContainerId);
    }

    private Runnable reserve(String vpnName, String containerId) {
        try {
            return ClientIds.of(wire.context().broker())
                    .reserve(vpnName, containerId, displaced -> wire.execute(() -> refuseContainerId(displaced)));
        } catch (InvalidClientIDException e) {
            throw new BrokerException(ErrorCode.ALREADY_EXISTS, String.valueOf(e.getMessage()), e);
        }
    }

    private void refuseContainerId(BrokerException cause) {
        if (cause.code() == ErrorCode.ALREADY_EXISTS) {
            disconnect(
                    CloseReason.LOGIN_REFUSED,
                    new ErrorCondition(
                            AmqpError.INVALID_FIELD,
                            cause.getMessage(),
                            Map.of(Symbol.valueOf("invalid-field"), Symbol.valueOf("container-id"))));
        } else {
            wire.disconnect(CloseReason.UNAVAILABLE, String.valueOf(cause.getMessage()));
        }
    }

    private void open(Connection proton, WireClient admitted, Runnable freeId) {
        try {
            connection = new AmqpConnection(this, admitted, proton.getRemoteContainerId(), freeId);
        } catch (BrokerException e) {
            wire.runBlocking(freeId);
            wire.disconnect(CloseReason.UNAVAILABLE, String.valueOf(e.getMessage()));
            return;
        }
        connection.serve(proton);
        wire.idleTimeout(wire.context().settings().idleTimeout());
        long periodMillis = proton.getRemoteIdleTimeout() / 2;
        if (periodMillis > 0) {
            Future<?> heartbeat = wire.channel()
                    .eventLoop()
                    .scheduleWithFixedDelay(this::sendHeartbeat, periodMillis, periodMillis, TimeUnit.MILLISECONDS);
            wire.channel().closeFuture().addListener(closed -> heartbeat.cancel(false));
        }
    }

    /** Nothing may follow a close frame [AMQP 1.0 §2.4.3]. */
    private void sendHeartbeat() {
        if (wire.canAnswer()) {
            writer.writeDirectly(null);
        }
    }

    WireConnection wire() {
        return wire;
    }

    FrameReader reader() {
        return reader;
    }

    /** Returns the flow frame for a link that is being handled now, or null. */
    @Nullable
    Flow linkFlow() {
        return Objects.requireNonNull(filter).linkFlow();
    }

    /** Closes with a more specific condition than the reason alone would give. */
    void disconnect(CloseReason reason, ErrorCondition error) {
        closeError = error;
        wire.disconnect(reason, error.getDescription());
    }

    @Override
    public boolean owesAnswers() {
        return connection != null && connection.commits().isPending();
    }

    @Override
    public void writeClosingPacket(CloseReason reason, String detail) {
        if (amqpStarted) {
            if (connection == null) {
                writer.writeDirectly(new Open()
                        .setContainerId(CONTAINER_ID)
                        .setProperties(Map.of(Symbol.valueOf("amqp:connection-establishment-failed"), true)));
            }
            ErrorCondition error = closeError == null ? AmqpErrors.of(reason, detail) : closeError;
            writer.writeDirectly(reason == CloseReason.CLIENT_CLOSED ? new Close() : new Close().setError(error));
        }
        writer.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (connection != null && context.channel().isWritable()) {
            wire.execute(connection::resumeLinks);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (connection != null) {
            connection.socketClosed();
        }
    }
}
