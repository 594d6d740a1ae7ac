package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.ra.artemis.ArtemisStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The drain's durable state, which is kept in Artemis's journal.
 *
 * @param disabledVpn whether a move back has disabled the VPN
 * @param ticket that of the latest batch for Reprise
 * @param moved the totals by Artemis's queue id, which is negated for the way back
 * @param open the batch that may be in both brokers
 */
record DrainNote(
        boolean disabledVpn,
        CommitTicket ticket,
        Map<Long, Long> moved,
        @Nullable Batch open) {
    private static final int VERSION = 1;

    /**
     * Messages of one destination.
     *
     * @param origin that of Reprise's ids, on the way back
     * @param ids in the broker that they come from
     */
    record Batch(boolean back, long queueId, String queue, EndpointKey endpoint, long origin, List<Long> ids) {}

    long moved(long queueId, boolean back) {
        return moved.getOrDefault(back ? -queueId : queueId, 0L);
    }

    DrainNote withDisabledVpn(boolean disabled) {
        return new DrainNote(disabled, ticket, moved, open);
    }

    DrainNote begin(Batch batch, long nowMillis) {
        return new DrainNote(disabledVpn, ticket.next(nowMillis), moved, batch);
    }

    DrainNote cancelled() {
        return new DrainNote(disabledVpn, ticket, moved, null);
    }

    DrainNote completed(Batch batch) {
        Map<Long, Long> totals = new HashMap<>(moved);
        totals.merge(
                batch.back() ? -batch.queueId() : batch.queueId(),
                (long) batch.ids().size(),
                Long::sum);
        return new DrainNote(disabledVpn, ticket, totals, null);
    }

    static DrainNote of(ArtemisStore store) {
        WireReader in = new WireReader(store.note());
        if (!in.hasMore()) {
            return new DrainNote(
                    false, new CommitTicket(UUID.randomUUID().getMostSignificantBits(), 0), Map.of(), null);
        }
        if (in.readByte() != VERSION) {
            throw new IllegalStateException("A later release of Reprise has drained this Artemis");
        }
        boolean disabledVpn = in.readByte() == 1;
        CommitTicket ticket = new CommitTicket(in.readLong(), in.readLong());
        Map<Long, Long> moved = new HashMap<>();
        for (int left = in.readCount(); left > 0; left--) {
            moved.put(in.readSigned(), in.readVarLong());
        }
        return new DrainNote(disabledVpn, ticket, moved, in.hasMore() ? readBatch(in) : null);
    }

    private static Batch readBatch(WireReader in) {
        return new Batch(
                in.readByte() == 1,
                in.readVarLong(),
                in.readString(),
                new EndpointKey(EndpointKind.valueOf(in.readString()), in.readString()),
                in.readLong(),
                IntStream.range(0, in.readCount())
                        .mapToObj(i -> in.readVarLong())
                        .toList());
    }

    byte[] encode() {
        WireWriter out = new WireWriter(256)
                .writeByte(VERSION)
                .writeByte(disabledVpn ? 1 : 0)
                .writeLong(ticket.channel())
                .writeLong(ticket.sequence())
                .writeVarInt(moved.size());
        moved.forEach((queueId, total) -> out.writeSigned(queueId).writeVarLong(total));
        if (open != null) {
            out.writeByte(open.back() ? 1 : 0)
                    .writeVarLong(open.queueId())
                    .writeString(open.queue())
                    .writeString(open.endpoint().kind().name())
                    .writeString(open.endpoint().name())
                    .writeLong(open.origin())
                    .writeVarInt(open.ids().size());
            open.ids().forEach(out::writeVarLong);
        }
        return out.toByteArray();
    }
}
