package io.reprise.broker.engine.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.SlotTrailer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotCipherTest {
    private static final SlotLease.Id LEASE = new SlotLease.Id(7, 9);
    private static final SlotUnit UNIT = new SlotUnit(
            new PreparedWork(List.of(new AckRef(1, 2, 3, 4)), List.of(), List.of(new PublisherAccepted("p", 5))),
            new byte[] {6});

    private final SlotCipher cipher = new SlotCipher(new byte[SlotCipher.KEY_BYTES]);

    @Test
    void keepsTheStoredFormat() {
        assertThat(HexFormat.of().formatHex(cipher.seal(LEASE, 1, UNIT)))
                .isEqualTo("00000000000000095a2d2b5636df49a3436a7f7858c790b4ef1a27c1b4e2a35ef8b9c790265e");
    }

    @Test
    void opensAUnitOnlyForItsVpnSlotAndSequence() {
        byte[] sealed = cipher.seal(LEASE, 1, UNIT);
        byte[] otherKey = new byte[SlotCipher.KEY_BYTES];
        otherKey[0] = 1;

        assertThat(cipher.open(LEASE, 1, sealed)).usingRecursiveComparison().isEqualTo(UNIT);
        assertThat(cipher.open(LEASE, 2, sealed)).isNull();
        assertThat(cipher.open(new SlotLease.Id(8, 9), 1, sealed)).isNull();
        assertThat(new SlotCipher(otherKey).open(LEASE, 1, sealed)).isNull();
    }

    @Test
    void aReceiptOpensWithoutItsUnitAndCannotStandInForOne() {
        SlotReceipt receipt = new SlotReceipt(300, List.of(new SlotReceipt.Ack(1, 9), new SlotReceipt.Ack(2, 3)));
        byte[] content = cipher.seal(LEASE, 1, UNIT, receipt);
        byte[] sealed = SlotTrailer.of(content).orElseThrow().sealedReceipt();

        assertThat(receipt.encode()).asHexString().isEqualTo("AC02020112020B");
        assertThat(cipher.open(LEASE, 1, content)).usingRecursiveComparison().isEqualTo(UNIT);
        assertThat(cipher.openReceipt(7, 1, sealed)).isEqualTo(receipt);
        assertThat(cipher.openReceipt(7, 2, sealed)).isNull();
        assertThat(cipher.openReceipt(7, 1, cipher.seal(LEASE, 1, UNIT))).isNull();
        assertThat(cipher.open(new SlotLease.Id(7, -9), 1, sealed)).isNull();
    }

    @Test
    void keepsTheStoredFormatOfASealedReceipt() {
        String golden = "00000000000000095a2d2b5636df49a3436a7f7858c790b4ef1a27c1b4e2a35ef8b9c790265e"
                + "fffffffffffffff72a76f7380ed4d7e8fab43e32389ce1170007c122a71791" + "0000001f0000000000000009";
        SlotReceipt receipt = new SlotReceipt(300, List.of(new SlotReceipt.Ack(1, 9), new SlotReceipt.Ack(2, 3)));

        assertThat(HexFormat.of().formatHex(cipher.seal(LEASE, 1, UNIT, receipt)))
                .isEqualTo(golden);
        SlotTrailer trailer = SlotTrailer.of(HexFormat.of().parseHex(golden)).orElseThrow();
        assertThat(cipher.openReceipt(7, 1, trailer.sealedReceipt())).isEqualTo(receipt);
    }
}
