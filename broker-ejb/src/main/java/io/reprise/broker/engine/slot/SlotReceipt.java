package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.store.SlotStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.BackupPosition;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a slot acknowledges, in the terms of the record of acknowledgements [LOG.md L40].
 *
 * @param leasedAfterCommitNo a commit that precedes the slot's fold
 */
public record SlotReceipt(long leasedAfterCommitNo, List<Ack> acks) {

    /** @param rootMsgId the id under which the message was published */
    public record Ack(long endpointId, long rootMsgId) {}

    /** If the replay log is newer than the unit, only the deliveries say what it acknowledges. */
    static SlotReceipt of(long lastCommitNo, SlotUnit unit, List<EngineDelivery> deliveries) {
        Set<Ack> acks = new LinkedHashSet<>();
        deliveries.forEach(delivery ->
                acks.add(new Ack(delivery.ref().endpointId(), delivery.slot().rootMsgId())));
        unit.work().consumed().forEach(consumed -> acks.add(new Ack(consumed.endpointId(), consumed.msgId())));
        return new SlotReceipt(lastCommitNo, List.copyOf(acks));
    }

    /** Decrypts the receipts of a backup, and refuses any that this VPN did not issue. Blocks on the database. */
    public static List<SlotReceipt> openAll(BackupPosition position, SlotStore store) {
        SlotCipher cipher = SlotCipher.of(store);
        return position.slots().stream().map(slot -> open(slot, cipher)).toList();
    }

    private static SlotReceipt open(BackupPosition.Slot slot, SlotCipher cipher) {
        SlotReceipt receipt =
                cipher.openReceipt(slot.id(), slot.sequence(), HexFormat.of().parseHex(slot.receipt()));
        if (receipt == null) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "This VPN did not issue the content of row " + slot.id() + " of commit_slot in the backup");
        }
        return receipt;
    }

    byte[] encode() {
        WireWriter out = new WireWriter(16 + 8 * acks.size())
                .writeVarLong(leasedAfterCommitNo)
                .writeVarInt(acks.size());
        long previous = 0;
        for (Ack ack : acks) {
            out.writeVarLong(ack.endpointId).writeSigned(ack.rootMsgId - previous);
            previous = ack.rootMsgId;
        }
        return out.toByteArray();
    }

    static SlotReceipt decode(byte[] encoded) {
        WireReader in = new WireReader(encoded);
        long leasedAfterCommitNo = in.readVarLong();
        List<Ack> acks = new ArrayList<>();
        long rootMsgId = 0;
        for (int left = in.readCount(); left > 0; left--) {
            long endpointId = in.readVarLong();
            rootMsgId += in.readSigned();
            acks.add(new Ack(endpointId, rootMsgId));
        }
        in.requireEnd();
        return new SlotReceipt(leasedAfterCommitNo, acks);
    }
}
