package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.consumer.CommittingFlow;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.ProbingFlow;
import io.reprise.broker.model.vpn.Caller;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A local consumer's flow, bound on the node that owns the VPN. It ends with the connection (link) to that node. Thread-safe. */
final class LinkedFlow implements ConsumerFlow, CommittingFlow, ProbingFlow, LinkedOwner.Target {
    final LinkedOwner owner;
    final long id;
    final boolean selective;
    final BindRequest request;
    private final Set<LinkedSession> sessions = ConcurrentHashMap.newKeySet();
    private volatile Optional<FlowEnd> end = Optional.empty();
    private volatile boolean closed;
    private volatile Optional<ConsumerPause> pause = Optional.empty();
    private volatile @Nullable Runnable onPauseChange;

    private LinkedFlow(LinkedOwner owner, BindRequest request) {
        this.request = request;
        this.selective = !request.selector().isBlank();
        this.owner = owner;
        id = owner.nextId();
    }

    static ConsumerFlow bind(LinkedOwner owner, Caller caller, BindRequest request) {
        LinkedFlow flow = new LinkedFlow(owner, request);
        owner.open(Codecs.BIND
                .at(owner.link().negotiatedLevel())
                .write(CallerCodec.write(Command.BIND.to(flow.id), caller), request));
        owner.register(flow.id, flow);
        return flow;
    }

    @Override
    public ConsumerSession openSession() {
        requireOpen();
        LinkedSession session = new LinkedSession(this, false);
        owner.open(Command.OPEN_SESSION.to(id).writeVarLong(session.id));
        add(session);
        return session;
    }

    /** Opens a session of an AMQP or MQTT connection, without waiting for the owner. */
    LinkedSession attach(long connectionId) {
        requireOpen();
        LinkedSession session = new LinkedSession(this, true);
        owner.send(Command.ATTACH.to(id).writeVarLong(session.id).writeVarLong(connectionId));
        add(session);
        return session;
    }

    private void requireOpen() {
        if (closed) {
            throw new BrokerException(
                    end.map(FlowEnd::code).orElse(ErrorCode.NOT_ALLOWED),
                    "The flow is closed: " + end.map(FlowEnd::reason).orElse(""));
        }
    }

    private void add(LinkedSession session) {
        owner.register(session.id, session);
        sessions.add(session);
        if (closed) {
            session.stopped();
        }
    }

    void remove(LinkedSession session) {
        sessions.remove(session);
        owner.unregister(session.id);
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public boolean isActive() {
        return !closed
                && owner.callIfOpen(Command.IS_ACTIVE.to(id))
                        .map(Codecs.FLAG::read)
                        .orElse(false);
    }

    @Override
    public Optional<ReplayRange> startReplay(String replayId, ReplayRequest request) {
        // The replay id makes it safe to repeat the request at the next owner.
        return Optional.ofNullable(Codecs.RANGE.readNullable(
                owner.open(Codecs.REPLAY.write(Command.START_REPLAY.to(id).writeString(replayId), request))));
    }

    @Override
    public Optional<FlowEnd> end() {
        return end;
    }

    @Override
    public void enableProbes(PausePolicy policy, Runnable onChange) {
        FormatLevel level = owner.link().formatLevel();
        onPauseChange = onChange;
        var unused = owner.callIfOpen(Codecs.PAUSE_POLICY.at(level).write(Command.ENABLE_PROBES.to(id), policy));
    }

    @Override
    public Optional<ConsumerPause> pause() {
        return pause;
    }

    @Override
    public void markOutage(long msgId, String cause) {
        owner.send(Command.MARK_OUTAGE.to(id).writeVarLong(msgId).writeString(cause));
    }

    @Override
    public void reportUnfinishedCommit(String commit) {
        owner.send(Command.REPORT_COMMIT.to(id).writeString(commit));
    }

    @Override
    public void resume() {
        var unused = owner.callIfOpen(Command.RESUME.to(id));
    }

    /** Waits for the owner, so that the endpoint is free for a consumer on any node afterwards. */
    @Override
    public void close() {
        if (stop(Optional.empty())) {
            var unused = owner.callIfOpen(Command.UNBIND.to(id));
        }
    }

    @Override
    public void notified(Notice notice, WireReader frame) {
        if (notice == Notice.PAUSE_CHANGED) {
            pause = Optional.ofNullable(Codecs.PAUSE.readNullable(frame));
            owner.execute(onPauseChange);
        } else if (stop(Optional.of(Codecs.FLOW_END.read(frame)))) {
            owner.send(Command.UNBIND.to(id));
        }
    }

    @Override
    public void linkEnded(FlowEnd cause) {
        stop(Optional.of(cause));
    }

    private boolean stop(Optional<FlowEnd> cause) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            end = cause;
            closed = true;
        }
        owner.unregister(id);
        sessions.forEach(LinkedSession::stopped);
        return true;
    }
}
