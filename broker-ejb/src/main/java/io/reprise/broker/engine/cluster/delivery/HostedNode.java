package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.cluster.Reply;
import io.reprise.broker.engine.deliver.EngineFlow;
import io.reprise.broker.engine.deliver.lock.Fence;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.AnnotatedDelivery;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ExplainableDelivery;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The delivery service at the VPN owner's end of a link (a connection between two cluster nodes). It runs the other
 * node's commands, and releases that node's resources when the link ends.
 */
final class HostedNode implements LinkHandler, LinkedDelivery.Table {
    private final Link link;
    private final BrokerSpi broker;
    private final HostedLocks locks;
    private final HostedResources<HostedFlow> flows =
            new HostedResources<>(hosted -> hosted.flow().close());
    private final HostedResources<HostedSession> sessions = new HostedResources<>(HostedSession::close);
    private final HostedResources<TemporaryEndpoint> temporaries = new HostedResources<>(TemporaryEndpoint::close);
    private final HostedResources<Browse> browsers = new HostedResources<>(browser -> {});
    private final Map<Long, HostedConnection> connections = new ConcurrentHashMap<>();
    private final Map<Long, HostedSession> byHandle = new ConcurrentHashMap<>();

    HostedNode(Link link, BrokerSpi broker) {
        this.link = link;
        this.broker = broker;
        locks = new HostedLocks(link, broker);
    }

    @Override
    public void received(WireReader frame) {
        Command command = Command.read(frame);
        run(command, frame.readVarLong(), frame);
    }

    private void run(Command command, long id, WireReader frame) {
        switch (command) {
            case CREDIT -> sessions.find(id).ifPresent(session -> session.credit(frame));
            case REVOKE -> sessions.find(id).ifPresent(session -> session.revoke(frame.readVarLong()));
            case JOIN_BATCH -> sessionOf(id).ifPresent(session -> session.joinBatch(id, frame.readVarLong()));
            case PRESENT, BEGIN_BATCH -> present(command, id);
            case APPLY -> sessionOf(id).ifPresent(session -> session.apply(id, Codecs.constant(Codecs.ACTIONS, frame)));
            case RECORD_FAILURE ->
                sessionOf(id)
                        .map(session -> session.findForFailure(id))
                        .ifPresent(delivery -> delivery.recordFailure(Codecs.FAILURE.read(frame)));
            case RECORD_ENDING ->
                sessionOf(id)
                        .map(session ->
                                session.findForFailure(id) instanceof ExplainableDelivery delivery ? delivery : null)
                        .ifPresent(delivery -> delivery.recordEnding(Codecs.ENDING.read(frame)));
            case ANNOTATE ->
                sessionOf(id)
                        .map(session -> session.find(id) instanceof AnnotatedDelivery delivery ? delivery : null)
                        .ifPresent(delivery -> delivery.annotate(frame.readBytes()));
            case OPEN_SESSION -> openSession(flows.require(id), frame.readVarLong());
            case ATTACH -> flows.find(id).ifPresent(flow -> attach(flow, frame.readVarLong(), frame.readVarLong()));
            case END_CONNECTION ->
                Optional.ofNullable(connections.remove(id))
                        .ifPresent(connection -> connection.end(Codecs.CONNECTION_END.read(frame)));
            case ENABLE_PROBES -> flows.find(id).ifPresent(flow -> flow.enableProbes(Codecs.PAUSE_POLICY.read(frame)));
            case MARK_OUTAGE ->
                flowOfDelivery(id)
                        .ifPresent(flow -> flow.probing().markOutage(frame.readVarLong(), frame.readString()));
            case RESUME -> flows.find(id).ifPresent(HostedFlow::resume);
            case REPORT_COMMIT -> flows.find(id).ifPresent(flow -> flow.reportUnfinishedCommit(frame.readString()));
            case CLOSE_SESSION -> sessions.release(id);
            case UNBIND -> flows.release(id);
            case UNLOCK -> locks.unlock(id);
            case CLOSE_BROWSER -> browsers.release(id);
            default -> throw new MalformedWireException(command + " must be a request");
        }
    }

    @Override
    public void requested(WireReader frame, Reply reply) {
        Command command = Command.read(frame);
        long id = frame.readVarLong();
        switch (command) {
            case FAIL, REJECT ->
                fail(id, command == Command.REJECT)
                        .whenSettled(link.workers(), outcome -> reply.answer(Codecs.OUTCOME.encode(outcome)));
            case IS_ACTIVE ->
                reply.answer(Codecs.FLAG.encode(flows.find(id)
                        .filter(hosted -> hosted.flow().isActive())
                        .isPresent()));
            case LOCK -> reply.answer(Codecs.FLAG.encode(locks.tryLock(id, frame.readString(), frame.readString())));
            case TERM ->
                reply.answer(new WireWriter(Long.BYTES).writeLong(locks.term()).toByteArray());
            case OPEN_SESSION, UNBIND, UNLOCK, ENABLE_PROBES, RESUME -> {
                run(command, id, frame);
                reply.answer(Codecs.EMPTY);
            }
            default -> reply.answerFromWorker(() -> runBlocking(command, id, frame));
        }
    }

    private byte[] runBlocking(Command command, long id, WireReader frame) {
        WireWriter answer = new WireWriter(32);
        switch (command) {
            case PRESENT, BEGIN_BATCH -> Codecs.FLAG.write(answer, present(command, id));
            case PRESENT_ALL -> presentAll(id, frame, answer);
            case BIND -> bind(id, CallerCodec.read(frame, link), Codecs.BIND.read(frame));
            case START_REPLAY ->
                Codecs.RANGE.writeNullable(
                        answer,
                        flows.require(id)
                                .flow()
                                .startReplay(frame.readString(), Codecs.REPLAY.read(frame))
                                .orElse(null));
            case OPEN_BROWSER ->
                browsers.add(
                        id,
                        broker.redelivery()
                                .browse(
                                        CallerCodec.read(frame, link),
                                        Codecs.KIND.read(frame),
                                        frame.readString(),
                                        frame.readString()));
            case BROWSE ->
                Optional.ofNullable(browsers.require(id).next()).ifPresent(next -> MessageCopy.write(answer, next));
            case CREATE_TEMPORARY -> {
                TemporaryEndpoint endpoint =
                        broker.routing().createTemporary(CallerCodec.read(frame, link), Codecs.TEMPORARY.read(frame));
                temporaries.add(id, endpoint);
                answer.writeString(endpoint.name());
            }
            case CHANGE_QUEUE -> locks.change(id, Codecs.QUEUE_CHANGE.read(frame));
            case CLOSE_TEMPORARY -> temporaries.release(id);
            default -> throw new MalformedWireException(command + " must be a one-way frame");
        }
        return answer.toByteArray();
    }

    private void bind(long id, Caller caller, BindRequest request) {
        VpnSpi vpn = broker.vpn(link.vpnName());
        ConsumerFlow flow = broker.redelivery().bindFlow(caller, request);
        if (FlowDecorator.unwrap(flow) instanceof EngineFlow bound) {
            bound.attachedTo(link.peerNode());
        }
        flows.add(id, new HostedFlow(link, id, flow, vpn, HostedFlow.serialTasks(link)));
    }

    private void openSession(HostedFlow flow, long id) {
        flow.reportIfEnded();
        sessions.add(id, new HostedSession(flow, id, byHandle, null));
    }

    private void attach(HostedFlow flow, long id, long connectionId) {
        try {
            sessions.add(
                    id,
                    new HostedSession(
                            flow,
                            id,
                            byHandle,
                            connections.computeIfAbsent(connectionId, first -> HostedConnection.open(link, byHandle))));
        } catch (BrokerException e) {
            flow.reportEnd(flow.flow().end().orElse(new FlowEnd(e.code(), String.valueOf(e.getMessage()))));
        }
    }

    private PendingOutcome fail(long handle, boolean reject) {
        HostedSession session = byHandle.get(handle);
        Delivery delivery = session == null ? null : session.remove(handle);
        if (session == null || delivery == null) {
            return PendingOutcome.done();
        }
        return reject ? session.flow.vpn().reject(delivery) : session.flow.vpn().fail(delivery);
    }

    private boolean present(Command how, long handle) {
        HostedSession session = byHandle.get(handle);
        return session != null && session.present(handle, how == Command.BEGIN_BATCH);
    }

    private void presentAll(long sessionId, WireReader frame, WireWriter answer) {
        List<Long> handles =
                Stream.generate(frame::readVarLong).limit(frame.readVarInt()).toList();
        Set<Long> presented = sessions.find(sessionId)
                .map(session -> session.presentAll(handles))
                .orElse(Set.of());
        handles.forEach(handle -> Codecs.FLAG.write(answer, presented.contains(handle)));
    }

    /** Also finds a flow that has been unbound while one of its deliveries was running. */
    private Optional<HostedFlow> flowOfDelivery(long flowId) {
        return flows.find(flowId)
                .or(() -> byHandle.values().stream()
                        .map(session -> session.flow)
                        .filter(flow -> flow.id() == flowId)
                        .findAny());
    }

    private Optional<HostedSession> sessionOf(long handle) {
        return Optional.ofNullable(byHandle.get(handle));
    }

    @Override
    public @Nullable Delivery find(long handle) {
        if (handle == Delivery.NO_TOKEN) {
            return new Fence(handle);
        }
        return sessionOf(handle).map(session -> session.acknowledging(handle)).orElse(null);
    }

    @Override
    public void acknowledged(long handle, CommitOutcome outcome, boolean mayRollBack) {
        if (outcome instanceof CommitOutcome.Stored) {
            sessionOf(handle).ifPresent(session -> session.acknowledged(handle, mayRollBack));
        }
    }

    /** Returns the deliveries before it closes their flows, so that a standby consumer gets the messages in order. */
    @Override
    public void ended(String reason) {
        sessions.forEach(HostedSession::linkEnded);
        connections.values().forEach(connection -> connection.end(ConnectionEnd.ABORTED));
        sessions.close();
        flows.close();
        browsers.close();
        temporaries.close();
    }

    /** Releases the locks only now, so that a lock's next holder sees every work unit that the previous holder submitted. */
    @Override
    public void settled() {
        locks.close();
    }
}
