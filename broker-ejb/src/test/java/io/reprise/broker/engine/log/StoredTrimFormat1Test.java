package io.reprise.broker.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect.Trimmed;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Like {@link StoredFormat1Test}, for the replay log's trim effect. Never change these bytes. */
class StoredTrimFormat1Test {
    /**
     * The format, last id, time, replay log totals and no messages. Then one effect: tag 13, id 900,000, 1,000 messages
     * and 70,000 bytes.
     */
    private static final String GOLDEN =
            "01" + "c1843d" + "80d095ffbc31" + "b90a" + "c0f906" + "00" + "01" + "0d" + "a0f736" + "e807" + "f0a204";

    private static final EntryHead HEAD = new EntryHead(
            1_000_001, 1_700_000_000_000L, 1_337, 113_856, List.of(), List.of(new Trimmed(900_000, 1_000, 70_000)));

    @Test
    void decodesAndEncodesTheGoldenBytes() {
        assertStoredAs(GOLDEN, HEAD);
    }

    /** Tag 47 has the same values, and then the time of the newest trimmed message. */
    @Test
    void decodesAndEncodesATrimWithItsTime() {
        String golden = "01c1843d80d095ffbc31b90ac0f9060001" + "2f" + "a0f736" + "e807" + "f0a204" + "80d095ffbc31";
        Trimmed trim = new Trimmed(900_000, 1_000, 70_000, 1_700_000_000_000L);

        assertStoredAs(golden, new EntryHead(1_000_001, 1_700_000_000_000L, 1_337, 113_856, List.of(), List.of(trim)));
    }

    private static void assertStoredAs(String golden, EntryHead head) {
        byte[] content = HexFormat.of().parseHex(golden);
        int checksum = EntryCodec.crc32c(content, 0, content.length);
        byte[] stored = HexFormat.of().parseHex(golden + HexFormat.of().toHexDigits(checksum));

        assertThat(EntryCodec.decode(stored)).isEqualTo(head);
        assertThat(EntryCodec.encode(head)).isEqualTo(stored);
    }
}
