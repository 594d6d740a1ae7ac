package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.CallerCodec;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A work unit or an XA step, with its sender.
 *
 * @param clientName the client whose statistics count the messages, if any
 * @param branch null unless this is a step of an XA branch
 * @param unit empty for the steps that complete a branch or a lease
 * @param slot null unless this is a step of a slot
 */
public record SendRequest(
        Step step,
        Caller caller,
        @Nullable String clientName,
        @Nullable BranchId branch,
        WorkUnit unit,
        @Nullable SlotExchange slot) {
    private static final List<Step> STEPS = List.of(Step.values());
    private static final ValueCodec<String> TEXT = ValueCodec.of(String.class);
    private static final ValueCodec<BranchId> BRANCH = ValueCodec.of(BranchId.class);
    private static final ValueCodec<CommitTicket> TICKET = ValueCodec.of(CommitTicket.class);
    private static final ValueCodec<List<Message>> MESSAGES =
            ValueCodec.of(Message.class).list();
    private static final ValueCodec<List<SessionChange>> CHANGES =
            ValueCodec.of(SessionChange.class).list();
    private static final int UNAWAITED = 1;

    private static final int TRANSACTED = 1 << 1;

    private static final int MESSAGE_OVERHEAD_BYTES = 256;
    private static final long MAX_BYTES = Integer.MAX_VALUE / 2;

    public SendRequest(
            Step step, Caller caller, @Nullable String clientName, @Nullable BranchId branch, WorkUnit unit) {
        this(step, caller, clientName, branch, unit, null);
    }

    /** Runs the request on a local engine. See {@link Step#blocks}. */
    PendingOutcome run(VpnSpi vpn) {
        return switch (step) {
            case COMMIT -> vpn.submit(unit);
            case PREPARE -> vpn.submitPrepare(xid(), unit);
            case COMMIT_PREPARED -> vpn.submitCommitPrepared(xid());
            case ROLLBACK_PREPARED -> PendingOutcome.of(vpn.rollbackPrepared(xid()));
            case FORGET -> PendingOutcome.of(vpn.forgetHeuristic(xid()));
            case LEASE_SLOT, COMPLETE_SLOT -> Objects.requireNonNull(slot).run(vpn, unit);
        };
    }

    /** Whether it is a remote client's non-persistent send, which may have returned to that client before it is answered. */
    boolean isUnawaitedByClient() {
        return unit.isAnsweredAtAdmission() && unit.publishes().get(0).origin() != null;
    }

    byte[] encodeAnswer(CommitOutcome outcome) {
        return slot == null ? OutcomeCodec.encode(outcome) : slot.encodeAnswer(outcome);
    }

    CommitOutcome readAnswer(WireReader in) {
        return slot == null ? OutcomeCodec.read(in) : slot.readAnswer(in);
    }

    private BranchId xid() {
        return Objects.requireNonNull(branch);
    }

    /** Returns the credit that the request needs, which is none without messages. */
    long sizeBytes() {
        long size = 0;
        for (Message message : unit.publishes()) {
            size += MessageMemory.bytes(message) + MESSAGE_OVERHEAD_BYTES;
        }
        return size;
    }

    /** @param acknowledged the work unit's deliveries, which must all belong to the link that carries the request */
    byte[] encode(Link link, List<LinkedDelivery> acknowledged) {
        long size = sizeBytes();
        if (size > MAX_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "transaction of " + unit.publishes().size() + " messages",
                    size + " B",
                    "at most " + MAX_BYTES + " B");
        }
        WireWriter out = new WireWriter((int) size + 128).writeByte(step.ordinal());
        if (slot != null) {
            slot.write(out);
        }
        CallerCodec.write(out, caller);
        TEXT.writeNullable(out, clientName);
        BRANCH.writeNullable(out, branch);
        MESSAGES.write(out, unit.publishes()).writeByte(unit.isAnsweredAtAdmission() ? 1 : 0);
        if (unit.isAnsweredAtAdmission()) {
            out.writeLong(unit.sender().value());
        }
        CHANGES.write(out, unit.sessionChanges()).writeVarInt(acknowledged.size());
        acknowledged.forEach(delivery -> out.writeVarLong(delivery.handle()));
        TICKET.writeNullable(out, unit.ticket());
        out.writeByte(flags());
        return out.toByteArray();
    }

    private int flags() {
        return (unit.isUnawaited() ? UNAWAITED : 0) | (unit.isTransacted() ? TRANSACTED : 0);
    }

    /** @param deliveries returns the delivery of a handle, or throws */
    static SendRequest read(WireReader in, Link link, LongFunction<Delivery> deliveries) {
        Step step = STEPS.get(in.readByte());
        SlotExchange slot = step == Step.LEASE_SLOT || step == Step.COMPLETE_SLOT ? SlotExchange.read(in) : null;
        return new SendRequest(
                step,
                CallerCodec.read(in, link),
                TEXT.readNullable(in),
                BRANCH.readNullable(in),
                readUnit(in, deliveries),
                slot);
    }

    private static WorkUnit readUnit(WireReader in, LongFunction<Delivery> deliveries) {
        List<Message> messages = MESSAGES.read(in);
        boolean answeredAtAdmission = in.readByte() == 1;
        WorkUnit unit =
                answeredAtAdmission ? WorkUnit.sending(messages.get(0), new SenderId(in.readLong())) : new WorkUnit();
        if (!answeredAtAdmission) {
            messages.forEach(unit::publish);
        }
        CHANGES.read(in).forEach(unit::change);
        for (int left = in.readCount(); left > 0; left--) {
            unit.acknowledge(deliveries.apply(in.readVarLong()));
        }
        CommitTicket ticket = TICKET.readNullable(in);
        if (ticket != null) {
            unit.ticket(ticket);
        }
        int flags = in.readByte();
        if ((flags & UNAWAITED) != 0) {
            unit.unawaited();
        }
        if ((flags & TRANSACTED) != 0) {
            unit.transacted();
        }
        in.requireEnd();
        return unit;
    }
}
