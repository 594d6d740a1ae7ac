package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import org.jspecify.annotations.Nullable;

/** The part of a request that concerns a slot: the lease to complete, or the one that the owner grants in its answer. Thread-safe. */
public final class SlotExchange {
    private static final ValueCodec<SlotLease> LEASE = ValueCodec.of(SlotLease.class);
    private static final ValueCodec<SlotLease.Id> ID = ValueCodec.of(SlotLease.Id.class);

    private final SlotLease.@Nullable Id completed;
    private final boolean awaited;
    private volatile @Nullable SlotLease granted;

    private SlotExchange(SlotLease.@Nullable Id completed, boolean awaited) {
        this.completed = completed;
        this.awaited = awaited;
    }

    public static SlotExchange leasing() {
        return new SlotExchange(null, true);
    }

    public static SlotExchange completing(SlotLease.Id lease, boolean awaited) {
        return new SlotExchange(lease, awaited);
    }

    /** Returns null unless a lease has been granted. */
    public @Nullable SlotLease granted() {
        return granted;
    }

    SlotLease.@Nullable Id completed() {
        return completed;
    }

    PendingOutcome run(VpnSpi vpn, WorkUnit unit) {
        if (completed != null) {
            return vpn.completeSlot(completed, awaited);
        }
        try {
            granted = vpn.leaseSlot(unit);
            return PendingOutcome.done();
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        }
    }

    void write(WireWriter out) {
        ID.writeNullable(out, completed);
        out.writeByte(awaited ? 1 : 0);
    }

    static SlotExchange read(WireReader in) {
        return new SlotExchange(ID.readNullable(in), in.readByte() == 1);
    }

    byte[] encodeAnswer(CommitOutcome outcome) {
        WireWriter out = new WireWriter(256).writeBytes(OutcomeCodec.encode(outcome));
        LEASE.writeNullable(out, granted);
        return out.toByteArray();
    }

    CommitOutcome readAnswer(WireReader in) {
        CommitOutcome outcome = OutcomeCodec.read(new WireReader(in.readBytes()));
        granted = LEASE.readNullable(in);
        return outcome;
    }
}
