package io.reprise.broker.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Pins the stored references to a large body. Existing databases contain these bytes, so never change them. */
class LargeBodyFormatTest {
    private static final String HEAD =
            "0101e80700000101d00f010a235032502f5155452f718a84af5f49000001020400001e0000000507038084af5f0091acc2f9";
    private static final String MESSAGE = "0181400a235032502f5155452f7100040000000207038084af5f00000005";

    @Test
    void slotKeepsItsEncoding() {
        BodyLocation location =
                new BodyLocation(null, 0, 30, 5).withChunks(new BodyLocation.Chunks(new UploadRef(7, 3), 200_000_000));
        MessageSlot slot = TestSlots.published(
                1, "#P2P/QUE/q", 200_000_010, 9, true, false, 1_000, 0, List.of(new Placement(2, 4, 0)), location);
        EntryHead head = new EntryHead(1, 1_000, 0, 0, List.of(slot), List.of());

        assertThat(HexFormat.of().formatHex(EntryCodec.encode(head))).isEqualTo(HEAD);
        assertThat(EntryCodec.decode(HexFormat.of().parseHex(HEAD)).messages()).containsExactly(slot);
    }

    @Test
    void messageKeepsItsEncoding() {
        Message message = MessageCodec.decode(HexFormat.of().parseHex(MESSAGE));

        assertThat(message.bodyKind()).isEqualTo(BodyKind.BYTES);
        assertThat(message.bodyLength()).isEqualTo(200_000_000);
        assertThat(Objects.requireNonNull(message.largeBody()).id()).isEqualTo(new LargeBody.Id(7, 3));
        assertThat(HexFormat.of().formatHex(MessageCodec.encode(message))).isEqualTo(MESSAGE);
    }
}
