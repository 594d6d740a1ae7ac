package io.reprise.broker.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.testing.Fuzzer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

class EntryFuzzTest {
    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void decodedEntryMetadataCanBeEncodedAgain(@ForAll("samples") List<byte[]> samples) {
        Fuzzer.bytes(samples, EntryFuzzTest::decodeWithValidChecksum, MalformedWireException.class, head -> {
            byte[] encoded = EntryCodec.encode(head);
            assertThat(EntryCodec.encode(EntryCodec.decode(encoded))).isEqualTo(encoded);
        });
    }

    @Provide
    Arbitrary<List<byte[]>> samples() {
        return EntryHeadArbitraries.heads()
                .map(EntryCodec::encode)
                .map(head -> Arrays.copyOf(head, head.length - Integer.BYTES))
                .list()
                .ofSize(30);
    }

    private static EntryHead decodeWithValidChecksum(byte[] content) {
        return EntryCodec.decode(ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt(EntryCodec.crc32c(content, 0, content.length))
                .array());
    }
}
